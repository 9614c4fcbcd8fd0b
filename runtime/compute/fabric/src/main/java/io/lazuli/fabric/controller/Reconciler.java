package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.controller.CapacityLedger.Need;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** From what shall run, where it runs now, and the nodes there are, to what each node shall run: a pure function. */
public final class Reconciler {

    /**
     * @param assignments what each known node shall run from now on, in the order of keys; a node that is leaving: nothing
     * @param placement where each instance is; an instance is on one node at most, with all its copies
     * @param unplaced desired instances without a node, and why
     * @param cramped copies that are not assigned, because the node of their instance has no room for them or cannot run
     *     them, and what it lacks
     * @param stuck instances that stay on a drained node, and why no other takes them
     */
    public record Plan(
            SortedMap<NodeId, List<InstanceSpec>> assignments, Map<InstanceKey, NodeId> placement,
            Map<InstanceKey, String> unplaced, Map<CopyId, String> cramped, Map<InstanceKey, String> stuck) {

        Plan(SortedMap<NodeId, List<InstanceSpec>> assignments, Map<InstanceKey, NodeId> placement,
                Map<InstanceKey, String> unplaced) {
            this(assignments, placement, unplaced, Map.of(), Map.of());
        }

        static Plan empty() {
            return new Plan(new TreeMap<>(), Map.of(), Map.of());
        }
    }

    public static Plan plan(Collection<InstanceSpec> desired, Map<InstanceKey, NodeId> current, Collection<ComputeNode> nodes) {
        return plan(desired, current, nodes, CapacityLedger.unlimited());
    }

    /** Instances that have a node get their room before the others. @param before is not changed */
    static Plan plan(
            Collection<InstanceSpec> desired, Map<InstanceKey, NodeId> current, Collection<ComputeNode> nodes, CapacityLedger before) {
        SortedMap<InstanceKey, List<InstanceSpec>> byKey = new TreeMap<>();
        desired.forEach(spec -> byKey.computeIfAbsent(spec.key(), key -> new ArrayList<>()).add(spec));
        CapacityLedger room = before.copy();
        Map<InstanceKey, NodeId> kept = Healing.keep(current, nodes);
        Map<CopyId, String> cramped = new HashMap<>();
        Map<NodeId, ComputeNode> byId = new HashMap<>();
        nodes.forEach(node -> byId.put(node.node(), node));
        byKey.forEach((key, copies) -> {
            NodeId node = kept.get(key);
            if (node != null && copies.size() > 1 && room.mayRun(node, key)) {
                leaveOutUnsuited(copies, byId.get(node), cramped);
            }
            if (node != null && !room.mayRun(node, key) && !room.fits(node, Need.of(copies))) {
                kept.remove(key);
            } else if (node != null) {
                for (Need need : Need.of(copies)) {
                    if (room.fits(node, List.of(need))) {
                        room.take(node, List.of(need));
                    } else {
                        cramped.put(need.copy(), room.lack(List.of(node), List.of(need)));
                    }
                }
            }
        });
        Placement.Result result = Placement.place(new TreeSet<>(byKey.keySet()),
                key -> byKey.get(key).stream().map(NodeNeeds::of).reduce(NodeNeeds::and).orElseThrow(),
                kept, nodes, room, key -> Need.of(byKey.get(key)));
        cramped.keySet().removeIf(copy -> !kept.get(copy.key()).equals(result.placed().get(copy.key())));
        SortedMap<NodeId, List<InstanceSpec>> assignments = new TreeMap<>();
        nodes.forEach(node -> assignments.put(node.node(), new ArrayList<>()));
        byKey.forEach((key, copies) -> {
            NodeId node = result.placed().get(key);
            if (node != null) {
                copies.stream().filter(spec -> !cramped.containsKey(spec.copy())).forEach(assignments.get(node)::add);
            }
        });
        return new Plan(assignments, result.placed(), result.unplaced(), cramped, Map.of());
    }

    /** A new version that the node cannot run must not cost the old one its place. */
    private static void leaveOutUnsuited(List<InstanceSpec> copies, ComputeNode node, Map<CopyId, String> cramped) {
        List<InstanceSpec> unsuited = copies.stream().filter(spec -> !node.suits(NodeNeeds.of(spec))).toList();
        if (unsuited.size() < copies.size()) {
            copies.removeAll(unsuited);
            unsuited.forEach(spec ->
                    cramped.put(spec.copy(), node.node().value() + NodeNeeds.UNSUITED + node.problem(NodeNeeds.of(spec))));
        }
    }

    private Reconciler() {}
}
