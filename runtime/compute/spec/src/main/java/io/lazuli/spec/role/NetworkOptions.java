package io.lazuli.spec.role;

import java.util.List;
import java.util.Map;

/**
 * What a package can say of a role from the format level {@code NETWORKS} on. All of it needs a project with its own network.
 *
 * @param ports the TCP ports on which each instance listens, by their names
 * @param isPrivate whether only its project reaches the role's HTTP
 * @param clientNetworks from which the gateway takes its requests, in CIDR notation; empty for all clients
 */
public record NetworkOptions(
        Map<String, Integer> ports, List<PublicPort> published, boolean isPrivate, List<String> clientNetworks) {

    public static final NetworkOptions NONE = new NetworkOptions(Map.of(), List.of(), false, List.of());
    /** The port of a private name at which a role's HTTP is served. */
    public static final int HTTP_PORT = 80;

    public NetworkOptions {
        ports = Map.copyOf(ports);
        published = List.copyOf(published);
        clientNetworks = List.copyOf(clientNetworks);
    }

    public boolean hasPorts() {
        return !ports.isEmpty();
    }
}
