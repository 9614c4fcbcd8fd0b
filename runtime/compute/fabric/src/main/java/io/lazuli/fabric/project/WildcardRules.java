package io.lazuli.fabric.project;

import io.lazuli.fabric.api.CustomHost;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.spec.role.Route;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A wildcard route needs a grant, and the grant keeps all custom hosts below its domain for its project. Pure. A refusal is a
 * {@link FabricException}.
 */
public final class WildcardRules {

    /** Of all projects together. Each takes up to 256 bytes of their one document. */
    static final int MAX_GRANTS = 250;

    private record Grant(String wildcard, String project) {}

    private WildcardRules() {}

    /** Gives the wildcard as routes have it. The text may lack the star. */
    public static String parse(String text) {
        if (text.contains("/") || text.contains(":")) {
            throw new FabricException(FabricErrorCode.INVALID_NAME,
                    "'" + text + "' is no wildcard: write one such as *.example.org, without a scheme, a port and a path");
        }
        try {
            return Route.parse(text.contains("*") ? text : "*." + text).host();
        } catch (IllegalArgumentException e) {
            throw new FabricException(FabricErrorCode.INVALID_NAME, e.getMessage(), e);
        }
    }

    /** Fails unless the grants allow the project routes on these custom hosts. */
    public static void requireAllowed(ProjectTable table, String project, List<String> hosts) {
        hosts.stream().flatMap(host -> refusal(table, project, host).stream()).findFirst().ifPresent(refusal -> {
            throw refusal;
        });
    }

    public static Optional<FabricException> refusal(ProjectTable table, String project, String host) {
        Optional<FabricException> foreign = overlap(table, project, host, "choose another --route");
        if (foreign.isPresent() || !Route.isWildcardHost(host) || isGranted(table, project, host)) {
            return foreign;
        }
        return Optional.of(new FabricException(FabricErrorCode.WILDCARD_NOT_GRANTED, host + " is not granted to project '"
                + project + "'; an owner of the cloud grants it with: lazuli wildcard grant '" + host + "' " + project));
    }

    public static boolean isGranted(ProjectTable table, String project, String wildcard) {
        return table.find(project).filter(entry -> entry.wildcards().contains(wildcard)).isPresent();
    }

    /** Fails unless the entry's wildcards fit beside those of the table's other projects. */
    static void requireGrantable(ProjectTable table, ProjectEntry entry) {
        for (String wildcard : entry.wildcards()) {
            overlap(table, entry.name(), wildcard, "revoke that grant first").ifPresent(refusal -> {
                throw refusal;
            });
        }
        if (grantsBeside(table, entry.name()).count() + entry.wildcards().size() > MAX_GRANTS) {
            throw new FabricException(FabricErrorCode.QUOTA_EXCEEDED,
                    "all projects together may have " + MAX_GRANTS + " wildcards; revoke some first");
        }
    }

    /** Fails if a deployment of another project has a route that the grant would forbid. */
    public static void requireFree(String wildcard, String project, List<CustomHost> hosts) {
        refuse(hosts.stream().filter(one -> !one.project().equals(project) && Route.overlap(one.host(), wildcard)),
                wildcard + " cannot be granted to project '" + project + "'");
    }

    /** Fails if a deployment of the project needs the grant. */
    public static void requireUnused(String wildcard, String project, List<CustomHost> hosts) {
        refuse(hosts.stream().filter(one -> one.project().equals(project) && one.host().equals(wildcard)),
                wildcard + " cannot be revoked");
    }

    private static void refuse(Stream<CustomHost> obstacles, String what) {
        obstacles.findFirst().ifPresent(one -> {
            throw new FabricException(FabricErrorCode.ROUTE_TAKEN, what + ": deployment '" + one.deployment() + "' of project '"
                    + one.project() + "' has a route on " + one.host() + "; first take that away, also from a staged version");
        });
    }

    private static Optional<FabricException> overlap(ProjectTable table, String project, String host, String remedy) {
        return grantsBeside(table, project).filter(grant -> Route.overlap(host, grant.wildcard())).findFirst()
                .map(grant -> new FabricException(FabricErrorCode.ROUTE_TAKEN, grant.wildcard() + " is granted to project '"
                        + grant.project() + "', so project '" + project + "' cannot have " + host + "; " + remedy));
    }

    private static Stream<Grant> grantsBeside(ProjectTable table, String project) {
        return table.listed().stream().filter(entry -> !entry.name().equals(project))
                .flatMap(entry -> entry.wildcards().stream().map(wildcard -> new Grant(wildcard, entry.name())));
    }
}
