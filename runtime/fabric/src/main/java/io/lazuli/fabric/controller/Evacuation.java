package io.lazuli.fabric.controller;

import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.Reconciler.Plan;
import io.lazuli.host.CopyId;
import io.lazuli.host.InstanceKey;
import io.lazuli.host.InstanceSpec;
import io.lazuli.host.InstanceState;
import io.lazuli.host.NodeReport;
import io.lazuli.kernel.NodeId;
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
 * The {@link Reconciler}'s plan, with instances moving off nodes that are drained or about to stop. A pure function of what
 * the nodes report, so a new controller goes on where the former one ended.
 *
 * <ul>
 * <li>A web or entity instance starts on its new node first. The old copy serves until the new one is Ready.
 * <li>Any other instance stops first, so that its id stays unique.
 * <li>What no other node has room for stays on a drained node.
 * </ul>
 */
final class Evacuation {

    private Evacuation() {}

    static Plan plan(
            List<InstanceSpec> desired, Map<InstanceKey, NodeId> placement, List<ComputeNode> nodes,
            Map<NodeId, NodeReport> reports) {
        // Only a report that knows of the drain surely lists all that the node was told to start before.
        Set<NodeId> emptying = nodes.stream().filter(node -> node.presence() == Presence.DRAINING).map(ComputeNode::node)
                .filter(node -> reports.containsKey(node) && (reports.get(node).drained() || reports.get(node).leaving()))
                .collect(Collectors.toSet());
        // What runs on such a node counts as placed there if the node of its successor is gone.
        Map<InstanceKey, NodeId> current = Healing.adopt(emptying.stream().map(reports::get).toList());
        current.putAll(Healing.keep(placement, nodes));
        Map<InstanceKey, NodeId> kept = new HashMap<>(current);
        kept.values().removeAll(emptying);
        Plan moved = Reconciler.plan(desired, kept, nodes);

        Set<CopyId> web = desired.stream().filter(spec -> spec.kind().overlaps()).map(InstanceSpec::copy)
                .collect(Collectors.toSet());
        Set<CopyId> stopping = new HashSet<>();
        for (InstanceSpec spec : desired) {
            NodeId node = current.get(spec.key());
            if (node == null || !emptying.contains(node)) {
                continue;
            }
            NodeReport report = reports.get(node);
            if (moved.unplaced().containsKey(spec.key()) && !report.leaving()) {
                kept.put(spec.key(), node);
            } else if (!spec.kind().overlaps() && report.instances().stream()
                    .anyMatch(one -> one.key().equals(spec.key()) && !web.contains(one.copy()))) {
                kept.put(spec.key(), node);
                stopping.add(spec.copy());
            }
        }
        Plan plan = emptying.isEmpty() ? moved : Reconciler.plan(desired, kept, nodes);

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
        return new Plan(assignments, plan.placement(), plan.unplaced());
    }

    /** Those that have a node and are not Ready there. */
    private static Map<CopyId, InstanceSpec> awaitedWebInstances(
            List<InstanceSpec> desired, Map<InstanceKey, NodeId> placement, Map<NodeId, NodeReport> reports) {
        Map<CopyId, InstanceSpec> awaited = new HashMap<>();
        desired.stream().filter(spec -> spec.kind().overlaps() && placement.containsKey(spec.key()))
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
