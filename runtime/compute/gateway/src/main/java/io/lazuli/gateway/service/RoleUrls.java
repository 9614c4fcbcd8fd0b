package io.lazuli.gateway.service;

import io.lazuli.gateway.GatewayLocation;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses of a web role that people are told. Names below {@code localhost} lead only to a node at the usual loopback. */
record RoleUrls(GatewayLocation place, TlsMode tls, Optional<StandardPorts> standardPorts) {

    private static final Set<String> LOCAL_HOSTS = Set.of("127.0.0.1", "localhost", "::1", "[::1]");

    /** Wildcards keep their star and come last, so the first address can always be opened. */
    List<String> of(WebRoleInfo role) {
        if (!role.exposure().isRouted()) {
            return List.of();
        }
        Map<Boolean, List<Route>> byWildcard =
                role.allRoutes(place.cloudDomain()).stream().collect(Collectors.partitioningBy(Route::isWildcard));
        return Stream.concat(exactUrls(role, byWildcard.get(false)).stream(), urls(byWildcard.get(true)).stream()).toList();
    }

    private List<String> exactUrls(WebRoleInfo role, List<Route> all) {
        List<Route> named = all.stream().filter(route -> !route.host().endsWith("." + WebRoleInfo.LOCAL_DOMAIN)).toList();
        // No path leads to a staged version, so its name is the only way to it.
        if (place.development() || LOCAL_HOSTS.contains(place.host()) || (named.isEmpty() && role.staged())) {
            return urls(all);
        }
        String host = place.host().contains(":") && !place.host().startsWith("[") ? "[" + place.host() + "]" : place.host();
        return named.isEmpty() ? List.of(url(host, "/.lazuli/roles/" + role.deployment() + "/" + role.role() + "/"))
                : urls(named);
    }

    private List<String> urls(List<Route> routes) {
        return routes.stream().map(route -> url(route.host(), route.pathPrefix())).toList();
    }

    private String url(String host, String path) {
        int port = place.sharedPort() == 0 ? place.port() : place.sharedPort();
        boolean usual = port == (tls == TlsMode.REQUIRED ? StandardPorts.HTTPS : StandardPorts.HTTP)
                || standardPorts.filter(ports -> ports.ownerOf(StandardPorts.normalized(host)).isEmpty()).isPresent();
        return tls.scheme() + "://" + host + (usual ? "" : ":" + port) + path;
    }
}
