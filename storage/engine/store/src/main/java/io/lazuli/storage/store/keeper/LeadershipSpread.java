package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.NodeId;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the nodes to which one node should hand a leadership. Pure.
 *
 * <p>The spread gets better when a leadership reaches a node that has at least two fewer. Such a node may vote in none of this
 * node's groups. Then the surplus travels along a shortest path of nodes that have one fewer, and each of them hands on another
 * group. Paths use only what all nodes hear, and not the lag of replicas. So all agree on them, and no surplus comes back.
 *
 * @param leaderships of each other node that may lead
 * @param leaders by group
 * @param voters by group
 */
record LeadershipSpread(Map<NodeId, Integer> leaderships, Map<Integer, NodeId> leaders, Map<Integer, Set<NodeId>> voters) {

    /**
     * Returns the first nodes of the shortest paths, or none if the spread cannot get better from here.
     *
     * @param ownGroups the groups that this node leads
     */
    Set<NodeId> targets(List<Integer> ownGroups) {
        int oneFewer = ownGroups.size() - 1;
        Set<NodeId> reached = leaderships.keySet().stream().filter(node -> leaderships.get(node) < oneFewer)
                .collect(Collectors.toCollection(HashSet::new));
        Set<NodeId> neighbours = ownGroups.stream().flatMap(group -> votersOf(group).stream()).collect(Collectors.toSet());
        boolean hasGrown = true;
        while (hasGrown && Collections.disjoint(reached, neighbours)) {
            hasGrown = reached.addAll(leaders.entrySet().stream()
                    .filter(led -> leaderships.containsKey(led.getValue()) && leaderships.get(led.getValue()) == oneFewer)
                    .filter(led -> !Collections.disjoint(reached, votersOf(led.getKey())))
                    .map(Map.Entry::getValue).toList());
        }
        reached.retainAll(neighbours);
        return reached;
    }

    private Set<NodeId> votersOf(int group) {
        return voters.getOrDefault(group, Set.of());
    }
}
