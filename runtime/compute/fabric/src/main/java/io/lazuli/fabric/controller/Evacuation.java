package io.lazuli.fabric.controller;

import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.Reconciler.Plan;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Reconciler}'s plan, with instances moving off nodes that are drained or about to stop, or to the destinations
 * that they were given. A pure function of what the nodes report, so a new controller goes on where a drain has ended.
 *
 * <ul>
 * <li>A web or entity instance starts on its new node first. The old copy serves until the new one is Ready.
 * <li>Any other instance stops first, so that its id stays unique.
 * <li>What no other node has room for stays on a drained node.
 * <li>An instance whose node has no room for its next copy moves to a node that has room for all its copies.
 * <li>An instance that its volumes pin to a node does none of this.
 * </ul>
 */
final class Evacuation {

    private Evacuation() {}

    /** @param ledger has what the instances with destinations need there; it is not changed */
    static Plan plan(
            List<InstanceSpec> desired, Map<InstanceKey, NodeId> placement, List<ComputeNode> nodes,
            Map<NodeId, NodeReport> reports, CapacityLedger ledger, Map<InstanceKey, NodeId> destinations,
            Set<InstanceKey> pinned) {
        Plan plan = move(desired, placement, nodes, reports, ledger, destinations, pinned);
        if (plan.cramped().isEmpty()) {
            return plan;
        }
        Set<NodeId> answering = nodes.stream().filter(node -> node.presence() == Presence.AVAILABLE).map(ComputeNode::node)
                .collect(Collectors.toSet());
        // A staged copy must not cost a running one its sessions.
        Set<InstanceKey> bound = desired.stream().filter(spec -> spec.overlaps() && Balance.whyItStays(spec).isPresent())
                .map(InstanceSpec::key).collect(Collectors.toSet());
        Set<InstanceKey> outgrown = plan.cramped().keySet().stream().map(CopyId::key).filter(key -> !pinned.contains(key))
                .filter(key -> !bound.contains(key) && answering.contains(plan.placement().get(key))).collect(Collectors.toSet());
        Map<InstanceKey, NodeId> others = new HashMap<>(plan.placement());
        others.keySet().removeAll(outgrown);
        Map<InstanceKey, NodeId> found = Reconciler.plan(desired, others, nodes, ledger).placement();
        Map<InstanceKey, NodeId> more = new HashMap<>(destinations);
        CapacityLedger reserved = ledger.copy();
        for (InstanceSpec spec : desired) {
            if (outgrown.contains(spec.key()) && found.containsKey(spec.key())) {
                more.put(spec.key(), found.get(spec.key()));
                reserved.take(found.get(spec.key()), List.of(CapacityLedger.Need.of(spec)));
            }
        }
        return more.equals(destinations) ? plan : move(desired, placement, nodes, reports, reserved, more, pinned);
    }

    private static Plan move(
            List<InstanceSpec> desired, Map<InstanceKey, NodeId> placement, List<ComputeNode> nodes,
            Map<NodeId, NodeReport> reports, CapacityLedger ledger, Map<InstanceKey, NodeId> destinations,
            Set<InstanceKey> pinned) {
        // Only a report that knows of the drain surely lists all that the node was told to start before.
        Set<NodeId> emptying = nodes.stream().filter(node -> node.presence() == Presence.DRAINING).map(ComputeNode::node)
                .filter(node -> reports.containsKey(node) && (reports.get(node).drained() || reports.get(node).leaving()))
                .collect(Collectors.toSet());
        // What runs on such a node counts as placed there if the node of its successor is gone.
        Map<InstanceKey, NodeId> current = Healing.adopt(emptying.stream().map(reports::get).toList());
        current.putAll(Healing.keep(placement, nodes));
        Set<CopyId> stopping = new HashSet<>();
        Map<InstanceKey, NodeId> open = Healing.keep(destinations, nodes);
        open.keySet().removeAll(pinned);
        for (InstanceSpec spec : desired) {
            NodeId from = current.get(spec.key());
            NodeId to = open.get(spec.key());
            if (from == null || to == null || from.equals(to)) {
                continue;
            }
            if (!spec.overlaps() && ledger.mayRun(from, spec.key())) {
                stopping.add(spec.copy());
            } else {
                current.put(spec.key(), to);
            }
        }
        Map<InstanceKey, NodeId> kept = new HashMap<>(current);
        kept.entrySet().removeIf(place -> emptying.contains(place.getValue()) && !pinned.contains(place.getKey()));
        Plan moved = Reconciler.plan(desired, kept, nodes, ledger);

        Set<CopyId> web = desired.stream().filter(spec -> spec.overlaps()).map(InstanceSpec::copy)
                .collect(Collectors.toSet());
        Map<InstanceKey, String> stuck = new HashMap<>();
        for (InstanceSpec spec : desired) {
            NodeId node = current.get(spec.key());
            if (node == null || !emptying.contains(node) || pinned.contains(spec.key())) {
                continue;
            }
            NodeReport report = reports.get(node);
            if (moved.unplaced().containsKey(spec.key()) && !report.leaving()) {
                kept.put(spec.key(), node);
                stuck.put(spec.key(), moved.unplaced().get(spec.key()));
            } else if (!spec.overlaps() && report.instances().stream()
                    .anyMatch(one -> one.key().equals(spec.key()) && !web.contains(one.copy()))) {
                kept.put(spec.key(), node);
                stopping.add(spec.copy());
            }
        }
        Plan plan = emptying.isEmpty() ? moved : Reconciler.plan(desired, kept, nodes, ledger);

        Map<CopyId, InstanceSpec> awaited = awaitedWebInstances(desired, plan.placement(), reports);
        SortedMap<NodeId, List<InstanceSpec>> assignments = new TreeMap<>();
        for (ComputeNode node : nodes) {
            Stream<InstanceSpec> placed = plan.assignments().get(node.node()).stream()
                    .filter(spec -> !stopping.contains(spec.copy()));
            Stream<InstanceSpec> oldCopies =
                    node.presence() == Presence.LEAVING ? Stream.empty() : readyAmong(awaited, reports.get(node.node()));
            assignments.put(
                    node.node(), Stream.concat(placed, oldCopies).sorted(Comparator.comparing(InstanceSpec::key)).toList());
        }
        Map<CopyId, String> cramped = new HashMap<>(plan.cramped());
        cramped.keySet().removeAll(stopping);
        return new Plan(assignments, plan.placement(), plan.unplaced(), cramped, stuck);
    }

    /** Those that have a node and are not Ready there. */
    private static Map<CopyId, InstanceSpec> awaitedWebInstances(
            List<InstanceSpec> desired, Map<InstanceKey, NodeId> placement, Map<NodeId, NodeReport> reports) {
        Map<CopyId, InstanceSpec> awaited = new HashMap<>();
        desired.stream().filter(spec -> spec.overlaps() && placement.containsKey(spec.key()))
                .forEach(spec -> awaited.put(spec.copy(), spec));
        reports.forEach((node, report) -> readyAmong(awaited, report).map(InstanceSpec::copy)
                .filter(copy -> placement.get(copy.key()).equals(node)).toList().forEach(awaited::remove));
        return awaited;
    }

    /** @param report null if the node has sent none */
    private static Stream<InstanceSpec> readyAmong(Map<CopyId, InstanceSpec> specs, NodeReport report) {
        return Stream.ofNullable(report).flatMap(sent -> sent.instances().stream())
                .filter(status -> status.state() == InstanceState.READY)
                .flatMap(status -> Stream.ofNullable(specs.get(status.copy())));
    }
}
