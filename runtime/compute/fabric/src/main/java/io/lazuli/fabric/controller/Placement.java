package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.controller.CapacityLedger.Need;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Decides where instances run. What has a node stays there; each of the others goes, in the order of keys, where the
 * fewest instances of its role are: counted by fault domain first, then by node, then by all that the node runs; the
 * smaller node id decides what is left. The same input always gives the same answer, and a role placed on empty nodes
 * is spread evenly: no two fault domains, and no two nodes of one, differ by more than one while there is room.
 * Only nodes with {@link CapacityLedger} for all copies of the instance take part. An image prefers nodes with subordinate ids.
 */
public final class Placement {

    /** @param placed every desired instance that has a node; @param unplaced why the others have none */
    public record Result(Map<InstanceKey, NodeId> placed, Map<InstanceKey, String> unplaced) {
        public Result {
            placed = Map.copyOf(placed);
            unplaced = Map.copyOf(unplaced);
        }
    }

    /** @param kept where desired instances stay; keys that are not desired are left out */
    public static Result place(SortedSet<InstanceKey> desired, Map<InstanceKey, NodeId> kept, Collection<ComputeNode> nodes) {
        return place(desired, Set.of(), kept, nodes);
    }

    /** @param sandboxed those of the desired that neither go to nor stay on a node that cannot run a sandbox */
    public static Result place(
            SortedSet<InstanceKey> desired, Set<InstanceKey> sandboxed, Map<InstanceKey, NodeId> kept,
            Collection<ComputeNode> nodes) {
        return place(desired, key -> new NodeNeeds(sandboxed.contains(key), false, Optional.empty(), false), kept, nodes,
                CapacityLedger.unlimited(), key -> List.of());
    }

    /** @param ledger has what is kept, and is given what is placed */
    static Result place(
            SortedSet<InstanceKey> desired, Function<InstanceKey, NodeNeeds> abilities, Map<InstanceKey, NodeId> kept,
            Collection<ComputeNode> nodes, CapacityLedger ledger, Function<InstanceKey, List<Need>> needs) {
        Spread spread = new Spread();
        Map<InstanceKey, NodeId> placed = new TreeMap<>();
        Map<InstanceKey, String> unplaced = new TreeMap<>();
        Map<NodeId, ComputeNode> byId = new HashMap<>();
        nodes.forEach(node -> byId.put(node.node(), node));
        for (InstanceKey key : desired) {
            NodeId node = kept.get(key);
            if (node != null && byId.containsKey(node) && byId.get(node).suits(abilities.apply(key))) {
                placed.put(key, node);
                spread.add(key, byId.get(node));
            }
        }
        List<ComputeNode> candidates = nodes.stream()
                .filter(node -> node.presence() == Presence.AVAILABLE)
                .sorted(Comparator.comparing(ComputeNode::node))
                .toList();
        for (InstanceKey key : desired) {
            if (!placed.containsKey(key)) {
                NodeNeeds wanted = abilities.apply(key);
                List<ComputeNode> suitable = candidates.stream().filter(node -> node.suits(wanted)).toList();
                List<ComputeNode> open = suitable.stream().filter(spread::hasFreePlace).toList();
                List<Need> copies = needs.apply(key);
                Optional<ComputeNode> best = open.stream().filter(node -> ledger.fits(node.node(), copies))
                        .min(Comparator.comparing((ComputeNode node) -> wanted.isLastResort(node.images()))
                                .thenComparing(node -> spread.colocation(key, node))
                                .thenComparing(ComputeNode::node));
                if (best.isPresent()) {
                    placed.put(key, best.get().node());
                    spread.add(key, best.get());
                    ledger.take(best.get().node(), copies);
                } else if (!open.isEmpty()) {
                    unplaced.put(key, ledger.lack(open.stream().map(ComputeNode::node).toList(), copies));
                } else {
                    unplaced.put(key, suitable.size() == candidates.size()
                            ? reason(candidates, nodes) : unsuited(candidates, wanted, suitable.isEmpty()));
                }
            }
        }
        return new Result(placed, unplaced);
    }

    /** Names one node, because {@code ps} has little room. */
    private static String unsuited(List<ComputeNode> candidates, NodeNeeds needs, boolean none) {
        ComputeNode first = candidates.stream().filter(node -> !node.suits(needs)).findFirst().orElseThrow();
        String ability = needs.ability();
        return (none ? "no node " + ability : "the nodes that " + ability + " are full") + "; " + first.node().value() + ": "
                + first.problem(needs);
    }

    private static String reason(List<ComputeNode> candidates, Collection<ComputeNode> nodes) {
        if (candidates.isEmpty() && nodes.stream().anyMatch(node -> node.presence() == Presence.DRAINING)) {
            return "all compute nodes that are up are drained or stopping; 'lazuli node resume NAME' ends a drain";
        }
        int slots = candidates.stream().mapToInt(ComputeNode::maxInstances).sum();
        return candidates.isEmpty() ? "no node with the role 'compute' is up"
                : InstanceInfo.NO_PLACE + "the compute nodes that are up (" + candidates.size() + ") run " + slots
                        + " instances, which is their limit; add a node or scale down";
    }

    private Placement() {}
}
