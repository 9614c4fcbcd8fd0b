package io.lazuli.cli.overview;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.terminal.CliException;
import java.util.List;

/** The public web addresses of a deployment. Pure. */
final class Addresses {

    /** This role has the deployment's own host name. */
    private static final String MAIN_ROLE = "web";

    private Addresses() {}

    /** The roles and endpoints that have one, the main role first. */
    static List<Deployment.Role> publicRoles(Deployment deployment) {
        return deployment.roles().stream().flatMap(Deployment.Role::andEndpoints).filter(Addresses::isPublic)
                .sorted((one, other) -> Boolean.compare(isMain(other), isMain(one))).toList();
    }

    /**
     * The role that {@code lazuli open} opens: the named one, the main role, or the only one with an address.
     *
     * @param named null if the command names none
     */
    static Deployment.Role choose(Deployment deployment, String named) {
        String name = deployment.name();
        List<Deployment.Role> asked = named == null ? deployment.roles()
                : List.of(publicRoles(deployment).stream().filter(role -> role.name().equals(named)).findAny()
                        .orElseGet(() -> DeploymentLookup.requireRole(deployment, named)));
        List<Deployment.Role> found = publicRoles(deployment).stream().filter(asked::contains).toList();
        if (found.isEmpty()) {
            throw new CliException(name + (named == null ? "" : "/" + named) + " has no public web address"
                    + asked.stream().filter(role -> role.privateUrl() != null).findFirst()
                            .map(role -> "; " + role.name() + " is private, and 'lazuli connect " + name + "/" + role.name()
                                    + " 80' leads to it from this machine")
                            .orElse("; 'lazuli info " + name + "' shows its roles and ports"));
        }
        if (found.size() > 1 && !isMain(found.getFirst())) {
            throw new CliException(name + " has several roles with an address; name one: " + String.join(", ", found.stream()
                    .map(role -> name + "/" + role.name() + " (" + role.urls().getFirst() + ")").toList()));
        }
        return found.getFirst();
    }

    /** Those of the main role first. */
    static List<String> all(Deployment deployment) {
        return publicRoles(deployment).stream().flatMap(role -> role.urls().stream()).toList();
    }

    private static boolean isPublic(Deployment.Role role) {
        return role.urls() != null && !role.urls().isEmpty();
    }

    private static boolean isMain(Deployment.Role role) {
        return role.name().equals(MAIN_ROLE);
    }
}
