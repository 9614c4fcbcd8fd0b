package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One deployment on simulated nodes, with the controller's real decisions. After every event the controller loses its memory,
 * and the deployment is rebuilt from its stored forms. Each tick checks that no worker runs twice. Only what it knows of Ready
 * roles lasts, until {@link #replaceController}.
 */
final class SimulatedFleet {

    static final String NAME = "shop";
    /** Packages whose code ends at once, never becomes Ready, or cannot be fetched. A role's setting {@code code} wins. */
    static final String CRASHING = "crashing";
    static final String HANGING = "hanging";
    static final String UNFETCHABLE = "unfetchable";

    private static final long TICK_MILLIS = 1_000;
    private static final int MAX_TICKS = 2_000;

    /** A copy on a node. */
    private static final class Run {
        private final InstanceSpec spec;
        private int ticks;
        private boolean stopping;

        Run(InstanceSpec spec) {
            this.spec = spec;
        }

        InstanceStatus status() {
            String code = spec.settings().getOrDefault("code", spec.packageDigest());
            boolean ends = code.equals(CRASHING) || code.equals(UNFETCHABLE);
            InstanceState running = ticks == 0 || code.equals(HANGING) ? InstanceState.STARTING : InstanceState.READY;
            InstanceState state = ends ? InstanceState.CYCLING : running;
            return new InstanceStatus(spec.key(), spec.generation(), stopping ? InstanceState.STOPPING : state, ends ? ticks : 0,
                    0, code, ends ? 0 : 1, spec.kind() == RoleKind.WEB ? 1 : 0, code.equals(CRASHING) ? ticks : 0);
        }
    }

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private final Map<Integer, List<Run>> nodes = new TreeMap<>();
    private final Set<Integer> silent = new HashSet<>();
    private DeploymentState state = DeploymentState.absent(NAME);
    private Fleet fleet;
    private UpdateEvaluator evaluator;
    private ReadyRoleTracker tracker;
    private long nowMillis;
    private int requests;
    private Runnable invariant = () -> {};

    SimulatedFleet(int nodeCount, RoleSpec... roles) {
        IntStream.rangeClosed(1, nodeCount).forEach(this::addNode);
        ask(new DeploymentRequest.Deploy("first", "v1", List.of(roles), Overrides.NONE));
        tracker = new ReadyRoleTracker(state, nowMillis);
        tick(3);
    }

    void replaceController() {
        fleet = null;
        tracker = new ReadyRoleTracker(state, nowMillis);
    }

    /** As the coordinator of jobs reports it. */
    void failMigration() {
        DeploymentRequest abort = new DeploymentRequest.AbortUpdate(lastEntry().version(), "the job has failed");
        ask(tracker.tolerance(state).map(tolerance -> tolerance.applyTo(abort, state)).orElse(abort));
    }

    DeploymentState state() {
        return state;
    }

    HistoryEntry lastEntry() {
        return state.versions().history().getLast();
    }

    void checkAtEachTick(Runnable check) {
        invariant = check;
    }

    /** @return the refusal's message, or an empty text */
    String ask(DeploymentRequest request) {
        DeploymentState.Decision decision = state.decide(request, 200, nowMillis);
        decision.event().ifPresent(event -> {
            DeploymentState next = state.apply(event);
            state = ((DeploymentSnapshot) stored(new DeploymentSnapshot(state.apply((DeploymentEvent) stored(event))))).state();
            assertEquals(next, state);
            fleet = null;
        });
        return decision.refusal().map(DeploymentReply.Refused::message).orElse("");
    }

    private Object stored(Object record) {
        return serializer.fromBinary(serializer.toBinary(record), serializer.manifest(record));
    }

    String start(Cause cause, String digest, UpdatePolicy policy, List<RoleSpec> roles) {
        return ask(new DeploymentRequest.StartUpdate("request-" + ++requests, state.revision(), cause,
                new VersionSpec(digest, roles, Overrides.NONE), state.versions().overrides(), policy));
    }

    String start(Cause cause, String digest) {
        return start(cause, digest, UpdatePolicy.DEFAULT, state.roles());
    }

    void swap() {
        state.versions().staged().ifPresent(
                staged -> ask(new DeploymentRequest.Swap("request-" + ++requests, staged.number(), UpdatePolicy.DEFAULT)));
    }

    void cancel() {
        ask(new DeploymentRequest.CancelUpdate("request-" + ++requests, lastEntry().version()));
    }

    List<InstanceSpec> readyCopies() {
        return runs().filter(run -> run.status().state() == InstanceState.READY).map(run -> run.spec).toList();
    }

    void addNode(int node) {
        nodes.putIfAbsent(node, new ArrayList<>());
    }

    void silence(int node) {
        silent.add(node);
    }

    void removeNode(int node) {
        nodes.remove(node);
        silent.remove(node);
        tick(1);
    }

    /** Until the update has ended or paused, and the nodes have followed. */
    void settle() {
        for (int ticks = 0; state.update().filter(update -> update.stage() != UpdateStage.PAUSED).isPresent(); ticks++) {
            assertTrue(ticks < MAX_TICKS, () -> "the update is stuck: " + state.update());
            tick(1);
        }
        tick(4);
    }

    void tick(int count) {
        for (int tick = 0; tick < count; tick++) {
            nowMillis += TICK_MILLIS;
            Reconciler.Plan plan = plan();
            nodes.forEach((node, runs) -> {
                if (!silent.contains(node)) {
                    obey(runs, plan.assignments().get(Samples.node(node)));
                }
            });
            List<InstanceKey> workers = runs().filter(run -> !run.spec.overlaps()).map(run -> run.spec.key()).toList();
            assertEquals(Set.copyOf(workers).size(), workers.size(), () -> "an id is not unique: " + workers);
            invariant.run();
            tracker.observe(state, fleet::sighting, nowMillis);
            state.update().flatMap(update -> evaluator.judge(state, fleet::sighting, tracker.tolerance(state), nowMillis))
                    .or(() -> tracker.note(state)).ifPresent(this::ask);
        }
    }

    private Reconciler.Plan plan() {
        if (fleet == null) {
            fleet = new Fleet();
            evaluator = new UpdateEvaluator(300_000);
        }
        fleet.update(state);
        fleet.nodes(nodes.keySet().stream().map(node -> new ComputeNode(Samples.node(node), "domain-" + node,
                silent.contains(node) ? ComputeNode.Presence.UNREACHABLE : ComputeNode.Presence.AVAILABLE, 0)).toList());
        nodes.forEach((node, runs) ->
                fleet.report(Samples.report(node, 1, runs.stream().map(Run::status).toArray(InstanceStatus[]::new))));
        return fleet.replan();
    }

    private static void obey(List<Run> runs, List<InstanceSpec> assigned) {
        runs.removeIf(run -> run.stopping && run.ticks > 0);
        for (Run run : runs) {
            boolean stops = !run.stopping && assigned.stream().noneMatch(spec -> spec.copy().equals(run.spec.copy()));
            run.ticks = stops ? 0 : run.ticks + 1;
            run.stopping |= stops;
        }
        for (InstanceSpec spec : assigned) {
            if (runs.stream().noneMatch(run -> run.spec.key().equals(spec.key())
                    && (!spec.overlaps() || run.spec.roleGeneration() == spec.roleGeneration()))) {
                runs.add(new Run(spec));
            }
        }
    }

    private Stream<Run> runs() {
        return nodes.values().stream().flatMap(List::stream);
    }

    Set<CopyId> copies() {
        return runs().map(run -> run.spec.copy()).collect(Collectors.toSet());
    }

    /** The package of each Ready instance of a role, by index; of a web role only what gateways would route to. */
    List<String> serving(String role, boolean staged) {
        List<Long> routed = WebRoles.served(state).stream().filter(web -> web.role().equals(role) && web.staged() == staged)
                .flatMap(web -> web.roleGenerations().stream()).toList();
        Map<InstanceKey, String> packages = new TreeMap<>();
        runs().filter(run -> run.status().state() == InstanceState.READY).map(run -> run.spec)
                .filter(spec -> spec.key().role().equals(role))
                .filter(spec -> spec.kind() != RoleKind.WEB || routed.contains(spec.roleGeneration()))
                .forEach(spec -> packages.putIfAbsent(spec.key(), spec.packageDigest()));
        return List.copyOf(packages.values());
    }
}
