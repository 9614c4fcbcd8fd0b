package io.lazuli.network;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.host.InstanceKey;
import io.lazuli.host.InstanceSpec;
import io.lazuli.host.RoleOptions;
import io.lazuli.host.Tenancy;
import io.lazuli.kernel.HostPort;
import java.net.InetAddress;
import java.util.Set;
import java.util.function.Function;

/**
 * What a {@link SandboxLink} is made for.
 *
 * @param caller by the address that stands for the sandbox
 * @param services the node passes connections on to these
 * @param build whether it is for a build, which has no private names and is a stranger to the gateway
 */
record LinkSpec(Function<InetAddress, Caller> caller, RoleOptions options, Set<HostPort> services, boolean build) {

    static LinkSpec of(InstanceSpec spec, Set<HostPort> services) {
        return new LinkSpec(address -> Caller.of(spec, address), spec.options(), services, false);
    }

    static LinkSpec ofBuild(Tenancy tenancy, InstanceKey key, Set<HostPort> mirrors) {
        return new LinkSpec(address -> new Caller(tenancy.project(), key.deployment(), key.role(), Caller.NEVER_STAGED, address,
                !tenancy.network()), RoleOptions.NONE, mirrors, true);
    }
}
