package io.lazuli.fabric.job;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.JobService.Trigger;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.api.Work.Kind;
import io.lazuli.fabric.api.Work.Problem;
import io.lazuli.fabric.deployment.AddedJobRules;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.spec.agent.RunResult.State;
import io.lazuli.spec.role.RoleSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what has gone wrong with the jobs and updates of a deployment. Pure. */
final class WorkReview {

    /** A job that runs for longer than its interval is ordinary. One that has waited so long is not. */
    static final long LATE_MILLIS = Duration.ofHours(1).toMillis();
    /** Whoever gives up on the new version makes no further update, so the failure must pass by itself. */
    static final long UNDONE_SHOWN_MILLIS = Duration.ofDays(1).toMillis();
    private static final int MAX_ERROR_CHARS = 400;

    private WorkReview() {}

    /** Empty if nothing has gone wrong and no role has a queue. */
    static Optional<Work> of(DeploymentState deployment, JobCoordinatorState jobState, long nowMillis) {
        if (deployment.phase() != DeploymentState.Phase.ACTIVE) {
            return Optional.empty();
        }
        List<Problem> problems = new ArrayList<>();
        List<Work.Receiver> receivers = new ArrayList<>();
        if (!deployment.stopped()) {
            failedUpdate(deployment, nowMillis).ifPresent(problems::add);
            for (String job : deployment.scheduledJobs()) {
                failedRuns(job, jobState).ifPresent(problems::add);
                lateRun(job, jobState, nowMillis).ifPresent(problems::add);
            }
            deployment.addedJobs().forEach(job -> suspension(deployment, job, nowMillis).ifPresent(problems::add));
        }
        for (RoleSpec role : deployment.roles()) {
            String queue = role.options().queue().of(deployment.name(), role.name()).name();
            if (!queue.isEmpty()) {
                receivers.add(new Work.Receiver(role.name(), queue, !deployment.stopped() && role.instances() > 0));
            }
        }
        return problems.isEmpty() && receivers.isEmpty() ? Optional.empty()
                : Optional.of(new Work(deployment.name(), deployment.tenancy().account(), problems, receivers));
    }

    /** The warning of a rollback is soon forgotten. It counts from the time of the version that the job cannot run with. */
    private static Optional<Problem> suspension(DeploymentState deployment, AddedJob job, long nowMillis) {
        return AddedJobRules.suspension(deployment, job).filter(reason -> !job.options().schedule().isEmpty())
                .flatMap(reason -> deployment.versions().history().stream()
                        .filter(entry -> entry.version() == deployment.latest().number()).findAny()
                        .filter(entry -> entry.atMillis() <= nowMillis - LATE_MILLIS)
                        .map(entry -> new Problem(Kind.JOB_LATE, job.name(), 0, 1, entry.atMillis(),
                                "the added job is suspended, because " + reason)));
    }

    private static Optional<Problem> failedUpdate(DeploymentState deployment, long nowMillis) {
        List<HistoryEntry> history = deployment.versions().history();
        if (history.isEmpty()) {
            return Optional.empty();
        }
        HistoryEntry last = history.getLast();
        Kind kind;
        if (deployment.update().filter(Update::halted).isPresent()) {
            kind = Kind.UPDATE_HALTED;
        } else if (last.outcome() != HistoryEntry.Outcome.FAILED || last.version() == deployment.versions().number()) {
            // A version that has failed and is current all the same is as well as its instances are.
            return Optional.empty();
        } else if (deployment.versions().number() == 0) {
            kind = Kind.NEVER_STARTED;
        } else if (Math.abs(nowMillis - last.atMillis()) < UNDONE_SHOWN_MILLIS) {
            kind = Kind.UPDATE_UNDONE;
        } else {
            return Optional.empty();
        }
        return Optional.of(new Problem(kind, "", last.version(), 1, last.atMillis(), cut(last.error())));
    }

    /** A run by hand that succeeds shows that the job is mended, unless its arguments have made it do something else. */
    private static Optional<Problem> failedRuns(String role, JobCoordinatorState jobState) {
        List<JobRun> failed = jobState.runs().reversed().stream().filter(run -> run.countsFor(role))
                .takeWhile(run -> !(run.is(State.SUCCEEDED) && run.cause().arguments().isEmpty()))
                .filter(run -> run.cause().trigger() == Trigger.SCHEDULE && (run.is(State.FAILED) || run.is(State.LOST)))
                .filter(run -> run.attempt() > run.role().options().job().retries()).toList();
        return failed.stream().findFirst().map(last -> new Problem(
                Kind.JOB_FAILS, role, last.number(), failed.size(), failed.getLast().changedAtMillis(),
                cut(last.result().error())));
    }

    private static Optional<Problem> lateRun(String role, JobCoordinatorState jobState, long nowMillis) {
        Optional<JobRun> active = jobState.active().filter(run -> run.countsFor(role)).findFirst();
        Optional<JobRun> unplaced = active.filter(run -> run.is(State.PENDING));
        return unplaced.map(JobRun::changedAtMillis)
                .or(() -> Optional.ofNullable(jobState.cursors().get(role)).map(ScheduleCursor::nextMillis))
                .filter(dueMillis -> dueMillis <= nowMillis - LATE_MILLIS)
                .map(dueMillis -> new Problem(Kind.JOB_LATE, role, active.map(JobRun::number).orElse(0), 1, dueMillis,
                        unplaced.isPresent() ? "no node takes its run"
                                : active.map(run -> "its run " + run.number() + " has not ended")
                                        .orElse("it waits for other runs of the deployment")));
    }

    private static String cut(String error) {
        return error.codePointCount(0, error.length()) <= MAX_ERROR_CHARS
                ? error : error.substring(0, error.offsetByCodePoints(0, MAX_ERROR_CHARS - 1)) + "…";
    }
}
