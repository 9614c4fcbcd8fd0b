package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.Reconciler.Plan;
import io.lazuli.fabric.deployment.CallableRoles;
import io.lazuli.fabric.deployment.DeploymentInfos;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.DoneCopy;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.fabric.job.JobCoordinators;
import io.lazuli.fabric.job.VolumeSite;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol.PeerInfo;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What the controller knows: the deployments as they shall be, the compute nodes, what these last reported, and the
 * newest plan. Nothing of it survives a crash; a new controller asks for it again. Knows no actors and does no I/O.
 * Bounded by the number of deployments, instances and nodes.
 */
final class Fleet {

    /** Their digests travel with every assignment. */
    private static final int MAX_KEPT_PACKAGES = 200;
    /** Of a node without a report. It keeps what it has. */
    private static final ImageSupport UNREPORTED = new ImageSupport("", "", "");

    /** @param destination the move's target, or its source if it turns back */
    record Course(Balance.Move move, NodeId destination) {}

    private final Map<String, DeploymentState> deployments = new TreeMap<>();
    private final Map<NodeId, ComputeNode> nodes = new TreeMap<>();
    private final Map<NodeId, NodeReport> reports = new TreeMap<>();
    private final Map<NodeId, Map<InstanceKey, List<InstanceStatus>>> statuses = new TreeMap<>();
    /** What should have run when this controller had read every deployment. */
    private Set<InstanceKey> inherited = Set.of();
    /** Of the inherited, those that were found nowhere: silent nodes may run them. Empty when none is silent any more. */
    private Set<InstanceKey> held = Set.of();
    /** Nodes that have not reported yet to a controller which did not wait for them any longer. */
    private final Set<NodeId> silent = new TreeSet<>();
    private Set<NodeId> drained = Set.of();
    private final LastNodes lastNodes = new LastNodes();
    private Plan plan = Plan.empty();
    private final CapacityReservations bookings = new CapacityReservations();
    /** With all that the newest plan has given away. */
    private CapacityLedger room = CapacityLedger.unlimited();
    private Optional<Course> course = Optional.empty();
    private final VolumeHomes homes = new VolumeHomes();
    private final StartOrder startOrder = new StartOrder();
    private VolumePlan volumePlan = VolumePlan.EMPTY;
    private Map<InstanceKey, VolumeSite> volumeSites = Map.of();

    /** Takes note of a deployment's state unless a newer one is known; tells whether it was news. */
    boolean update(DeploymentState state) {
        DeploymentState known = deployments.get(state.name());
        if (known != null && known.revision() >= state.revision()) {
            return false;
        }
        deployments.put(state.name(), state);
        return true;
    }

    void forget(String deployment) {
        deployments.remove(deployment);
    }

    /** As last heard; absent if never heard of. */
    DeploymentState deployment(String name) {
        return deployments.getOrDefault(name, DeploymentState.absent(name));
    }

    Collection<DeploymentState> deployments() {
        return deployments.values();
    }

    List<DeploymentState> deploymentsBeingUpdated() {
        return deployments.values().stream().filter(state -> state.update().isPresent()).toList();
    }

    List<DeploymentState> deploymentsBeingRemoved() {
        return deployments.values().stream().filter(state -> state.phase() == Phase.REMOVING).toList();
    }

    Set<String> packagesNeeded() {
        return deployments.values().stream().flatMap(state -> state.packagesNeeded().stream()).collect(Collectors.toSet());
    }

    /** Replaces what is known of the nodes' presence; a node that is gone takes its report with it. */
    void nodes(Collection<ComputeNode> present) {
        nodes.clear();
        present.forEach(node -> nodes.put(node.node(), node));
        reports.keySet().retainAll(nodes.keySet());
        statuses.keySet().retainAll(nodes.keySet());
        silent.retainAll(nodesWithoutReport());
    }

    /** The agent has been replaced: what the old one reported means nothing any more. */
    void forgetReport(NodeId node) {
        reports.remove(node);
        statuses.remove(node);
    }

    /** Takes note of a report; tells whether it was news. */
    boolean report(NodeReport report) {
        bookings.reported(report.node(), plan.assignments().getOrDefault(report.node(), List.of()));
        if (!nodes.containsKey(report.node()) || report.equals(reports.put(report.node(), report))) {
            return false;
        }
        statuses.put(report.node(), report.instances().stream().collect(Collectors.groupingBy(InstanceStatus::key)));
        lastNodes.saw(report.node(), statuses.get(report.node()).keySet());
        if (silent.remove(report.node())) {
            adoptFrom(report);
        }
        return true;
    }

    /** Nodes that a new controller has to wait for. */
    Set<NodeId> nodesWithoutReport() {
        return nodes.values().stream().filter(node -> node.presence() != Presence.LEAVING).map(ComputeNode::node)
                .filter(node -> !reports.containsKey(node)).collect(Collectors.toSet());
    }

    boolean hasNodes() {
        return !nodes.isEmpty();
    }

    /** Whether every node there is appears in {@code among}. */
    boolean allNodes(Set<NodeId> among) {
        return among.containsAll(nodes.keySet());
    }

    boolean wantsInstances() {
        return deployments.values().stream().anyMatch(state -> !state.desiredInstances().isEmpty());
    }

    boolean wantsVolumes() {
        return deployments.values().stream().anyMatch(VolumeSites::hasVolumes);
    }

    VolumeHomes homes() {
        return homes;
    }

    /** Of the newest plan. */
    VolumePlan volumePlan() {
        return volumePlan;
    }

    boolean runsAnything() {
        return reports.values().stream().flatMap(report -> report.instances().stream())
                .anyMatch(status -> status.state() != InstanceState.STOPPED);
    }

    boolean runsAnythingOf(String deployment) {
        return reports.values().stream().flatMap(report -> report.instances().stream())
                .anyMatch(status -> status.key().deployment().equals(deployment) && status.state() != InstanceState.STOPPED);
    }

    /** Takes what runs as the placement to start from. */
    void adopt() {
        plan = new Plan(new TreeMap<>(), Healing.adopt(reports.values()), Map.of());
    }

    /** What a node that was silent runs stays there, unless it has another place by now. */
    private void adoptFrom(NodeReport report) {
        Map<InstanceKey, NodeId> placement = new HashMap<>(Healing.adopt(List.of(report)));
        placement.putAll(plan.placement());
        plan = new Plan(plan.assignments(), placement, plan.unplaced());
    }

    /** Every deployment has been read: what they want now is from before this controller. */
    void inherit() {
        inherited = desired().map(InstanceSpec::key).collect(Collectors.toSet());
    }

    /** From now on nodes that have not reported are waited for no longer, except with what they may be running. */
    void holdBackForSilentNodes() {
        silent.addAll(nodesWithoutReport());
        held = new HashSet<>(inherited);
        held.removeAll(plan.placement().keySet());
    }

    /** Nodes that have never reported since this controller started; what they run is not known, so they are told nothing. */
    Set<NodeId> silentNodes() {
        return Set.copyOf(silent);
    }

    /** What shall run: an instance that is done, or is barred for having ended nodes, runs nowhere. */
    private Stream<InstanceSpec> desired() {
        return deployments.values().stream().flatMap(state -> state.desiredCopies().stream())
                .filter(copy -> !copy.isBarred() && !copy.isDone()).map(DesiredCopy::spec);
    }

    /** Makes the plan for all that is known now. */
    Plan replan() {
        held = silent.isEmpty() ? Set.of() : held;
        Map<InstanceKey, String> heldBack = new HashMap<>();
        String names = String.join(" and ", silent.stream().map(NodeId::value).toList());
        List<InstanceSpec> desired = new ArrayList<>();
        desired().forEach(spec -> {
            if (held.contains(spec.key()) && !plan.placement().containsKey(spec.key())
                    && homes.of(spec).stream().noneMatch(VolumeHomes.Entry::hasContent)) {
                heldBack.put(spec.key(), "waiting for " + names + ", where it may still be running, to answer or to leave the cluster");
            } else {
                desired.add(spec);
            }
        });
        List<ComputeNode> now = computeNodes();
        room = bookings.room(desired, reports, deployments);
        // Both ends of a move keep their room, so that it can arrive and can turn back.
        course.map(Course::move).ifPresent(move -> Stream.of(move.from(), move.to())
                .forEach(node -> room.take(node, List.of(CapacityLedger.Need.of(move.spec())))));
        // What is wanted again while it still stops stays on its node, whose agent keeps its id unique.
        Map<InstanceKey, NodeId> current = Healing.adopt(reports.values());
        current.putAll(plan.placement());
        volumePlan = VolumePlanner.plan(this, desired, current, room);
        desired.removeIf(spec -> volumePlan.waiting().containsKey(spec.key()));
        Plan next = Evacuation.plan(desired, current, volumePlan.withoutReservedPlaces(now), reports, room,
                course.map(one -> Map.of(one.move().spec().key(), one.destination())).orElse(Map.of()),
                volumePlan.pinned().keySet());
        heldBack.putAll(next.unplaced());
        heldBack.putAll(volumePlan.waiting());
        Map<InstanceKey, String> stuck = new HashMap<>(next.stuck());
        stuck.putAll(volumePlan.stuck());
        Map<CopyId, String> cramped = new HashMap<>(next.cramped());
        cramped.putAll(volumePlan.cramped());
        plan = new Plan(withPredecessors(next, cramped.keySet()), next.placement(), heldBack, cramped, stuck);
        plan.assignments().forEach((node, copies) -> copies.forEach(spec -> room.take(node, List.of(CapacityLedger.Need.of(spec)))));
        plan = new Plan(startOrder.apply(this, bookings::spec), plan.placement(), heldBack, plan.cramped(), stuck);
        bookings.assigned(plan.assignments());
        volumeSites = VolumeSites.of(this);
        bookings.grant(room, now, deployments, volumeSites);
        return plan;
    }

    /** While an update waits for room, a copy that would stop first goes on. Those that overlap are desired anyway. */
    private SortedMap<NodeId, List<InstanceSpec>> withPredecessors(Plan next, Set<CopyId> cramped) {
        SortedMap<NodeId, List<InstanceSpec>> assignments = new TreeMap<>(next.assignments());
        assignments.replaceAll(
                (node, copies) -> copies.stream().filter(spec -> !volumePlan.cramped().containsKey(spec.copy())).toList());
        for (CopyId waiting : cramped) {
            NodeId node = next.placement().get(waiting.key());
            Stream<InstanceSpec> old = statuses.getOrDefault(node, Map.of()).getOrDefault(waiting.key(), List.of()).stream()
                    .filter(status -> status.state() != InstanceState.STOPPING && status.state() != InstanceState.STOPPED)
                    .flatMap(status -> bookings.spec(status.copy()).stream())
                    .filter(spec -> !spec.overlaps() || volumePlan.pinned().containsKey(spec.key()));
            if (deployment(waiting.key().deployment()).update().isPresent()) {
                assignments.put(node, Stream.concat(assignments.get(node).stream(), old).distinct()
                        .sorted(Comparator.comparing(InstanceSpec::key)).toList());
            }
        }
        return assignments;
    }

    /** As placement sees them. */
    List<ComputeNode> computeNodes() {
        return nodes.values().stream()
                .map(node -> new ComputeNode(node.node(), node.faultDomain(), presence(node),
                        Optional.ofNullable(reports.get(node.node())).map(NodeReport::maxInstances).orElse(0),
                        Optional.ofNullable(reports.get(node.node())).map(NodeReport::sandboxProblem).orElse(""),
                        Optional.ofNullable(reports.get(node.node())).map(NodeReport::networkProblem).orElse(""),
                        Optional.ofNullable(reports.get(node.node())).map(NodeReport::images).orElse(UNREPORTED)))
                .toList();
    }

    /** Sets the move that the next plans follow; tells whether that is news. */
    boolean steer(Optional<Course> next) {
        boolean news = !next.equals(course);
        course = next;
        return news;
    }

    /** Not to be changed. */
    CapacityLedger room() {
        return room;
    }

    /** Whether the node has a free place for the instance, and can run it. */
    boolean takes(NodeId node, InstanceSpec spec) {
        NodeReport report = reports.get(node);
        return report != null && Collections.frequency(plan.placement().values(), node) < report.maxInstances()
                && NodeNeeds.of(spec).problem(report.sandboxProblem(), report.networkProblem(), report.images()).isEmpty();
    }

    /** Whether the node runs no instance and is not about to stop. */
    boolean isAtRest(NodeId node) {
        NodeReport report = reports.get(node);
        return report != null && !report.leaving()
                && report.instances().stream().allMatch(status -> status.state() == InstanceState.STOPPED);
    }

    /** Empty if the node has not reported the copy, or only that it has stopped. */
    Optional<InstanceStatus> statusOn(NodeId node, CopyId copy) {
        return copiesOn(node, copy.key()).filter(status -> status.copy().equals(copy)).findFirst();
    }

    /** Those that have not stopped. */
    Stream<InstanceStatus> copiesOn(NodeId node, InstanceKey key) {
        return statuses.getOrDefault(node, Map.of()).getOrDefault(key, List.of()).stream()
                .filter(status -> status.state() != InstanceState.STOPPED);
    }

    /** Takes note of the runs of a deployment that need room. */
    void claimed(String deployment, List<JobCoordinators.Claim> claims) {
        bookings.claimed(deployment, claims);
    }

    private Presence presence(ComputeNode node) {
        boolean leaving = reports.containsKey(node.node()) && reports.get(node.node()).leaving();
        return node.presence() == Presence.AVAILABLE && (leaving || drained.contains(node.node())) ? Presence.DRAINING : node.presence();
    }

    JobCoordinators.Cloud forJobs(long epoch, Map<NodeId, ActorRef<NodeAgentProtocol.Command>> agents) {
        return new JobCoordinators.Cloud(epoch, Set.copyOf(nodes.keySet()), Map.copyOf(agents),
                nodes.values().stream().filter(node -> presence(node) == Presence.AVAILABLE).map(ComputeNode::node).toList(),
                nodesWith(NodeReport::sandboxProblem), nodesWith(NodeReport::networkProblem), bookings.grants(), volumeSites,
                computeNodes().stream().collect(Collectors.toMap(ComputeNode::node, ComputeNode::images)),
                startOrder.readiness());
    }

    private Set<NodeId> nodesWith(Function<NodeReport, String> problem) {
        return reports.values().stream().filter(report -> !problem.apply(report).isEmpty()).map(NodeReport::node)
                .collect(Collectors.toSet());
    }

    void drained(Set<NodeId> all) {
        drained = all;
    }

    Set<NodeId> drained() {
        return drained;
    }

    /** Whether the node has instances, and no other one takes any. */
    boolean isNeeded(NodeId node) {
        return plan.placement().containsValue(node)
                && nodes.values().stream().noneMatch(other -> !other.node().equals(node) && presence(other) == Presence.AVAILABLE);
    }

    /** Those of older deployments first. */
    List<WebRoleInfo> webRoles() {
        return deployments.values().stream().filter(state -> state.phase() == Phase.ACTIVE)
                .sorted(Comparator.comparingLong(DeploymentState::createdAtMillis))
                .flatMap(state -> new RoleOutlooks(this, state).served()).toList();
    }

    /** Those of older deployments first. */
    List<CallableRole> callableRoles() {
        return deployments.values().stream().filter(state -> state.phase() == Phase.ACTIVE)
                .sorted(Comparator.comparingLong(DeploymentState::createdAtMillis))
                .flatMap(state -> CallableRoles.of(state).stream()).limit(CallableRoles.MAX_IN_CLOUD).toList();
    }

    /** With the routes that they have now or will have. */
    List<WebRoleInfo> claimedRoles() {
        return deployments.values().stream().filter(state -> state.phase() == Phase.ACTIVE)
                .flatMap(state -> WebRoles.claimed(state).stream()).toList();
    }

    /** The newest one. */
    Plan plan() {
        return plan;
    }

    /** Where an instance runs or is about to, or still stops. */
    Optional<NodeId> nodeOf(InstanceKey key) {
        return Optional.ofNullable(plan.placement().get(key)).or(() -> statuses.entrySet().stream()
                .filter(there -> there.getValue().containsKey(key)).map(Map.Entry::getKey).findFirst());
    }

    /** As {@link #nodeOf}. For a done instance and a role at zero it is the node on which the instance ran last. */
    Optional<NodeId> nodeOfLog(InstanceKey key) {
        return nodeOf(key).or(() -> lastNodes.of(key).filter(node -> Optional.ofNullable(deployments.get(key.deployment()))
                .filter(state -> state.phase() == Phase.ACTIVE).flatMap(state -> state.current().role(key.role()))
                .filter(Fleet::isAtZero).isPresent()))
                .or(() -> doneCopy(key).map(done -> new NodeId(done.node())));
    }

    Optional<DoneCopy> doneCopy(InstanceKey key) {
        return deployment(key.deployment()).desiredCopies().stream().filter(copy -> copy.spec().key().equals(key))
                .flatMap(copy -> copy.done().stream()).findFirst();
    }

    /** Those of roles that are at zero or have a scale rule, which shall start fast. Older deployments come first. */
    Set<String> keptPackages() {
        return deployments.values().stream().filter(state -> state.phase() == Phase.ACTIVE && !state.stopped())
                .filter(state -> state.current().roles().stream()
                        .anyMatch(role -> isAtZero(role) || role.options().sizing().scale().isSet()))
                .sorted(Comparator.comparingLong(DeploymentState::createdAtMillis))
                .map(state -> state.current().packageDigest()).distinct().limit(MAX_KEPT_PACKAGES).collect(Collectors.toSet());
    }

    private static boolean isAtZero(RoleSpec role) {
        return role.instances() == 0 && role.kind() != RoleKind.JOB;
    }

    boolean wants(InstanceKey key) {
        return deployment(key.deployment()).desiredCopies().stream().anyMatch(copy -> copy.spec().key().equals(key));
    }

    /** What the roles on a node see of the deployments they belong to, in the order of keys. */
    List<PeerInfo> peers(NodeId node) {
        Set<String> there = plan.assignments().getOrDefault(node, List.of()).stream()
                .map(spec -> spec.key().deployment()).collect(Collectors.toSet());
        return there.stream().flatMap(name -> deployment(name).desiredInstances().stream())
                .filter(spec -> plan.placement().containsKey(spec.key()))
                .sorted(Comparator.comparing(InstanceSpec::key))
                .map(spec -> new PeerInfo(spec.key(), plan.placement().get(spec.key()).value(),
                        sighting(spec).status().map(InstanceStatus::state).orElse(InstanceState.STARTING)))
                .toList();
    }

    /** The note for one copy that its node reports as done, and that the deployment has yet to store. */
    Optional<DeploymentRequest> doneNote(DeploymentState state) {
        if (state.allVersions().flatMap(version -> version.roles().stream()).noneMatch(RoleSpec::mayFinish)) {
            return Optional.empty();
        }
        return state.desiredCopies().stream().filter(copy -> copy.spec().mayFinish() && !copy.isDone())
                .map(copy -> sighting(copy.spec()))
                .flatMap(seen -> seen.status().filter(status -> status.state() == InstanceState.DONE).stream()
                        .map(status -> new DoneCopy(status.key().role(), status.key().index(), status.generation(),
                                seen.node().orElseThrow().value(), status.sinceMillis())))
                .findFirst().map(DeploymentRequest.NoteDone::new);
    }

    /** What is known of a copy on the node where it is placed. */
    CopyObservation sighting(InstanceSpec spec) {
        NodeId node = plan.placement().get(spec.key());
        if (node == null) {
            return CopyObservation.nowhere(plan.unplaced().getOrDefault(spec.key(), "waiting for a node"));
        }
        Optional<String> obstacle =
                startOrder.obstacle(spec.copy()).or(() -> Optional.ofNullable(plan.cramped().get(spec.copy())));
        if (obstacle.isPresent()) {
            return CopyObservation.nowhere(obstacle.get());
        }
        Optional<InstanceStatus> status = statuses.getOrDefault(node, Map.of()).getOrDefault(spec.key(), List.of()).stream()
                .filter(reported -> reported.generation() == spec.generation()).findFirst();
        return new CopyObservation(Optional.of(node), nodes.containsKey(node) && nodes.get(node).presence() != Presence.UNREACHABLE, status, "");
    }

    List<DeploymentInfo> deploymentInfos() {
        Map<String, List<InstanceInfo>> instances = instanceInfos(Optional.empty()).stream()
                .collect(Collectors.groupingBy(info -> info.key().deployment()));
        return deployments.values().stream().filter(state -> state.phase() != Phase.ABSENT)
                .map(state -> DeploymentInfos.of(state, instances.getOrDefault(state.name(), List.of()))).toList();
    }

    List<InstanceInfo> instanceInfos(Optional<String> deployment) {
        List<DesiredCopy> copies = deployments.values().stream().flatMap(state -> state.desiredCopies().stream()).toList();
        return InstanceInfos.of(copies, this::sighting, reports.values()).stream()
                .filter(info -> deployment.isEmpty() || deployment.get().equals(info.key().deployment()))
                .map(info -> plan.stuck().containsKey(info.key()) && info.node().isPresent()
                        ? InstanceInfos.stuck(info, plan.stuck().get(info.key())) : info).toList();
    }
}
