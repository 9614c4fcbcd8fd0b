package io.lazuli.spec.web;

import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SignInRule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A role with HTTP or TCP ports as gateways know it, whether it has instances or not.
 *
 * @param routes its own, beside the default names
 * @param problem why no instance of it has a node, for people; empty if one has
 * @param staged whether it belongs to the staged version, which has names of its own and no custom hosts
 * @param roleGenerations of the instances that serve it; of two Ready copies of an instance, the one that comes first here.
 *     Empty for all
 * @param entities whether its requests are commands to entities, which a gateway never sends twice
 * @param commands that every version which serves it allows, so that a gateway may pass them on by itself
 * @param onDemand whether a rule sets its count now. Gateways then count its requests, and hold them while it has no instance
 * @param signIn during an update that of the version before it. Each {@link WebInstance} has its own
 * @param gapMillis how long an instance may take to stop and start again, if it must end before its successor starts. Gateways
 *     hold requests meanwhile. It is 0 for other roles, and while no instance is expected
 * @param policy during an update that of the version before it
 * @param password the same for all roles of the deployment, live and staged
 */
public record WebRoleInfo(
        String deployment, String role, List<Route> routes, String problem, boolean staged, List<Long> roleGenerations,
        boolean entities, List<String> commands, boolean onDemand, SignInRule signIn, Exposure exposure, long gapMillis,
        GatewayPolicy policy, TrafficState traffic, Optional<SitePassword> password) {

    public static final String LOCAL_DOMAIN = "localhost";

    private static final String STAGING_PREFIX = "staging-";

    public WebRoleInfo {
        routes = List.copyOf(routes);
        roleGenerations = List.copyOf(roleGenerations);
        commands = List.copyOf(commands);
        signIn = SignInRule.orOff(signIn);
        exposure = Exposure.orShared(exposure);
        // Older nodes send none.
        policy = policy == null ? GatewayPolicy.NONE : policy;
        traffic = TrafficState.orLive(traffic);
        password = Objects.requireNonNullElse(password, Optional.empty());
    }

    public WebRoleInfo(String deployment, String role, List<Route> routes, String problem) {
        this(deployment, role, routes, problem, false, List.of());
    }

    public WebRoleInfo(
            String deployment, String role, List<Route> routes, String problem, boolean staged, List<Long> roleGenerations) {
        this(deployment, role, routes, problem, staged, roleGenerations, false, List.of());
    }

    public WebRoleInfo(
            String deployment, String role, List<Route> routes, String problem, boolean staged, List<Long> roleGenerations,
            boolean entities, List<String> commands) {
        this(deployment, role, routes, problem, staged, roleGenerations, entities, commands, false, SignInRule.OFF,
                Exposure.SHARED, 0, GatewayPolicy.NONE, TrafficState.LIVE, Optional.empty());
    }

    public WebRoleInfo withExposure(Exposure other) {
        return new WebRoleInfo(deployment, role, routes, problem, staged, roleGenerations, entities, commands, onDemand,
                signIn, other, gapMillis, policy, traffic, password);
    }

    public WebRoleInfo withPolicy(GatewayPolicy other) {
        return new WebRoleInfo(deployment, role, routes, problem, staged, roleGenerations, entities, commands, onDemand,
                signIn, exposure, gapMillis, other, traffic, password);
    }

    public WebRoleInfo withTraffic(TrafficState other) {
        return new WebRoleInfo(deployment, role, routes, problem, staged, roleGenerations, entities, commands, onDemand,
                signIn, exposure, gapMillis, policy, other, password);
    }

    public WebRoleInfo withPassword(Optional<SitePassword> other) {
        return new WebRoleInfo(deployment, role, routes, problem, staged, roleGenerations, entities, commands, onDemand,
                signIn, exposure, gapMillis, policy, traffic, other);
    }

    public WebRoleInfo withOutlook(String otherProblem, long otherGapMillis) {
        return new WebRoleInfo(deployment, role, routes, otherProblem, staged, roleGenerations, entities, commands, onDemand,
                signIn, exposure, otherGapMillis, policy, traffic, password);
    }

    /** Whether gateways hold its requests while it has no Ready instance. */
    public boolean holdsRequests() {
        return !staged && (onDemand || gapMillis > 0);
    }

    public WebRoleInfo withSignIn(SignInRule rule) {
        return new WebRoleInfo(deployment, role, routes, problem, staged, roleGenerations, entities, commands, onDemand,
                rule, exposure, gapMillis, policy, traffic, password);
    }

    /** The same role, with or without a rule that sets its count. */
    public WebRoleInfo withOnDemand(boolean ruled) {
        return new WebRoleInfo(deployment, role, routes, problem, staged, roleGenerations, entities, commands, ruled,
                signIn, exposure, gapMillis, policy, traffic, password);
    }

    /** The same role as a part of the staged version, which is never on demand. */
    public WebRoleInfo asStaged() {
        return new WebRoleInfo(deployment, role, routes, problem, true, roleGenerations, entities, List.of(), false,
                signIn, exposure, gapMillis, policy, traffic, password);
    }

    /** The same role, of whose commands a gateway passes none on by itself. */
    public WebRoleInfo withoutCommands() {
        return new WebRoleInfo(deployment, role, routes, problem, staged, roleGenerations, entities, List.of(), onDemand,
                signIn, exposure, gapMillis, policy, traffic, password);
    }

    /** Its endpoints, each as a role of its name. They tell only names and routes, because this role serves their requests. */
    public Stream<WebRoleInfo> endpoints() {
        NetworkOptions network = exposure.options();
        return network.endpointNames().stream().map(name -> new WebRoleInfo(
                deployment, name, network.routesOf(name), problem, staged, roleGenerations)
                .withExposure(new Exposure(exposure.project(), exposure.http(), network.withEndpointsOf(NetworkOptions.NONE))));
    }

    /** All that has addresses: the role, and then its {@link #endpoints}. */
    public Stream<WebRoleInfo> andEndpoints() {
        return Stream.concat(Stream.of(this), endpoints());
    }

    private String site() {
        return staged ? STAGING_PREFIX + deployment : deployment;
    }

    /** The first part of its default names. */
    public String label() {
        return role.equals(RoleSpec.MAIN_ROLE) ? site() : role + "-" + site();
    }

    /**
     * All that its own port takes, each with a host name; the default names first.
     *
     * @param cloudDomain empty if the cloud has none
     */
    public List<Route> allRoutes(String cloudDomain) {
        if (!exposure.isRouted()) {
            return List.of();
        }
        List<String> domains = cloudDomain.isEmpty() ? List.of(LOCAL_DOMAIN) : List.of(cloudDomain, LOCAL_DOMAIN);
        Set<Route> all = new LinkedHashSet<>();
        domains.forEach(domain -> all.add(new Route(label() + "." + domain, Route.ALL_PATHS)));
        for (Route route : routes) {
            if (route.host().isEmpty()) {
                domains.forEach(domain -> all.add(new Route(site() + "." + domain, route.pathPrefix())));
            } else if (!staged) {
                all.add(route);
            }
        }
        return new ArrayList<>(all);
    }
}
