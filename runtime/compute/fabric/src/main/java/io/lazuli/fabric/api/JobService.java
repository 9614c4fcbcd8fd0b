package io.lazuli.fabric.api;

import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.SecretRef;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;

/** Starts, shows and stops runs. Every call can be repeated, and fails only with a {@link FabricException}. */
public interface JobService {

    /** Completes when the run is stored. With the request id of a run that is still kept, it gives that run. */
    CompletionStage<RunInfo> start(String deployment, String role, String requestId, List<String> arguments);

    /** The same with further secrets, which {@link UpdateService#secretsOfRun} has checked, and the volumes of that instance. */
    CompletionStage<RunInfo> start(String deployment, String role, String requestId, List<String> arguments,
            Map<String, SecretRef> secrets, int instance);

    /** The same for a command that starts when a shell attaches to it. The caller checks the format level {@code BUILDS}. */
    CompletionStage<RunInfo> startInteractive(String deployment, String role, String requestId, List<String> command,
            Map<String, SecretRef> secrets, int instance);

    CompletionStage<RunLocation> locate(String deployment, String role, int number);

    /** Stops the run, or the retry that has taken its place. Completes with that run when the wish is stored. */
    CompletionStage<RunInfo> stop(String deployment, String role, int number);

    /** The jobs of the current version, then the added ones, and the runs that are kept, oldest first. */
    CompletionStage<JobList> list(String deployment);

    /** The run and a page of its log. The log is complete when the run has ended and the page is empty. */
    CompletionStage<RunPage> read(String deployment, String role, int number, long offset);

    /** Who has asked for a run. The names are stored. */
    enum Trigger { MANUAL, SCHEDULE, UPDATE, INTERACTIVE }

    /**
     * Why there is a run. Its retries have the same cause.
     *
     * @param requestId empty unless it is manual or interactive
     * @param version of the deployment, whose code it runs
     * @param dueMillis when it was asked for, or the earliest scheduled time that it stands for
     * @param missed how many scheduled times had passed without a run; this run catches up on all of them
     */
    record RunCause(Trigger trigger, String requestId, List<String> arguments, int version, long dueMillis, int missed) {}

    /**
     * One run. Times are 0 until they have come.
     *
     * @param number counts the runs of the deployment, from 1
     * @param attempt 1 unless it is a retry
     * @param retriedAs the number of its retry; 0 if it has none
     */
    record RunInfo(
            String role, int number, RunCause cause, int attempt, RunResult result, Optional<String> node, long startedAtMillis,
            long endedAtMillis, int retriedAs) {}

    /**
     * See {@link #locate}.
     *
     * @param generation of the run's spec
     * @param node empty unless the run has one that is reachable
     */
    record RunLocation(RunInfo run, long generation, Optional<Address> node) {}

    /**
     * One role of kind job, or an added job.
     *
     * @param nextMillis the first scheduled time without a run; 0 without a schedule
     * @param overdue whether that time has passed, and the job waits for other runs
     * @param suspension why an added job cannot run with the current version
     */
    record JobInfo(String role, JobOptions options, boolean beforeUpdate, long nextMillis, boolean overdue,
            Optional<AddedJob> added, Optional<String> suspension) {

        public JobInfo {
            // A node of an earlier version sends none.
            added = Objects.requireNonNullElse(added, Optional.empty());
            suspension = Objects.requireNonNullElse(suspension, Optional.empty());
        }

        public JobInfo(String role, JobOptions options, boolean beforeUpdate, long nextMillis, boolean overdue) {
            this(role, options, beforeUpdate, nextMillis, overdue, Optional.empty(), Optional.empty());
        }
    }

    /**
     * See {@link #list}.
     *
     * @param databases of the runs that have not ended
     */
    record JobList(List<JobInfo> jobs, List<RunInfo> runs, List<DatabaseRef> databases) {

        public JobList {
            // A node of an earlier version sends none.
            databases = databases == null ? List.of() : List.copyOf(databases);
        }

        public JobList(List<JobInfo> jobs, List<RunInfo> runs) {
            this(jobs, runs, List.of());
        }
    }

    /**
     * See {@link #read}.
     *
     * @param skipped whether the log between the offset that was asked for and the text is not available
     */
    record RunPage(RunInfo run, String text, long nextOffset, boolean skipped) {}
}
