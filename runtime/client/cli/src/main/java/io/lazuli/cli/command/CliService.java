package io.lazuli.cli.command;

import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.kernel.ports.Port;
import java.util.List;
import java.util.Set;

/**
 * The half of a service that is in the command line. It loads nothing of the node's half. Every run of the command line makes
 * one, so it has no state and its constructor does no work.
 */
public interface CliService {

    /** A column in the table of nodes, with each node's address at this port. */
    record StatusColumn(String title, Port port) {}

    /** Its top-level picocli commands. Each needs an entry in the {@code CommandCatalog} of the help. */
    default List<Class<?>> commands() {
        return List.of();
    }

    /** The names of its commands that act on all projects at once, and so refuse {@code --project}. */
    default Set<String> wholeCloudCommands() {
        return Set.of();
    }

    /** What {@code lazuli up} prints about it when the cloud is ready. */
    default List<String> upLines(NodeConf firstNode) {
        return List.of();
    }

    /** What it adds to each node's line in {@code lazuli status}. */
    default List<StatusColumn> statusColumns() {
        return List.of();
    }

    /** Whether {@code lazuli status} prints this trouble as a warning about the cloud, and not as failing work of users. */
    default boolean isStatusWarning(Trouble trouble) {
        return false;
    }

    /** Its checks in {@code lazuli doctor} and in support bundles. */
    default List<ServiceCheck<?>> checks() {
        return List.of();
    }
}
