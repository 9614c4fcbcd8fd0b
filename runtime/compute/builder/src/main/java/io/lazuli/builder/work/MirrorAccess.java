package io.lazuli.builder.work;

import io.lazuli.host.network.OwnNetwork;
import io.lazuli.kernel.HostPort;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a build uses the owner's package mirrors.
 *
 * @param addresses its network has a way to these
 * @param secrets the passwords in the variables
 */
public record MirrorAccess(Map<String, String> variables, Collection<URI> addresses, Collection<String> secrets) {

    public static final MirrorAccess NONE = new MirrorAccess(Map.of(), List.of(), List.of());

    Set<HostPort> endpoints() {
        return addresses.stream().flatMap(address -> OwnNetwork.endpointsIn(address.toString()).limit(1))
                .collect(Collectors.toSet());
    }

    @Override
    public String toString() {
        return "MirrorAccess" + addresses;
    }
}
