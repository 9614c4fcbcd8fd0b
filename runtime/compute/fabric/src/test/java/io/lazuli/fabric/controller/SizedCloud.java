package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.agent.NodeCapacity;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Sizing;
import io.lazuli.spec.web.CatalogId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deployments on simulated nodes of limited size, with the controller's real decisions. A copy takes two ticks to start and two
 * to stop. Each tick checks that no node runs more than it offers, and that no worker runs twice. A copy with the setting
 * {@code ENDS} is done instead of Ready, if it may finish.
 */
final class SizedCloud {

    static final int DELAY_TICKS = 20;
    static final int START_TIMEOUT_TICKS = 60;

    private static final long TICK_MILLIS = 1_000;
    private static final int MAX_TICKS = 1_000;

    /** A node. The flags say what becomes of the copies that start there. */
    static final class Machine {
        final Map<InstanceSpec, Integer> ages = new HashMap<>();
        final Set<InstanceSpec> stopping = new HashSet<>();
        final Map<InstanceSpec, Long> starts = new HashMap<>();
        String faultDomain;
        NodeCapacity capacity;
        Presence presence = Presence.AVAILABLE;
        String sandboxProblem = "";
        ImageSupport images = ImageSamples.ABLE;
        boolean crashes;
        boolean hangs;

        InstanceStatus status(InstanceSpec spec) {
            int age = ages.get(spec);
            InstanceState state = stopping.contains(spec) ? InstanceState.STOPPING
                    : crashes ? InstanceState.CYCLING : hangs || age < 2 ? InstanceState.STARTING
                    : spec.mayFinish() && spec.settings().containsKey("ENDS") ? InstanceState.DONE : InstanceState.READY;
            return new InstanceStatus(spec.key(), spec.generation(), state, 0, starts.get(spec),
                    crashes ? "no python" : "", 1, spec.kind().overlaps() ? 1 : 0, crashes ? age : 0);
        }

        void obey(List<InstanceSpec> assigned, long nowMillis) {
            ages.replaceAll((spec, age) -> age + 1);
            ages.keySet().removeIf(spec -> stopping.contains(spec) && ages.get(spec) >= 2);
            stopping.retainAll(ages.keySet());
            for (InstanceSpec spec : List.copyOf(ages.keySet())) {
                if (assigned.stream().noneMatch(one -> one.copy().equals(spec.copy())) && stopping.add(spec)) {
                    ages.put(spec, 0);
                }
            }
            for (InstanceSpec spec : assigned) {
                if (ages.keySet().stream().noneMatch(other -> other.key().equals(spec.key())
                        && (!spec.overlaps() || other.options().volumes().forbidsOverlap()
                                || other.generation() == spec.generation()))) {
                    ages.put(spec, 0);
                    starts.put(spec, nowMillis);
                }
            }
        }

        int uses(ToIntFunction<Resources> part) {
            return ages.keySet().stream().map(spec -> spec.options().sizing().resources()).mapToInt(part).sum();
        }
    }

    final Map<Integer, Machine> machines = new TreeMap<>();
    final Map<String, DeploymentState> deployments = new TreeMap<>();
    final Set<NodeId> drained = new HashSet<>();
    Fleet fleet;
    Runnable invariant = () -> {};

    private final boolean automatic;
    private final Map<String, UpdateEvaluator> evaluators = new HashMap<>();
    private Rebalancer rebalancer;
    private long nowMillis;

    SizedCloud(boolean automatic) {
        this.automatic = automatic;
        replaceController();
    }

    static RoleSpec role(String name, RoleKind kind, int instances) {
        return role(name, kind, instances, RoleOptions.NONE);
    }

    static RoleSpec role(String name, RoleKind kind, int instances, RoleOptions options) {
        return new RoleSpec(name, kind, "sample.Role", Isolation.SERVICE, 128, 5_000, Map.of(), instances, options);
    }

    static RoleOptions sized(int memoryMib, int cpuMillicores, boolean pinned) {
        return RoleOptions.NONE.with("sizing",
                new Sizing(RoleOptions.NONE.sizing().scale(), new Resources(memoryMib, cpuMillicores), pinned));
    }

    void replaceController() {
        fleet = new Fleet();
        evaluators.clear();
        rebalancer = new Rebalancer(
                new RebalanceSettings(automatic, DELAY_TICKS * TICK_MILLIS, START_TIMEOUT_TICKS * TICK_MILLIS));
    }

    Machine add(int node, int memoryMib) {
        Machine machine = new Machine();
        machine.faultDomain = "domain-" + node;
        machine.capacity = new NodeCapacity(memoryMib, 4_000);
        machines.put(node, machine);
        return machine;
    }

    void deploy(String name, RoleSpec... roles) {
        ask(name, new DeploymentRequest.Deploy("first", "v1", List.of(roles), Overrides.NONE));
        tick(4);
    }

    void update(String name, HistoryEntry.Cause cause, RoleSpec... roles) {
        DeploymentState state = deployments.get(name);
        ask(name, new DeploymentRequest.StartUpdate("request-" + state.revision(), state.revision(), cause,
                new VersionSpec("v" + state.revision() + 1, List.of(roles), Overrides.NONE), Overrides.NONE,
                UpdatePolicy.DEFAULT));
    }

    void ask(String name, DeploymentRequest request) {
        DeploymentState state = deployments.getOrDefault(name, DeploymentState.absent(name));
        state.decide(request, 200, nowMillis).event().ifPresent(event -> deployments.put(name, state.apply(event)));
    }

    void request() {
        tick(1);
        rebalancer.request(fleet);
        tick(1);
    }

    Rebalancing status() {
        return rebalancer.status(1);
    }

    /** Until no update and no rebalancing is under way or waits, and the nodes have followed. */
    void settle() {
        tick(1);
        for (int ticks = 0; status().state() != Rebalancing.State.IDLE || !fleet.deploymentsBeingUpdated().isEmpty(); ticks++) {
            assertTrue(ticks < MAX_TICKS, () -> "it does not end: " + status() + fleet.deploymentsBeingUpdated());
            tick(1);
        }
        tick(8);
    }

    void tick(int count) {
        for (int tick = 0; tick < count; tick++) {
            nowMillis += TICK_MILLIS;
            inform();
            fleet.replan();
            if (rebalancer.step(fleet, nowMillis, nowMillis)) {
                fleet.replan();
            }
            machines.forEach((node, machine) -> {
                if (machine.presence != Presence.UNREACHABLE) {
                    machine.obey(fleet.plan().assignments().get(Samples.node(node)), nowMillis);
                }
            });
            check();
            fleet.deployments().forEach(state -> fleet.doneNote(state).ifPresent(note -> ask(state.name(), note)));
            fleet.deploymentsBeingUpdated()
                    .forEach(state -> evaluators.computeIfAbsent(state.name(), any -> new UpdateEvaluator(300_000))
                    .judge(state, fleet::sighting, Optional.empty(), nowMillis)
                    .ifPresent(request -> ask(state.name(), request)));
        }
    }

    private void inform() {
        deployments.values().forEach(fleet::update);
        fleet.drained(Set.copyOf(drained));
        fleet.nodes(machines.entrySet().stream().map(node ->
                new ComputeNode(Samples.node(node.getKey()), node.getValue().faultDomain, node.getValue().presence, 0)).toList());
        machines.forEach((node, machine) -> fleet.report(new NodeReport(
                Samples.node(node), machine.faultDomain, 1, 64, machine.ages.keySet().stream().map(machine::status).toList(),
                drained.contains(Samples.node(node)), false, machine.sandboxProblem, machine.capacity, CatalogId.UNKNOWN, "",
                machine.images)));
    }

    private void check() {
        machines.forEach((node, machine) -> assertTrue(
                machine.uses(Resources::memoryMib) <= machine.capacity.memoryMib()
                        && machine.uses(Resources::cpuMillicores) <= machine.capacity.cpuMillicores(),
                () -> "node " + node + " runs more than it offers: " + machine.ages.keySet()));
        List<InstanceKey> workers = copies().filter(spec -> !spec.kind().overlaps()).map(InstanceSpec::key).toList();
        assertEquals(Set.copyOf(workers).size(), workers.size(), () -> "an id is not unique: " + workers);
        invariant.run();
    }

    Stream<InstanceSpec> copies() {
        return machines.values().stream().flatMap(machine -> machine.ages.keySet().stream());
    }

    Set<InstanceKey> ready() {
        return machines.values().stream().flatMap(machine -> machine.ages.keySet().stream().map(machine::status))
                .filter(status -> status.state() == InstanceState.READY).map(InstanceStatus::key).collect(Collectors.toSet());
    }

    /** Of copies, by node. */
    List<Integer> counts() {
        return new ArrayList<>(machines.values().stream().map(machine -> machine.ages.size()).toList());
    }

    List<String> whyPending() {
        return fleet.instanceInfos(Optional.empty()).stream().filter(InstanceInfo::lacksRoom).map(InstanceInfo::lastError)
                .toList();
    }
}
