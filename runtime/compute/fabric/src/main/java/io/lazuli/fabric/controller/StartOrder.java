package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.Readiness;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Holds back the first start of a copy until the roles that it depends on are up. The copy has its node and its room
 * meanwhile. A copy that has started once is never held again, so healing and drains do not wait. Part of the {@link Fleet}.
 */
final class StartOrder {

    /** Of the desired copies of deployments with dependencies, those that were assigned or reported. */
    private Set<CopyId> started = Set.of();
    private final Map<CopyId, String> held = new HashMap<>();
    private final Map<String, Readiness> readiness = new HashMap<>();

    /**
     * Returns the assignments of the fleet's plan without the held copies. Their predecessors go on in their place.
     *
     * @param specs of the copies that this controller has assigned
     */
    SortedMap<NodeId, List<InstanceSpec>> apply(Fleet fleet, Function<CopyId, Optional<InstanceSpec>> specs) {
        held.clear();
        readiness.clear();
        Set<CopyId> before = started;
        started = new HashSet<>();
        SortedMap<NodeId, List<InstanceSpec>> assignments = new TreeMap<>(fleet.plan().assignments());
        for (DeploymentState state : fleet.deployments().stream().filter(DeploymentState::hasDependencies).toList()) {
            readiness.put(state.name(), readinessOf(state, fleet));
            boolean reverting = state.update().filter(update -> update.stage() == UpdateStage.REVERTING).isPresent();
            for (DesiredCopy copy : state.desiredCopies()) {
                InstanceSpec spec = copy.spec();
                NodeId node = fleet.plan().placement().get(spec.key());
                boolean awaitsJobs = spec.volumeVersion().awaitsJobs();
                if (reverting || before.contains(spec.copy()) || (awaitsJobs && !spec.inGroup())
                        || assignments.keySet().stream().flatMap(any -> fleet.statusOn(any, spec.copy()).stream())
                                .anyMatch(status -> !spec.inGroup() || hasRun(status))) {
                    started.add(spec.copy());
                } else if (!awaitsJobs && node != null && assignments.get(node).contains(spec)) {
                    assignments.put(node, decide(spec, assignments.get(node), fleet.copiesOn(node, spec.key())
                            .filter(status -> status.state() != InstanceState.STOPPING && status.state() != InstanceState.STOPPED)
                            .map(status -> specs.apply(status.copy())).toList()));
                }
            }
        }
        return assignments;
    }

    private static boolean hasRun(InstanceStatus status) {
        return status.pid() != 0 || status.failures() > 0;
    }

    /**
     * A predecessor whose spec is not known cannot be kept, so its successor starts at once. No predecessor in a group is kept,
     * because all other members would wait for its end. A member waits on its node, which prepares its volumes meanwhile.
     */
    private List<InstanceSpec> decide(InstanceSpec spec, List<InstanceSpec> assigned, List<Optional<InstanceSpec>> predecessors) {
        Optional<String> obstacle = readiness.get(spec.key().deployment()).obstacle(spec.options().image());
        if (obstacle.isEmpty() || (!spec.inGroup() && predecessors.stream().anyMatch(Optional::isEmpty))) {
            started.add(spec.copy());
            return assigned;
        }
        held.put(spec.copy(), obstacle.get());
        Stream<InstanceSpec> meanwhile = spec.inGroup() ? Stream.of(spec.withVolumeVersion(spec.volumeVersion().held()))
                : predecessors.stream().map(Optional::get).filter(old -> !old.inGroup());
        return Stream.concat(assigned.stream().filter(other -> !other.equals(spec)), meanwhile)
                .distinct().sorted(Comparator.comparing(InstanceSpec::key)).toList();
    }

    /** What the copy waits for in the newest plan. */
    Optional<String> obstacle(CopyId copy) {
        return Optional.ofNullable(held.get(copy));
    }

    /** By the names of the deployments that have dependencies. */
    Map<String, Readiness> readiness() {
        return Map.copyOf(readiness);
    }

    /** A copy that an update is replacing does not count, because it is about to stop. */
    private static Readiness readinessOf(DeploymentState state, Fleet fleet) {
        List<InstanceSpec> instances = state.desiredInstances();
        Set<String> notReady = new HashSet<>(instances.stream().map(spec -> spec.key().role()).toList());
        Set<String> notStarted = new HashSet<>(notReady);
        Set<String> awaitingSnapshot = new HashSet<>();
        for (InstanceSpec spec : instances) {
            CopyObservation seen = fleet.sighting(spec);
            seen.status().filter(status -> seen.reachable()).ifPresent(status -> {
                if (status.state() == InstanceState.READY) {
                    notReady.remove(spec.key().role());
                }
                if (hasRun(status)) {
                    notStarted.remove(spec.key().role());
                }
                if (status.pid() != 0 && state.update().isPresent() && fleet.homes().awaitsSnapshot(spec)) {
                    awaitingSnapshot.add(spec.key().role());
                }
            });
        }
        state.desiredCopies().stream().filter(copy -> copy.isDone() && copy.use() == DesiredCopy.Use.PRIMARY).forEach(copy -> {
            notReady.remove(copy.spec().key().role());
            notStarted.remove(copy.spec().key().role());
        });
        return new Readiness(state.revision(), notReady, notStarted, awaitingSnapshot);
    }
}
