package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import io.lazuli.host.Route;
import io.lazuli.host.WebRoleInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sees to it that a route has one owner: a deployment that exists, or one that is being deployed. Claims of the latter are
 * kept in memory only. If two get the same route because the controller moved between them, gateways give it to the older.
 */
final class RouteClaims {

    /** Web roles and their own routes together. All of them have to fit into each assignment. */
    static final int MAX_ROUTES = 2_000;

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
        claims.values().removeIf(claim -> nowNanos - claim.atNanos() >= lifetimeNanos);
        List<WebRoleInfo> others =
                Stream.concat(deployed.stream(), claims.values().stream().flatMap(claim -> claim.roles().stream()))
                        .filter(role -> !role.deployment().equals(deployment)).toList();
        if (Stream.concat(others.stream(), wanted.stream()).mapToInt(role -> 1 + role.routes().size()).sum() > MAX_ROUTES) {
            return Optional.of(new Refused(FabricErrorCode.TOO_MANY_DEPLOYMENTS,
                    "a cloud can have " + MAX_ROUTES + " web roles and routes together; remove some first"));
        }
        Map<Route, WebRoleInfo> owners = new HashMap<>();
        others.forEach(role -> role.allRoutes(cloudDomain).forEach(route -> owners.putIfAbsent(route, role)));
        for (WebRoleInfo role : wanted) {
            for (Route route : role.allRoutes(cloudDomain)) {
                WebRoleInfo owner = owners.putIfAbsent(route, role);
                if (owner != null) {
                    return Optional.of(new Refused(FabricErrorCode.ROUTE_TAKEN, "role '" + role.role() + "' cannot have " + route
                            + ": role '" + owner.role() + "' of deployment '" + owner.deployment()
                            + "' has it; choose another --name or --route"));
                }
            }
        }
        claims.put(deployment, new Claim(wanted, nowNanos));
        return Optional.empty();
    }

    /** The deployment exists now, or never will. */
    void release(String deployment) {
        claims.remove(deployment);
    }
}
