package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.controller.CapacityLedger.Amount;
import io.lazuli.fabric.controller.CapacityLedger.Need;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.job.JobCoordinators;
import io.lazuli.fabric.job.VolumeSite;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeCapacity;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.RoleKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks what uses the nodes' capacity besides the desired copies: copies that are still stopping, copies that are assigned but
 * not reported yet, and the runs of jobs. Its size is bounded by the existing copies and runs.
 */
final class CapacityReservations {

    /** The copies assigned to each node since its last report. */
    private final Map<NodeId, Set<CopyId>> told = new HashMap<>();
    /** A node that answers again has no report for a moment. Its size and its copies still count. */
    private final Map<NodeId, NodeReport> lastReports = new HashMap<>();
    /** The specs of assigned and reported copies. A report does not say what a copy needs. */
    private final Map<CopyId, InstanceSpec> specs = new HashMap<>();
    private final Map<String, List<JobCoordinators.Claim>> claims = new TreeMap<>();
    /** The node on which capacity is reserved for each waiting run. */
    private final Map<InstanceKey, NodeId> grants = new HashMap<>();
    private final Map<InstanceKey, String> refusals = new HashMap<>();

    void assigned(Map<NodeId, List<InstanceSpec>> assignments) {
        told.keySet().retainAll(assignments.keySet());
        assignments.forEach((node, copies) -> copies.forEach(spec -> {
            told.computeIfAbsent(node, any -> new HashSet<>()).add(spec.copy());
            specs.put(spec.copy(), spec);
        }));
    }

    /** @param assigned what the node shall run now, which its report may not show yet */
    void reported(NodeId node, List<InstanceSpec> assigned) {
        told.put(node, new HashSet<>(assigned.stream().map(InstanceSpec::copy).toList()));
    }

    void claimed(String deployment, List<JobCoordinators.Claim> ofRuns) {
        claims.put(deployment, ofRuns);
    }

    /** Empty if this controller has never assigned the copy. */
    Optional<InstanceSpec> spec(CopyId copy) {
        return Optional.ofNullable(specs.get(copy));
    }

    /** Returns a ledger with the capacity that is in use before planning. */
    CapacityLedger room(List<InstanceSpec> desired, Map<NodeId, NodeReport> reports, Map<String, DeploymentState> deployments) {
        claims.keySet().retainAll(deployments.keySet());
        Map<NodeId, NodeCapacity> capacities = new HashMap<>();
        Map<NodeId, Set<CopyId>> present = new HashMap<>();
        told.forEach((node, copies) -> present.put(node, new HashSet<>(copies)));
        lastReports.keySet().retainAll(told.keySet());
        lastReports.putAll(reports);
        lastReports.forEach((node, report) -> {
            capacities.put(node, report.capacity());
            report.instances().stream().filter(status -> status.state() != InstanceState.STOPPED)
                    .forEach(status -> present.computeIfAbsent(node, any -> new HashSet<>()).add(status.copy()));
        });
        desired.forEach(spec -> specs.put(spec.copy(), spec));
        CapacityLedger ledger = new CapacityLedger(capacities,
                deployments.values().stream().allMatch(state -> claims.containsKey(state.name()) || !hasSizedJob(state)));
        Set<CopyId> all = new HashSet<>();
        present.forEach((node, copies) -> copies.forEach(copy -> {
            all.add(copy);
            ledger.found(node, spec(copy).map(Need::of).orElseGet(() -> guess(copy, deployments.get(copy.key().deployment()))));
        }));
        specs.keySet().retainAll(all);
        claims.values().stream().flatMap(List::stream).forEach(claim -> claim.node()
                .or(() -> Optional.ofNullable(grants.get(claim.run()))).ifPresent(node -> ledger.take(node, needs(claim))));
        return ledger;
    }

    private static boolean hasSizedJob(DeploymentState state) {
        return state.phase() == DeploymentState.Phase.ACTIVE && state.allVersions().flatMap(version -> version.roles().stream())
                .anyMatch(role -> role.options().sizing().resources().isSet() && (role.kind() == RoleKind.JOB
                        || state.addedJobs().stream().anyMatch(job -> job.role().equals(role.name()))));
    }

    /** A copy that stops since before this controller counts as one of the current version. @param state may be null */
    private static Need guess(CopyId copy, DeploymentState state) {
        return Optional.ofNullable(state).flatMap(known -> known.current().role(copy.key().role()))
                .map(role -> new Need(copy, role.options().overlaps(role.kind()), Amount.of(role.options().sizing().resources())))
                .orElse(new Need(copy, true, Amount.ZERO));
    }

    /** Reserves capacity for the waiting runs, each on the node with the most free memory. @param ledger has all instances */
    void grant(CapacityLedger ledger, List<ComputeNode> nodes, Map<String, DeploymentState> deployments,
            Map<InstanceKey, VolumeSite> sites) {
        Map<InstanceKey, NodeId> before = Map.copyOf(grants);
        grants.clear();
        refusals.clear();
        List<ComputeNode> open = nodes.stream().filter(node -> node.presence() == Presence.AVAILABLE && node.maxInstances() > 0)
                .toList();
        claims.values().stream().flatMap(List::stream).filter(claim -> claim.node().isEmpty()).forEach(claim -> {
            NodeNeeds wanted = NodeNeeds.of(deployments.get(claim.run().deployment()).tenancy(), claim.options());
            List<ComputeNode> able =
                    wanted.preferred(open.stream().filter(node -> node.suits(wanted)).toList(), ComputeNode::images);
            List<NodeId> choice = claim.volumeOwner().map(sites::get).map(site -> site.node().stream().toList())
                    .orElseGet(() -> (able.isEmpty() ? open : able).stream().map(ComputeNode::node).toList());
            Optional<NodeId> node = Optional.ofNullable(before.get(claim.run())).filter(choice::contains).or(() -> choice.stream()
                    .filter(one -> ledger.fits(one, needs(claim))).max(Comparator.comparingLong(ledger::freeMemoryMib)));
            if (node.isPresent()) {
                grants.put(claim.run(), node.get());
                ledger.take(node.get(), needs(claim));
            } else if (!choice.isEmpty()) {
                refusals.put(claim.run(), ledger.lack(choice, needs(claim)));
            }
        });
    }

    private static List<Need> needs(JobCoordinators.Claim claim) {
        return List.of(claim.volumeOwner().filter(owner -> claim.migration())
                .map(owner -> Need.ofMigration(claim.run(), owner, claim.resources()))
                .orElseGet(() -> Need.ofRun(claim.run(), claim.resources())));
    }

    JobCoordinators.Grants grants() {
        return new JobCoordinators.Grants(Map.copyOf(grants), Map.copyOf(refusals));
    }
}
