package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sees to it that a route or a public port has one owner: a deployment that exists, or one that is being deployed. Claims of the
 * latter are kept in memory only. If two get the same because the controller moved between them, gateways give it to the older.
 */
final class RouteClaims {

    /** Roles that listen, their endpoints, their routes and their ports together. All have to fit into each assignment. */
    static final int MAX_ROUTES = 2_000;
    /** So many client networks take the room of one route. */
    private static final int NETWORKS_PER_ROUTE = 8;
    /** So many bytes of a gateway policy do too. */
    private static final int POLICY_BYTES_PER_ROUTE = 500;

    private record Claim(List<WebRoleInfo> roles, long atNanos) {}

    private final String cloudDomain;
    private final long lifetimeNanos;
    private final Map<String, Claim> claims = new HashMap<>();

    /** @param lifetime of a claim that is not released */
    RouteClaims(String cloudDomain, Duration lifetime) {
        this.cloudDomain = cloudDomain;
        this.lifetimeNanos = lifetime.toNanos();
    }

    /** Claims the routes of the wanted roles, unless it returns why not. */
    Optional<Refused> claim(String deployment, List<WebRoleInfo> wanted, List<WebRoleInfo> deployed, long nowNanos) {
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        List<WebRoleInfo> others = withClaimed(deployed, nowNanos).filter(role -> !role.deployment().equals(deployment)).toList();
        if (size(Stream.concat(others.stream(), wanted.stream())) > MAX_ROUTES) {
            return Optional.of(new Refused(FabricErrorCode.TOO_MANY_DEPLOYMENTS,
                    "a cloud can have " + MAX_ROUTES + " web roles and routes together; remove some first"));
        }
        Map<Route, WebRoleInfo> owners = new HashMap<>();
        others.stream().flatMap(WebRoleInfo::andEndpoints)
                .forEach(role -> role.allRoutes(cloudDomain).forEach(route -> owners.putIfAbsent(route, role)));
        for (WebRoleInfo role : wanted.stream().flatMap(WebRoleInfo::andEndpoints).toList()) {
            for (Route route : role.allRoutes(cloudDomain)) {
                WebRoleInfo owner = owners.putIfAbsent(route, role);
                if (owner != null) {
                    return Optional.of(new Refused(FabricErrorCode.ROUTE_TAKEN, "role '" + role.role() + "' cannot have " + route
                            + ": role '" + owner.role() + "' of deployment '" + owner.deployment()
                            + "' has it; choose another --name or --route"));
                }
            }
        }
        Optional<Refused> refusal = takenPort(wanted, others);
        if (refusal.isEmpty()) {
            claims.put(deployment, new Claim(wanted, nowNanos));
        }
        return refusal;
    }

    private Stream<WebRoleInfo> withClaimed(List<WebRoleInfo> deployed, long nowNanos) {
        claims.values().removeIf(claim -> nowNanos - claim.atNanos() >= lifetimeNanos);
        return Stream.concat(deployed.stream(), claims.values().stream().flatMap(claim -> claim.roles().stream()));
    }

    /** What each deployment has or has claimed of {@link #MAX_ROUTES}. */
    Map<String, Integer> sizeByDeployment(List<WebRoleInfo> deployed, long nowNanos) {
        return withClaimed(deployed, nowNanos).collect(Collectors.groupingBy(WebRoleInfo::deployment,
                Collectors.collectingAndThen(Collectors.toList(), roles -> size(roles.stream()))));
    }

    /** Gateways get one entry for the versions of a role, so the largest counts. An update then takes no room from others. */
    static int size(Stream<WebRoleInfo> roles) {
        return roles.collect(Collectors.toMap(role -> List.of(role.deployment(), role.role(), role.staged()),
                RouteClaims::sizeOfRole, Math::max)).values().stream().mapToInt(Integer::intValue).sum();
    }

    private static int sizeOfRole(WebRoleInfo role) {
        NetworkOptions network = role.exposure().options();
        int clientNetworks = network.clientNetworks().size()
                + network.published().stream().mapToInt(port -> port.clientNetworks().size()).sum();
        return role.andEndpoints().mapToInt(each -> 1 + each.routes().size()).sum() + network.ports().size()
                + clientNetworks / NETWORKS_PER_ROUTE + textBytes(role.policy()) / POLICY_BYTES_PER_ROUTE;
    }

    private static int textBytes(GatewayPolicy policy) {
        return (policy.canonicalHost() + policy.responseHeaders() + policy.pages()).getBytes(StandardCharsets.UTF_8).length;
    }

    private static Optional<Refused> takenPort(List<WebRoleInfo> wanted, List<WebRoleInfo> others) {
        Map<Integer, String> owners = new HashMap<>();
        others.forEach(role -> role.exposure().options().published().forEach(port -> owners.put(port.port(), role.deployment())));
        return wanted.stream().flatMap(role -> role.exposure().options().published().stream()
                .filter(port -> owners.containsKey(port.port()))
                .map(port -> refusal(role, port, "deployment '" + owners.get(port.port()) + "' has it"))).findFirst();
    }

    static Refused refusal(WebRoleInfo role, PublicPort port, String cause) {
        return new Refused(FabricErrorCode.PORT_REFUSED, "role '" + role.role() + "' cannot publish port " + port.port() + ": "
                + cause + "; choose another with --key " + role.role() + ".publish." + port.name() + "=PORT");
    }

    /** Keeps a claim of a port that the deployment lacks: another change has come before the one that publishes it. */
    void onChanged(String deployment, List<Integer> publicPorts) {
        claims.computeIfPresent(deployment, (name, claim) -> claim.roles().stream()
                .flatMap(role -> role.exposure().options().published().stream())
                .allMatch(port -> publicPorts.contains(port.port())) ? null : claim);
    }

    /** The change will not be made. */
    void release(String deployment) {
        claims.remove(deployment);
    }
}
