package io.lazuli.cli.admin;

import io.lazuli.api.project.ProjectApi;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a command with {@code --project} from what another project has. A node finds deployments, accounts and databases by
 * their names alone. This catches mistakes, and is no check of rights. Any thread.
 */
final class ProjectGuard {

    private static final Pattern NAMED =
            Pattern.compile("(?:^/api/v1/|[?&](?:owner=)?)(deployment|account|database)(?:s/|=|/|%2F)([a-z0-9_-]+)");

    private final String wanted;
    private final AdminClient ofCloud;
    /** Read once, for the first request that names something. */
    private List<ProjectApi.Project> projects;

    ProjectGuard(String wanted, AdminClient ofCloud) {
        this.wanted = wanted;
        this.ofCloud = ofCloud;
    }

    /** @param uri the path and the query of a request */
    void check(String method, String uri) {
        boolean removes = method.equals("DELETE") || uri.contains("/commands/rm/");
        for (Matcher named = NAMED.matcher(uri); named.find(); ) {
            String kind = named.group(1);
            String name = named.group(2);
            for (ProjectApi.Project project : projects()) {
                // The node explains a name that is kept, unless it is asked to free it.
                boolean has = switch (kind) {
                    case "account" -> project.accounts().contains(name);
                    case "database" -> project.databases().contains(name);
                    default -> project.deployments().contains(name)
                            || (removes && project.removedDeployments().contains(name));
                };
                if (has && !project.name().equals(wanted)) {
                    throw new AdminException(HttpURLConnection.HTTP_CONFLICT, "OtherProject",
                            kind + " '" + name + "' belongs to project '" + project.name() + "', not to '" + wanted + "'");
                }
            }
        }
    }

    private synchronized List<ProjectApi.Project> projects() {
        if (projects == null) {
            // A node of an earlier release lacks the route, and a caller who only runs reports may not list projects.
            projects = Lookup.unless(
                    e -> e.status() == HttpURLConnection.HTTP_NOT_FOUND || e.status() == HttpURLConnection.HTTP_FORBIDDEN,
                    () -> ofCloud.call(ProjectApi.LIST).projects()).orElse(List.of());
        }
        return projects;
    }
}
