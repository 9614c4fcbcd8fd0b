package io.lazuli.network;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.kernel.HostPort;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleOptions;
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
