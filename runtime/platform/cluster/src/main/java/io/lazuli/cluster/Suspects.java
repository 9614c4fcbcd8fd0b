package io.lazuli.cluster;

import io.lazuli.cluster.CloudView.GroupStatus;
import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.cluster.CloudView.ReplicaStatus;
import io.lazuli.cluster.links.SurveyScope;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether the links between the nodes need a survey, and whose. Pure. */
final class Suspects {

    private Suspects() {}

    /**
     * Is empty if nothing is missing.
     *
     * @param first the name of a node that a limit must not leave out, or an empty text
     */
    static Optional<SurveyScope> of(List<NodeStatus> nodes, List<GroupStatus> groups, String first) {
        List<ReplicaStatus> replicas = groups.stream().flatMap(group -> group.replicas().stream()).toList();
        Set<String> missed = replicas.stream().filter(replica -> !replica.alive() || replica.node().isEmpty())
                .map(ReplicaStatus::node).collect(Collectors.toSet());
        // A new node may have the address of a lost one.
        Map<String, NodeStatus> byAddress = nodes.stream().collect(Collectors.toMap(Suspects::address, node -> node,
                (one, other) -> isNewer(one, other) ? one : other));
        String storeLeader = groups.stream().findFirst().flatMap(GroupStatus::leader).orElse("");
        Map<Boolean, List<String>> well = byAddress.values().stream()
                .sorted(Comparator.comparing((NodeStatus node) -> !node.id().equals(first) && !node.id().equals(storeLeader))
                        .thenComparing(node -> replicas.stream().noneMatch(replica -> holds(node, replica)))
                        .thenComparing(NodeStatus::id))
                .collect(Collectors.partitioningBy(node -> node.state().equals("up") && !missed.contains(node.id()),
                        Collectors.mapping(Suspects::address, Collectors.toList())));
        if (well.get(false).isEmpty() && missed.isEmpty() && first.isEmpty()
                && groups.stream().allMatch(group -> group.leader().isPresent())) {
            return Optional.empty();
        }
        return Optional.of(new SurveyScope(well.get(false), well.get(true),
                byAddress.values().stream().collect(Collectors.toMap(Suspects::address, NodeStatus::id)),
                leadersByFollower(nodes, groups)));
    }

    private static Map<String, String> leadersByFollower(List<NodeStatus> nodes, List<GroupStatus> groups) {
        Map<String, String> leaders = new HashMap<>();
        for (GroupStatus group : groups) {
            nodes.stream().filter(node -> group.leader().equals(Optional.of(node.id()))).forEach(leader -> nodes.stream()
                    .filter(node -> !node.equals(leader)
                            && group.replicas().stream().anyMatch(replica -> replica.alive() && holds(node, replica)))
                    .forEach(follower -> leaders.put(address(follower), address(leader))));
        }
        return leaders;
    }

    private static boolean isNewer(NodeStatus one, NodeStatus other) {
        return other.state().equals("down") && (!one.state().equals("down") || one.startedAtMillis() > other.startedAtMillis());
    }

    private static boolean holds(NodeStatus node, ReplicaStatus replica) {
        return replica.node().equals(node.id()) || replica.address().equals(node.endpoints().get("raft"));
    }

    private static String address(NodeStatus node) {
        return node.endpoints().get("cluster");
    }
}
