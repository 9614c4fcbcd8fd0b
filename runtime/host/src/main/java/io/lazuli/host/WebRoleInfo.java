package io.lazuli.host;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A web role as gateways know it, whether it has instances or not.
 *
 * @param routes its own, beside the default names
 * @param problem why no instance of it has a node, for people; empty if one has
 */
public record WebRoleInfo(String deployment, String role, List<Route> routes, String problem) {

    /** The role that has the deployment's name for itself. */
    public static final String MAIN_ROLE = "web";
    public static final String LOCAL_DOMAIN = "localhost";

    public WebRoleInfo {
        routes = List.copyOf(routes);
    }

    /** The first part of its default names. */
    public String label() {
        return role.equals(MAIN_ROLE) ? deployment : role + "-" + deployment;
    }

    /**
     * All that it takes, each with a host name; the default names first.
     *
     * @param cloudDomain empty if the cloud has none
     */
    public List<Route> allRoutes(String cloudDomain) {
        List<String> domains = cloudDomain.isEmpty() ? List.of(LOCAL_DOMAIN) : List.of(cloudDomain, LOCAL_DOMAIN);
        Set<Route> all = new LinkedHashSet<>();
        domains.forEach(domain -> all.add(new Route(label() + "." + domain, Route.ALL_PATHS)));
        for (Route route : routes) {
            if (route.host().isEmpty()) {
                domains.forEach(domain -> all.add(new Route(deployment + "." + domain, route.pathPrefix())));
            } else {
                all.add(route);
            }
        }
        return new ArrayList<>(all);
    }
}
