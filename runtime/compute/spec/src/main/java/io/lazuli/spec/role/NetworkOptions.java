package io.lazuli.spec.role;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a package can say of a role from the format level {@code NETWORKS} on. All of it needs a project with its own network.
 *
 * @param ports the TCP ports on which each instance listens, by their names
 * @param isPrivate whether only its project reaches the role's HTTP
 * @param clientNetworks from which the gateway takes its requests, in CIDR notation; empty for all clients
 * @param endpoints the further HTTP ports of a web role's image, by their names
 * @param endpointRoutes of those endpoints that have routes beside their default names. Instances get none
 */
public record NetworkOptions(
        Map<String, Integer> ports, List<PublicPort> published, boolean isPrivate, List<String> clientNetworks,
        Map<String, Integer> endpoints, Map<String, List<Route>> endpointRoutes) {

    public static final NetworkOptions NONE = new NetworkOptions(Map.of(), List.of(), false, List.of());
    /** The port of a private name at which a role's HTTP is served. */
    public static final int HTTP_PORT = 80;

    public NetworkOptions {
        ports = Map.copyOf(ports);
        published = List.copyOf(published);
        clientNetworks = List.copyOf(clientNetworks);
        // Older nodes send none.
        endpoints = endpoints == null ? Map.of() : Map.copyOf(endpoints);
        endpointRoutes = endpointRoutes == null ? Map.of() : endpointRoutes.entrySet().stream()
                .filter(own -> !own.getValue().isEmpty())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, own -> List.copyOf(own.getValue())));
    }

    /** Without endpoints. */
    public NetworkOptions(
            Map<String, Integer> ports, List<PublicPort> published, boolean isPrivate, List<String> clientNetworks) {
        this(ports, published, isPrivate, clientNetworks, Map.of(), Map.of());
    }

    /** Sorted. */
    public List<String> endpointNames() {
        return endpoints.keySet().stream().sorted().toList();
    }

    public List<Route> routesOf(String endpoint) {
        return endpointRoutes.getOrDefault(endpoint, List.of());
    }

    /** @param routes gives those of an endpoint by its name */
    public NetworkOptions withEndpointRoutes(Function<String, List<Route>> routes) {
        return new NetworkOptions(ports, published, isPrivate, clientNetworks, endpoints,
                endpoints.keySet().stream().collect(Collectors.toMap(name -> name, routes)));
    }

    public NetworkOptions withEndpointsOf(NetworkOptions other) {
        return new NetworkOptions(ports, published, isPrivate, clientNetworks, other.endpoints, other.endpointRoutes);
    }

    public boolean hasPorts() {
        return !ports.isEmpty();
    }
}
