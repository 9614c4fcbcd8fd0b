package io.lazuli.cli.team;

import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.function.LongFunction;

/** Projects for people. */
final class ProjectText {

    private static final double MIB = 1 << 20;

    private ProjectText() {}

    static String table(ProjectApi.Projects answer) {
        Table table = new Table("PROJECT", "SANDBOX", "DEPLOYMENTS", "INSTANCES", "MEMORY", "OWN ACCOUNT", "NETWORK");
        answer.projects().forEach(project -> table.row(project.name(), sandbox(project), project.deployments().size(),
                instances(project), memory(project), project.account(), network(project)));
        return answer.projects().isEmpty() ? "You see no project. 'lazuli whoami' shows your grants." : table.toString();
    }

    static String of(ProjectApi.Project project) {
        Table table = new Table("Project", project.name()).row("Sandbox", sandbox(project)).row("Network", network(project))
                .row("Instances", instances(project)).row("Memory", memory(project)).row("Own account", project.account())
                .row("Accounts", names(project.accounts())).row("Deployments", names(project.deployments()));
        addSize(table, "Volumes", project.volumesMib());
        addSize(table, "Snapshots", project.snapshotsMib());
        addSize(table, "Images", project.imagesMib());
        if (project.databaseCount() != null) {
            table.row("Database count", use(project.databaseCount(), Long::toString));
        }
        addSize(table, "Database size", project.databasesMib());
        if (project.wildcards() != null) {
            table.row("Wildcards", names(project.wildcards()));
        }
        if (!project.databases().isEmpty()) {
            table.row("Databases", names(project.databases()));
        }
        if (!project.removedDeployments().isEmpty()) {
            table.row("Names kept", names(project.removedDeployments()) + " ('lazuli rm NAME --purge' frees one)");
        }
        return table.toString();
    }

    private static void addSize(Table table, String label, ProjectApi.Quota quotaMib) {
        if (quotaMib != null) {
            table.row(label, use(quotaMib, mib -> ByteCount.of(mib * MIB)));
        }
    }

    private static String sandbox(ProjectApi.Project project) {
        return project.sandbox() ? "on" : "off";
    }

    private static String network(ProjectApi.Project project) {
        return project.network() ? "own" : "shared";
    }

    private static String instances(ProjectApi.Project project) {
        return use(project.instances(), Long::toString);
    }

    private static String memory(ProjectApi.Project project) {
        return use(project.memoryMib(), mib -> ByteCount.of(mib * MIB));
    }

    private static String use(ProjectApi.Quota quota, LongFunction<String> amount) {
        return quota == null ? "-"
                : amount.apply(quota.used()) + (quota.limit() == 0 ? "" : " of " + amount.apply(quota.limit()));
    }

    private static String names(List<String> names) {
        return names.isEmpty() ? "-" : String.join(", ", names);
    }
}
