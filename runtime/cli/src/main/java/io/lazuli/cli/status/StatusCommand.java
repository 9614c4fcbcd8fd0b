package io.lazuli.cli.status;

import io.lazuli.cli.admin.Reply;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.PartitionApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The cloud's own view, completed by what the data directory knows: nodes that are down, and process ids. */
@Command(name = "status", description = "Shows the cloud's nodes and the replicas of its data.")
public final class StatusCommand extends CloudCommand {

    @Option(names = "--partitions", description = "Show the ranges of tables instead, with size, load and node.")
    private boolean partitions;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "With --partitions: only those of this storage account.")
    private String account;

    @Option(names = "--chunks", description = "Show the data of blobs on each node instead: held, missing, damaged and mended.")
    private boolean chunks;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        if (account != null && !partitions) {
            throw new CliException("--account needs --partitions: the rest of the status is the same for all accounts");
        }
        if (partitions) {
            return showPartitions();
        }
        if (chunks) {
            return showChunks();
        }
        List<LocalNode> local = options().endpoints().isEmpty() ? directory().nodes() : List.of();
        if (local.isEmpty() && options().endpoints().isEmpty()) {
            throw new CliException("there is no cloud in " + directory().root() + "; start one with 'lazuli up'");
        }
        Reply<StatusApi.Status> status = LocalStatus.complete(askCloud(!local.isEmpty()), local);
        if (json) {
            printJson(status);
        } else {
            printForPeople(status.value());
        }
        return 0;
    }

    private int showPartitions() {
        List<Reply<PartitionApi.KeyRange>> ranges = PartitionTable.ranges(admin()).stream()
                .filter(range -> account == null || range.value().account().equals(account)).toList();
        if (json) {
            printJson(Map.of("ranges", ranges));
        } else {
            console().print(PartitionTable.of(Reply.values(ranges)));
        }
        return 0;
    }

    private int showChunks() {
        print(admin().ask(PartitionApi.CHUNKS), json, ChunkTable::of);
        return 0;
    }

    /** @param mayBeDown whether it is an answer, and no error, that no node answers */
    private Optional<Reply<StatusApi.Status>> askCloud(boolean mayBeDown) {
        try {
            return Optional.of(admin().ask(StatusApi.STATUS));
        } catch (CliException | AdminException e) {
            boolean refused = e instanceof AdminException answer && answer.isDenial();
            if (mayBeDown && !(refused && options().givenToken().isPresent())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void printForPeople(StatusApi.Status status) {
        // The last column, because scripts count the others. Nodes of earlier releases have no such port.
        boolean workflows = status.nodes().stream().anyMatch(node -> node.endpoints().containsKey("workflow"));
        Table nodes = new Table("NODE", "PID", "STATE", "ROLES", "BLOBS", "QUEUES", "TABLES", "ADMIN API", "CLUSTER",
                workflows ? "WORKFLOWS" : "");
        for (StatusApi.Node node : status.nodes()) {
            Map<String, String> endpoints = node.endpoints();
            nodes.row(node.id(), node.pid() == 0 ? "-" : node.pid(), node.state(), String.join(",", node.roles()),
                    endpoints.get("blob"), endpoints.get("queue"), endpoints.get("table"), endpoints.get("admin"),
                    endpoints.get("cluster"), endpoints.get("workflow"));
        }
        console().print(nodes.toString());
        for (StatusApi.Node node : status.nodes()) {
            node.warnings().forEach(warning -> console().print("Warning: " + warning));
        }
        status.problems().forEach(problem -> console().print("Problem: " + problem));
        if (status.groups().isEmpty()) {
            return;
        }
        Table groups = new Table("GROUP", "LEADER", "TERM", "APPLIED", "REPLICAS (entries behind)");
        for (StatusApi.Group group : status.groups()) {
            List<String> replicas = new ArrayList<>();
            for (StatusApi.Replica replica : group.replicas()) {
                long lag = replica.lagEntries();
                replicas.add(replica.node() + (!replica.alive() ? " (gone)"
                        : lag < 0 ? " (?)" : " (" + lag + ")"));
            }
            groups.row(
                    group.group(), Objects.toString(group.leader(), "-"), group.term(),
                    group.appliedIndex(), String.join(", ", replicas));
        }
        console().print("");
        console().print(groups.toString());
    }
}
