package io.lazuli.fabric.job;

import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.fabric.api.JobService.Trigger;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.JobProtocol.RunReport;
import io.lazuli.spec.agent.JobProtocol.RunStatus;
import io.lazuli.spec.agent.LogTail;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.agent.RunResult.State;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One decision about the jobs of a deployment. Gathers events, and knows the state after them. No actors, no I/O. */
final class JobPlanner {

    /** Of a deployment, not counting a migration. */
    static final int MAX_ACTIVE_RUNS = 32;
    static final int KEPT_RUNS_PER_ROLE = 10;
    static final int MAX_KEPT_RUNS = 200;
    /** Up to {@link #MAX_KEPT_RUNS}, a result is kept at least so long, for whoever waits for it. */
    static final long MIN_KEEP_MILLIS = 300_000;
    /** How long a migration with volumes may wait for a node, beside its back-off and the stop of their instance. */
    static final long MAX_PENDING_MIGRATION_MILLIS = 120_000;
    /** How long an interactive run may wait for a node. Its edge node may have died, and then nobody else stops it. */
    static final long MAX_PENDING_INTERACTIVE_MILLIS = 120_000;
    /** How often the end of a growing log is stored. */
    static final long LOG_INTERVAL_MILLIS = 10_000;

    /** About so many runs are stored by one decision, which has to fit into one write of the journal. Others wait for a tick. */
    static final int MAX_SAVES = 8;

    private final JobView view;
    private final long nowMillis;
    private final List<JobEvent> events = new ArrayList<>();
    private JobCoordinatorState state;

    JobPlanner(JobCoordinatorState state, JobView view, long nowMillis) {
        this.state = state;
        this.view = view;
        this.nowMillis = nowMillis;
    }

    List<JobEvent> events() {
        return events;
    }

    JobCoordinatorState state() {
        return state;
    }

    /** Does what the deployment and the time ask for. Returns what the update is to be told, once its migrations are over. */
    Optional<DeploymentRequest> plan() {
        if (!view.isActive()) {
            state.active().filter(run -> hasRoom()).forEach(run -> stop(run, "the deployment was removed"));
            if (state.active().findAny().isEmpty() && !state.isEmpty()) {
                emit(new JobEvent.Cleared());
            }
            return Optional.empty();
        }
        state.active().filter(run -> run.isMigration() && !view.awaits(run))
                .forEach(run -> stop(run, "its update was cancelled"));
        state.active().filter(run -> view.deployment().stopped() && run.cause().trigger() == Trigger.SCHEDULE && hasRoom())
                .forEach(run -> stop(run, "the deployment was stopped"));
        state.active().filter(run -> !run.isMigration() && view.replacesGroupOf(run.role()) && hasRoom())
                .forEach(run -> stop(run, "an update replaces the roles that share its volumes"));
        state.active().filter(run -> run.isInteractive() && run.isStartableFor(MAX_PENDING_INTERACTIVE_MILLIS, nowMillis))
                .filter(run -> hasRoom()).forEach(run -> stopWaiting(run, MAX_PENDING_INTERACTIVE_MILLIS));
        // Before the schedules, so that a job which is always due does not keep its migration waiting.
        Optional<DeploymentRequest> verdict = view.deployment().migrating().flatMap(this::migrate);
        followSchedules();
        forgetOldRuns();
        return verdict;
    }

    private Optional<DeploymentRequest> migrate(Version next) {
        Predicate<JobRun> onOldData = run -> !run.isMigration() && view.updateNeedsVolumesOf(run.role());
        state.active().filter(run -> onOldData.test(run) && hasRoom()).forEach(run -> stop(run, "an update migrates its volume"));
        if (state.active().anyMatch(onOldData)) {
            return Optional.empty();
        }
        int lastPosition = view.deployment().update().orElseThrow().jobsAfterRound();
        for (RoleSpec job : RunVolumes.migrationsOf(next)) {
            if (job.options().beforeUpdate() > lastPosition) {
                break;
            }
            Optional<JobRun> last = state.newest(run -> view.awaits(run) && run.isOf(job.name())
                    && run.role().options().volumes().ownerIndex() == job.options().volumes().ownerIndex()).map(this::limitWait);
            if (last.isEmpty() && obstacle(job).isEmpty() && state.active().noneMatch(JobRun::isMigration)) {
                add(job, next.packageDigest(), new RunCause(Trigger.UPDATE, "", List.of(), next.number(), nowMillis, 0), 1);
            }
            if (last.isEmpty() || last.get().isActive()) {
                return Optional.empty();
            }
            JobRun run = last.get();
            if (!run.is(State.SUCCEEDED)) {
                String how = run.is(State.LOST) ? " was lost: " : " failed: ";
                return Optional.of(new DeploymentRequest.AbortUpdate(
                        next.number(), "job " + run.name(view.name()) + how + run.result().error()));
            }
        }
        return Optional.of(new DeploymentRequest.AdvanceUpdate(view.deployment().revision()));
    }

    /** The instances are down while a migration of their volumes waits. A move and a dependency do not count as its wait. */
    private JobRun limitWait(JobRun run) {
        if (run.volumeOwner(view.name()).isEmpty() || !run.is(State.PENDING)) {
            return run;
        }
        if (view.siteOf(run).equals(Optional.of(VolumeSite.MOVING)) || view.awaitedRole(run).isPresent()) {
            return run.isUnchangedFor(MAX_PENDING_MIGRATION_MILLIS / 2, nowMillis)
                    ? save(run.with(run.start(), run.result(), run.log(), nowMillis)) : run;
        }
        long limitMillis = MAX_PENDING_MIGRATION_MILLIS + view.deployment().roles().stream()
                .filter(role -> role.name().equals(run.role().options().volumes().ownerRole())
                        || (role.inGroup() && run.role().inGroup())).mapToLong(RoleSpec::stopTimeoutMillis).max().orElse(0);
        return run.isStartableFor(limitMillis, nowMillis) ? stopWaiting(run, limitMillis) : run;
    }

    private JobRun stopWaiting(JobRun run, long limitMillis) {
        String why = view.shownResult(run).error();
        return stop(run, "it could not be started within " + limitMillis / 1_000 + " s" + (why.isEmpty() ? "" : ": " + why));
    }

    /** A stopped deployment has no cursors, so its schedules begin anew when it is started. */
    private void followSchedules() {
        Map<String, ScheduleCursor> cursors = Stream
                .concat(view.jobs().stream(), AddedJobRoles.ofCurrentVersion(view.deployment()).stream())
                .filter(job -> !view.deployment().stopped() && !job.options().job().schedule().isEmpty())
                .collect(Collectors.toMap(RoleSpec::name, this::followSchedule));
        if (!cursors.equals(state.cursors())) {
            emit(new JobEvent.CursorsMoved(cursors));
        }
    }

    private ScheduleCursor followSchedule(RoleSpec job) {
        JobOptions options = job.options().job();
        ScheduleCursor cursor = state.cursors().get(job.name());
        if (cursor == null && view.deployment().hasJustBeenCreated()) {
            // The controller may hear of a new deployment only after its first time has come.
            cursor = ScheduleCursor.at(options, view.deployment().createdAtMillis());
        }
        if (cursor == null || !cursor.isValidFor(options, nowMillis)) {
            return ScheduleCursor.at(options, nowMillis);
        }
        // Runs that may overlap must not pile up while no node takes them.
        boolean queued = state.active().anyMatch(run -> run.countsFor(job.name()) && run.isStartable(nowMillis));
        boolean awaited = view.updateNeedsVolumesOf(job) || view.deployment().migrating().flatMap(next -> next.role(job.name()))
                .filter(next -> next.options().beforeUpdate() > 0).isPresent();
        if (queued || awaited || !hasRoom() || isFull() || obstacle(job).isPresent() || cursor.nextMillis() > nowMillis) {
            return cursor;
        }
        Version current = view.deployment().current();
        add(RunVolumes.ofInstance(job, 0), current.packageDigest(), new RunCause(
                Trigger.SCHEDULE, "", List.of(), current.number(), cursor.nextMillis(), cursor.missed(nowMillis)), 1);
        return ScheduleCursor.at(options, nowMillis);
    }

    /** If there are too many in all, the roles with the longest histories give theirs up. Interactive runs share one history. */
    private void forgetOldRuns() {
        List<JobRun> newestFirst = state.runs().stream().filter(run -> !run.isActive() && !view.awaits(run))
                .sorted(Comparator.comparingLong(JobRun::changedAtMillis)).toList().reversed();
        Map<String, Integer> counts = new HashMap<>();
        Map<Integer, Integer> ranks = new HashMap<>();
        newestFirst.forEach(run -> ranks.put(run.number(),
                counts.merge(run.isInteractive() ? "" : run.role().name(), 1, Integer::sum)));
        int kept = 0;
        for (JobRun run : newestFirst.stream().sorted(Comparator.comparing(any -> ranks.get(any.number()))).toList()) {
            boolean old = ranks.get(run.number()) > KEPT_RUNS_PER_ROLE && run.isUnchangedFor(MIN_KEEP_MILLIS, nowMillis);
            if (old || ++kept > MAX_KEPT_RUNS) {
                emit(new JobEvent.RunForgotten(run.number()));
            }
        }
    }

    /** The run beside which no other of this role may start. */
    Optional<JobRun> obstacle(RoleSpec role) {
        return state.active().filter(run -> run.countsFor(role.name()))
                .filter(run -> !role.options().job().overlap() || !run.role().options().job().overlap()).findFirst();
    }

    private boolean hasRoom() {
        return events.stream().filter(JobEvent.RunSaved.class::isInstance).count() < MAX_SAVES;
    }

    boolean isFull() {
        return state.active().count() >= MAX_ACTIVE_RUNS;
    }

    JobRun add(RoleSpec role, String packageDigest, RunCause cause, int attempt) {
        return save(new JobRun(
                state.lastNumber() + 1, role, packageDigest, cause, attempt, Optional.empty(), RunResult.PENDING, LogTail.EMPTY,
                nowMillis));
    }

    JobRun stop(JobRun run, String why) {
        if (!run.isActive() || run.is(State.STOPPING)) {
            return run;
        }
        State next = run.is(State.PENDING) ? State.STOPPED : State.STOPPING;
        return save(run.with(run.start(), RunResult.of(next, why), run.log(), nowMillis));
    }

    /** Gives the oldest run that waits to the runner that has sent this report. */
    void place(RunReport report) {
        if (report.accepting()) {
            JobRun.Start start = new JobRun.Start(state.revision(), report.node(), report.runnerId(), nowMillis);
            state.active().filter(run -> run.isStartable(nowMillis) && view.openNodes(run).contains(report.node())).findFirst()
                    .ifPresent(run -> save(run.with(Optional.of(start), RunResult.RUNNING, run.log(), nowMillis)));
        }
    }

    /** Reports may come late, twice and in any order. */
    void hear(RunReport report) {
        for (RunStatus status : report.runs()) {
            state.active().filter(run -> run.isOn(report.node()) && run.start().orElseThrow().id() == status.startId())
                    .filter(run -> hasRoom()).forEach(run -> hear(run, status));
        }
    }

    private void hear(JobRun run, RunStatus status) {
        RunResult result = status.result();
        boolean grown = status.log().endOffset() > run.log().endOffset();
        LogTail log = grown ? status.log() : run.log();
        boolean declined = result.state() == State.PENDING;
        if (run.is(State.STOPPING) && (declined || result.state() == State.STOPPED)) {
            end(run, RunResult.of(State.STOPPED, run.result().error()), log);
        } else if (declined) {
            save(run.with(Optional.empty(), result, log, nowMillis));
        } else if (result.hasEnded()) {
            end(run, result, log);
        } else if (grown && (run.log().text().isEmpty() || run.isUnchangedFor(LOG_INTERVAL_MILLIS, nowMillis))) {
            save(run.with(run.start(), run.result(), log, nowMillis));
        }
    }

    void lose(NodeId node) {
        state.active().filter(run -> run.isOn(node) && hasRoom())
                .forEach(run -> end(run, RunResult.of(State.LOST, node.value() + " has left the cloud"), run.log()));
    }

    private void end(JobRun run, RunResult result, LogTail log) {
        JobRun ended = save(run.with(run.start(), result, log, nowMillis));
        boolean unwanted = ended.is(State.FAILED) || ended.is(State.LOST);
        if (unwanted && !run.is(State.STOPPING) && run.attempt() <= run.role().options().job().retries()) {
            add(run.role(), run.packageDigest(), run.cause(), run.attempt() + 1);
        }
    }

    private JobRun save(JobRun run) {
        emit(new JobEvent.RunSaved(run));
        return run;
    }

    private void emit(JobEvent event) {
        if (state.epoch() < view.cloud().epoch() && !(event instanceof JobEvent.Claimed)) {
            emit(new JobEvent.Claimed(view.cloud().epoch()));
        }
        events.add(event);
        state = state.apply(event);
    }
}
