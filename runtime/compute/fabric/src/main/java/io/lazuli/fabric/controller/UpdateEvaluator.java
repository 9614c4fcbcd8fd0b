package io.lazuli.fabric.controller;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.RoleKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Decides whether the step of one update is done, and whether its version is bad. Only what reachable nodes report of the
 * new code counts against it. Times are measured here, so clocks of nodes do not matter, and a new controller measures anew.
 */
final class UpdateEvaluator {

    /** This many consecutive early exits are a crash loop. */
    static final int MAX_FAILURES = 3;
    /** Code that has failed once has to stay Ready so long, at least: it may be in a slow loop. */
    static final long MIN_READY_AFTER_FAILURE_MILLIS = 15_000;
    /** After so long without a node, a copy does not hold up a version that has proved healthy elsewhere. */
    static final long MAX_UNPLACED_MILLIS = 30_000;
    /** How long a copy may wait for memory, CPU or a node that can run its image, beside the stop of the step before. */
    static final long MAX_WITHOUT_ROOM_MILLIS = 60_000;
    /** How long a copy may be Failed because of a volume, such as one that is lost or above its size. */
    static final long MAX_VOLUME_FAILURE_MILLIS = 5_000;
    /** How long a copy may wait for a node, its package or the end of its predecessor. */
    static final long MAX_UNSTARTED_MILLIS = 900_000;

    private enum Health { UNDECIDED, HELD, HEALTHY, UNPLACED, BAD }

    private record Verdict(Health health, String error) {
        static final Verdict UNDECIDED = new Verdict(Health.UNDECIDED, "");
        static final Verdict UNPLACED = new Verdict(Health.UNPLACED, "");
        static final Verdict HEALTHY = new Verdict(Health.HEALTHY, "");
        static final Verdict HELD = new Verdict(Health.HELD, "");

        boolean isDecided() {
            return health != Health.UNDECIDED && health != Health.HELD;
        }
    }

    /** How long a value has been the same. */
    private static final class Steady {
        private Object value;
        private long sinceMillis;

        long millis(Object now, long nowMillis) {
            if (!now.equals(value)) {
                value = now;
                sinceMillis = nowMillis;
            }
            return nowMillis - sinceMillis;
        }
    }

    /** The observed history of one copy. */
    private static final class Watch {
        private final Steady state = new Steady();
        /** Whether and where its code runs, and whether it is healthy. */
        private final Steady health = new Steady();
        private final Steady volumeFailure = new Steady();
        private final Steady held = new Steady();
        private boolean wasReady;
    }

    private final long defaultStartTimeoutMillis;
    private final Steady step = new Steady();
    private final Map<CopyId, Watch> watches = new HashMap<>();
    private final Set<String> provenRoles = new HashSet<>();
    private long revision;
    private List<DesiredCopy> watched = List.of();

    UpdateEvaluator(long defaultStartTimeoutMillis) {
        this.defaultStartTimeoutMillis = defaultStartTimeoutMillis;
    }

    /**
     * To be called several times a second. A failure that is tolerated ends no step early, so the other roles are judged to the
     * end.
     *
     * @param state with an update
     * @param tolerance empty if any failure undoes it
     * @param nowMillis of a monotonic clock
     * @return what to ask the deployment, if anything
     */
    Optional<DeploymentRequest> judge(DeploymentState state, Function<InstanceSpec, CopyObservation> observations,
            Optional<FailureTolerance> tolerance, long nowMillis) {
        Update update = state.update().orElseThrow();
        if (revision != state.revision()) {
            revision = state.revision();
            watched = state.desiredCopies().stream().filter(DesiredCopy::watched).toList();
            watches.keySet().retainAll(watched.stream().map(copy -> copy.spec().copy()).collect(Collectors.toSet()));
        }
        List<Verdict> verdicts =
                watched.stream().map(copy -> verdict(copy, observations.apply(copy.spec()), update, nowMillis)).toList();
        long stepMillis = step.millis(List.of(update.target().number(), update.stage(), update.step()), nowMillis);
        Optional<Verdict> bad = verdicts.stream().filter(verdict -> verdict.health() == Health.BAD).findFirst();
        if (bad.isPresent() && tolerance.isPresent() && update.stage() == UpdateStage.ROLLING) {
            return despiteFailure(state, verdicts, tolerance.get(), bad.get().error(), stepMillis);
        }
        // During a rollback nothing better is left, so a bad old copy does not hold the others up.
        if (bad.isPresent() && update.stage() != UpdateStage.REVERTING && !update.halted()) {
            return Optional.of(new DeploymentRequest.AbortUpdate(update.target().number(), bad.get().error()));
        }
        boolean done = switch (update.stage()) {
            case MIGRATING, PAUSED -> false;
            case ROLLING, REVERTING ->
                    watched.isEmpty() || (verdicts.stream().allMatch(Verdict::isDecided) && stepMillis >= minReadyMillis(update));
        };
        return done ? Optional.of(new DeploymentRequest.AdvanceUpdate(state.revision())) : Optional.empty();
    }

    /** The roles that never were Ready hold up no step any more, because the update has failed whatever they do. */
    private Optional<DeploymentRequest> despiteFailure(
            DeploymentState state, List<Verdict> verdicts, FailureTolerance tolerance, String error, long stepMillis) {
        Update update = state.update().orElseThrow();
        boolean decided = stepMillis >= minReadyMillis(update);
        for (int index = 0; index < watched.size(); index++) {
            InstanceSpec spec = watched.get(index).spec();
            Verdict verdict = verdicts.get(index);
            if (tolerance.tolerates(spec.key().role())) {
                continue;
            }
            // It would wait in vain for a role that it newly depends on.
            boolean blocked = verdict.health() == Health.HELD
                    && spec.options().image().dependsOn().stream().anyMatch(tolerance::tolerates);
            if (verdict.health() == Health.BAD || blocked) {
                return Optional.of(
                        new DeploymentRequest.AbortUpdate(update.target().number(), blocked ? error : verdict.error()));
            }
            decided &= verdict.isDecided();
        }
        return !decided ? Optional.empty() : Optional.of(
                update.isAtLastStep() ? tolerance.keep(state, error) : new DeploymentRequest.AdvanceUpdate(state.revision()));
    }

    private Verdict verdict(DesiredCopy copy, CopyObservation observation, Update update, long nowMillis) {
        if (copy.isBarred() || (!copy.endedNodes().isEmpty() && update.stage() != UpdateStage.REVERTING)) {
            return bad(copy, copy.endedNodes().getLast().deed(), "");
        }
        if (copy.isDone() && copy.spec().kind() == RoleKind.WEB && update.stage() != UpdateStage.REVERTING
                && watches.containsKey(copy.spec().copy())) {
            return bad(copy, "has exited with code 0 before it had proved healthy", "");
        }
        if (copy.isDone()) {
            provenRoles.add(roleOf(copy));
            return Verdict.HEALTHY;
        }
        Watch watch = watches.computeIfAbsent(copy.spec().copy(), id -> new Watch());
        boolean held = observation.whyUnplaced().startsWith(DeploymentApi.Instance.AWAITS_ROLE);
        long heldMillis = watch.held.millis(held, nowMillis);
        if (held) {
            return heldMillis < maxHeldMillis(update) ? Verdict.HELD
                    : bad(copy, "could not be started", observation.whyUnplaced());
        }
        Optional<InstanceStatus> run = observation.status().filter(status -> observation.reachable() && hasRun(status));
        long stateMillis = watch.state.millis(run.map(
                status -> List.of(observation.node(), status.state(), status.restartCount(), status.sinceMillis())), nowMillis);
        boolean healthy = run.filter(status -> isHealthy(status, stateMillis, update)).isPresent();
        long healthMillis = watch.health.millis(run.map(status -> List.of(observation.node(), healthy)), nowMillis);
        Optional<InstanceStatus> failed = observation.status().filter(status -> copy.spec().hasVolumes()
                && observation.reachable() && status.state() == InstanceState.FAILED && !hasRun(status));
        if (watch.volumeFailure.millis(failed.isPresent(), nowMillis) >= MAX_VOLUME_FAILURE_MILLIS && failed.isPresent()) {
            return bad(copy, "could not be started", failed.get().lastError());
        }
        if (healthy) {
            provenRoles.add(roleOf(copy));
        }
        if (run.isPresent()) {
            watch.wasReady |= run.get().state() == InstanceState.READY;
            // The time in which it had to stay Ready was no time for starting.
            long provingMillis = watch.wasReady ? provingMillis(run.get(), update) : 0;
            return healthy ? Verdict.HEALTHY : ofUnproven(copy, run.get(), healthMillis - provingMillis, update.policy());
        }
        boolean undoneWithoutHolder =
                update.stage() == UpdateStage.REVERTING && copy.spec().hasVolumes() && !observation.reachable();
        if ((observation.node().isEmpty() || undoneWithoutHolder) && healthMillis >= MAX_UNPLACED_MILLIS
                && (update.stage() == UpdateStage.REVERTING || provenRoles.contains(roleOf(copy)))) {
            return Verdict.UNPLACED;
        }
        if (observation.whyUnplaced().startsWith(Regrouping.CONFLICT) && healthMillis >= MAX_VOLUME_FAILURE_MILLIS) {
            return bad(copy, "could not be started", observation.whyUnplaced());
        }
        boolean unsuited = copy.spec().options().hasImage() && NodeNeeds.isUnmet(observation.whyUnplaced());
        if ((unsuited || observation.whyUnplaced().startsWith(InstanceInfo.NO_ROOM))
                && healthMillis >= MAX_WITHOUT_ROOM_MILLIS + copy.spec().stopTimeoutMillis()) {
            return bad(copy, "could not be started", observation.whyUnplaced());
        }
        return healthMillis < MAX_UNSTARTED_MILLIS ? Verdict.UNDECIDED
                : bad(copy, "could not be started within " + MAX_UNSTARTED_MILLIS / 1_000 + " s",
                        observation.status().map(InstanceStatus::lastError).orElse(observation.whyUnplaced()));
    }

    /** The roles before it may each take their time. One that this update does not watch may never come up. */
    private static long maxHeldMillis(Update update) {
        return MAX_UNSTARTED_MILLIS + update.policy().healthTimeoutMillis()
                + update.target().roles().stream().mapToLong(role -> role.options().startTimeoutMillis()).sum();
    }

    private static String roleOf(DesiredCopy copy) {
        return copy.spec().key().role() + "/" + copy.spec().roleGeneration();
    }

    private static boolean hasRun(InstanceStatus status) {
        return status.state() != InstanceState.STOPPING && (status.pid() != 0 || status.failures() > 0);
    }

    private static boolean isHealthy(InstanceStatus status, long stateMillis, Update update) {
        return status.state() == InstanceState.READY && stateMillis >= provingMillis(status, update);
    }

    private static long provingMillis(InstanceStatus status, Update update) {
        boolean suspect = status.failures() > 0 && update.stage() != UpdateStage.REVERTING;
        return Math.max(minReadyMillis(update), suspect ? MIN_READY_AFTER_FAILURE_MILLIS : 0);
    }

    /** The old version has nothing to prove. */
    private static long minReadyMillis(Update update) {
        long wanted = update.policy().minReadyMillis();
        return update.stage() == UpdateStage.REVERTING ? Math.min(wanted, UpdatePolicy.DEFAULT.minReadyMillis()) : wanted;
    }

    private Verdict ofUnproven(DesiredCopy copy, InstanceStatus status, long unprovenMillis, UpdatePolicy policy) {
        if (status.state() == InstanceState.READY) {
            return Verdict.UNDECIDED;
        }
        if (status.failures() >= MAX_FAILURES) {
            return bad(copy, "failed " + status.failures() + " times in a row", status.lastError());
        }
        long timeoutMillis = LongStream.of(policy.healthTimeoutMillis(), copy.spec().options().startTimeoutMillis())
                .filter(millis -> millis > 0).findFirst().orElse(defaultStartTimeoutMillis);
        return unprovenMillis < timeoutMillis ? Verdict.UNDECIDED
                : bad(copy, "was not healthy within " + timeoutMillis / 1_000 + " s", status.lastError());
    }

    private static Verdict bad(DesiredCopy copy, String what, String lastError) {
        InstanceKey key = copy.spec().key();
        return new Verdict(Health.BAD,
                key.role() + "/" + key.index() + " " + what + (lastError.isEmpty() ? "" : ": " + lastError));
    }
}
