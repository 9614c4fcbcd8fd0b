package io.lazuli.cli.status;

import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.monitor.StatusApi.Group;
import io.lazuli.api.monitor.StatusApi.Node;
import io.lazuli.api.monitor.StatusApi.Replica;
import io.lazuli.api.monitor.StatusApi.Status;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.StoreWaits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Completes the cloud's status by what this machine knows: nodes that are down, process ids, and why nodes are no members.
 * It changes the JSON, so that the fields of newer nodes stay.
 */
final class LocalStatus {

    private static final String WAITING = "waiting";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private LocalStatus() {}

    /** The answer is empty if no node gave one. */
    static Reply<Status> complete(Optional<Reply<Status>> answer, List<LocalNode> local) {
        ObjectNode json = answer.map(Reply::json).orElse(null) instanceof ObjectNode told
                ? told.deepCopy() : ApiJson.object().put("ready", false);
        Reply<Status> status = Reply.read(json, Status.class);
        List<Reply<Node>> nodes = new ArrayList<>(status.elements(Status::nodes, "nodes"));
        nodes.forEach(node -> find(node.value(), local).ifPresent(known -> correct(node, known)));
        local.stream().filter(known -> status.value().nodes().stream().noneMatch(node -> node.id().equals(known.id())))
                .forEach(known -> nodes.add(describe(known)));
        nodes.sort(Comparator.comparing(node -> node.value().id()));
        json.putArray("nodes").addAll(nodes.stream().map(Reply::json).toList());
        status.elements(Status::groups, "groups").forEach(group -> nameReplicas(group, local));
        if (status.value().groups().isEmpty()) {
            json.putArray("groups");
        }
        explainWaiting(Reply.read(json, Status.class), local);
        return Reply.read(json, Status.class);
    }

    /** The cloud forgets the name of a node that is gone, but not where its replicas were. */
    private static void nameReplicas(Reply<Group> group, List<LocalNode> local) {
        for (Reply<Replica> replica : group.elements(Group::replicas, "replicas")) {
            local.stream().filter(node -> replica.value().node().isEmpty()
                            && node.conf().endpoints().get("raft").equals(replica.value().address()))
                    .forEach(node -> edit(replica).put("node", node.id()));
        }
    }

    /** The cloud may not have noticed yet that a process is gone. */
    private static void correct(Reply<Node> node, LocalNode known) {
        long told = node.value().pid();
        // A node may run in a way that the directory does not tell.
        Optional<ProcessHandle> process = known.process().or(() -> ProcessHandle.of(told).filter(Processes::isRunning));
        if (process.isEmpty()) {
            edit(node).put("state", "down").put("pid", 0);
        } else if (told == 0) {
            edit(node).put("pid", process.get().pid());
        }
    }

    private static Reply<Node> describe(LocalNode node) {
        Optional<ProcessHandle> process = node.process();
        ObjectNode described = ApiJson.object().put("id", node.id()).put("pid", process.map(ProcessHandle::pid).orElse(0L))
                .put("state", process.isPresent() ? "unreachable" : "down");
        node.conf().roles().forEach(described.withArray("roles")::add);
        node.conf().endpoints().forEach(described.withObject("/endpoints")::put);
        return Reply.read(described, Node.class);
    }

    /** The node that was asked knows only of itself why it waits. */
    private static void explainWaiting(Reply<Status> status, List<LocalNode> local) {
        Map<String, String> nodesByRaftAddress = new HashMap<>();
        status.value().nodes().forEach(node -> nodesByRaftAddress.put(node.endpoints().getOrDefault("raft", ""), node.id()));
        boolean askedOneWaits = status.value().nodes().stream().anyMatch(node -> node.state().equals(WAITING));
        for (Reply<Node> listed : status.elements(Status::nodes, "nodes")) {
            Node node = listed.value();
            Optional<LocalNode> known = find(node, local).filter(one -> !node.state().equals("up"));
            Node told = known.filter(one -> askedOneWaits && node.state().equals("unreachable")).flatMap(LocalStatus::ask)
                    .orElse(node);
            List<String> warnings = new ArrayList<>();
            told.warnings().forEach(warning -> warnings.add(StoreWaits.withNodes(warning, nodesByRaftAddress)));
            if (warnings.stream().noneMatch(StoreWaits::isAboutMove)) {
                known.flatMap(LocalNode::moveWarning).ifPresent(warnings::add);
            }
            edit(listed).put("state", told.state());
            if (!warnings.isEmpty()) {
                warnings.forEach(edit(listed).putArray("warnings")::add);
            }
        }
    }

    /** What the node says of itself; empty if it does not answer. */
    private static Optional<Node> ask(LocalNode node) {
        try {
            return CloudDirectory.admin(List.of(node), node.id()).impatient(TIMEOUT).call(StatusApi.STATUS).nodes().stream()
                    .filter(listed -> listed.id().equals(node.id())).findFirst();
        } catch (AdminException | CliException unreachable) {
            return Optional.empty();
        }
    }

    private static Optional<LocalNode> find(Node node, List<LocalNode> local) {
        return local.stream().filter(known -> known.id().equals(node.id())).findFirst();
    }

    private static ObjectNode edit(Reply<?> part) {
        return (ObjectNode) part.json();
    }
}
