package io.lazuli.host.instance;

import io.lazuli.host.HostSettings.RestartSettings;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.List;

/**
 * Decides over the life of one instance on this node; {@link RoleInstance} does what it says. Pure: the time is passed in,
 * nothing is waited for. Nothing of it survives the node's process: after that the controller assigns anew.
 *
 * <pre>
 *              ready                      stop                      ended, or stop timeout
 *  STARTING ─────────▶ READY      any ─────────▶ STOPPING ─────────────────────────────────▶ STOPPED
 *     │ ▲                │           └── no code running ──────────────────────────────────▶ STOPPED
 *     │ └ back-off over ─┼─ CYCLING
 *     └──── ended ───────┴───▶ CYCLING, or FAILED if it was the n-th quick end in a row
 *
 *  FAILED: the next run starts after the longest back-off, and FAILED is shown until one is READY.
 *  UNHEALTHY: it was READY and is failing; READY again when it is ready.
 *  Recycled code is stopped as any other, but is shown as CYCLING, and a next run follows.
 *  DONE: the program has exited with 0 and may finish. It is STOPPING for a moment before that, and no run follows.
 * </pre>
 *
 * <p>A run is <em>quick</em> if it ended before it had been READY for {@code reset-after}. The back-off doubles with each
 * quick end in a row, and begins anew after a run that was not quick. Returning from {@code run} counts as ending: a
 * worker is meant to work until it is told to stop.
 *
 * <p>Each run has a number that grows; what is heard of an older run is ignored.
 */
public final class InstanceLife {

    /** Longest error that is kept; the whole of it is in the instance's log. */
    static final int MAX_ERROR_CHARS = 300;
    /** After {@link #crashedAtWork()}, the back-off is at most that after so many quick ends. */
    private static final int MAX_BACKOFF_ENDS_AT_WORK = 3;
    /** A machine that shuts down signals programs and node at once. The node has this long to notice its own signal. */
    static final long DONE_AFTER_MILLIS = 2_000;

    /** What is to be done next. */
    public sealed interface Step {
        record StartCode(long run) implements Step {}

        record StopCode(long run) implements Step {}

        /** The code has not stopped in time: make an end of it. */
        record EndCode(long run) implements Step {}

        /** Call {@link InstanceLife#backoffOver} after this. */
        record WaitBackoff(long millis) implements Step {}

        /** The instance has stopped for good. */
        record Finish() implements Step {}
    }

    private final RestartSettings settings;
    private InstanceState state = InstanceState.STARTING;
    private long sinceMillis;
    private long run = 1;
    private boolean codeRuns = true;
    private boolean ready;
    private long readyAtMillis;
    private boolean recycling;
    private boolean crashedAtWork;
    /** Why the current run is not READY yet. It is no error once the run is. */
    private String startProblem = "";
    private int quickEnds;
    private int failures;
    private String lastError = "";
    /** Of the current run. It is shown in the place of the last error while it lasts. */
    private String blockage = "";

    public InstanceLife(RestartSettings settings, long nowMillis) {
        this.settings = settings;
        this.sinceMillis = nowMillis;
    }

    /** The first step; to be called once. */
    public List<Step> begin() {
        return List.of(new Step.StartCode(run));
    }

    public List<Step> ready(long run, long nowMillis) {
        if (isWanted(run)) {
            readyAtMillis = ready ? readyAtMillis : nowMillis;
            ready = true;
            startProblem = "";
            enter(InstanceState.READY, nowMillis);
        }
        return List.of();
    }

    /** The run does not serve, but may come to. A slow start does not hide why the run before it ended. */
    public void failing(long run, String why, long nowMillis) {
        if (isWanted(run) && ready) {
            failures = nowMillis - readyAtMillis < settings.resetAfterMillis() ? failures : 0;
            lastError = oneLine(why);
            enter(InstanceState.UNHEALTHY, nowMillis);
        } else if (isWanted(run) && lastError.isEmpty()) {
            startProblem = oneLine(why);
        }
    }

    /** An error to show, with which the run goes on. */
    public void note(long run, String error) {
        if (isWanted(run)) {
            lastError = oneLine(error);
        }
    }

    /** The run stays Ready, so that no update or drain waits for it. @param keys empty when all have gone on */
    public void blocked(long run, String keys) {
        if (isCurrent(run)) {
            blockage = keys.isEmpty() ? "" : oneLine(InstanceStatus.BLOCKED_KEYS + keys);
        }
    }

    /** The run is to be replaced. @param why stays the last error, however the code ends */
    public List<Step> recycle(long run, String why, long nowMillis) {
        if (!isWanted(run)) {
            return List.of();
        }
        recycling = true;
        startProblem = "";
        lastError = oneLine(why);
        if (state != InstanceState.FAILED) {
            enter(InstanceState.CYCLING, nowMillis);
        }
        return List.of(new Step.StopCode(run));
    }

    /**
     * Precedes {@link #ended} if one piece of work may have crashed the run. The hub of a workflow role needs several crashes to
     * find that step, and a message may crash an actor once for each attempt. All other work waits meanwhile. So the back-off
     * stays short if the run had become Ready.
     */
    public void crashedAtWork() {
        crashedAtWork = ready;
    }

    /** The code of a run has ended. @param error why, for people; ignored when it was asked to stop */
    public List<Step> ended(long run, String error, long nowMillis) {
        if (run != this.run || !codeRuns) {
            return List.of();
        }
        codeRuns = false;
        if (state == InstanceState.STOPPING) {
            return finish(nowMillis);
        }
        lastError = recycling ? lastError : oneLine(error);
        recycling = false;
        startProblem = "";
        boolean quick = !ready || nowMillis - readyAtMillis < settings.resetAfterMillis();
        quickEnds = quick ? quickEnds + 1 : 1;
        failures = quick ? failures + 1 : 1;
        boolean failed = quick && quickEnds >= settings.failedAfter();
        enter(failed ? InstanceState.FAILED : InstanceState.CYCLING, nowMillis);
        if (crashedAtWork) {
            return List.of(new Step.WaitBackoff(backoffMillis(Math.min(quickEnds, MAX_BACKOFF_ENDS_AT_WORK))));
        }
        return List.of(new Step.WaitBackoff(failed ? settings.maxBackoffMillis() : backoffMillis(quickEnds)));
    }

    /**
     * Whether an exit with 0 completes the work of this run. It does not if the run was asked to stop, or is UNHEALTHY.
     *
     * @param mustServe whether it has failed unless it was READY
     */
    boolean canFinish(long run, boolean mustServe) {
        return isWanted(run) && state != InstanceState.UNHEALTHY && (ready || !mustServe);
    }

    /** Takes the place of {@link #ended} for a run that has completed its work. */
    List<Step> completed(long nowMillis) {
        codeRuns = false;
        startProblem = "";
        lastError = "";
        failures = 0;
        enter(InstanceState.STOPPING, nowMillis);
        return List.of(new Step.WaitBackoff(DONE_AFTER_MILLIS));
    }

    /** The role may not finish any more, so a run follows one that has completed. */
    List<Step> mustRun(long nowMillis) {
        if (!hasCompleted()) {
            return List.of();
        }
        enter(InstanceState.CYCLING, nowMillis);
        return backoffOver(nowMillis);
    }

    boolean hasCompleted() {
        return !codeRuns && (state == InstanceState.STOPPING || state == InstanceState.DONE);
    }

    /** The node could not start the run. That is no failure of the code. */
    public List<Step> notStarted(long run, String error, long nowMillis) {
        int before = failures;
        List<Step> steps = ended(run, error, nowMillis);
        failures = before;
        return steps;
    }

    public List<Step> backoffOver(long nowMillis) {
        if (hasCompleted()) {
            enter(InstanceState.DONE, nowMillis);
            return List.of();
        }
        boolean waiting = !codeRuns && (state == InstanceState.CYCLING || state == InstanceState.FAILED);
        if (!waiting) {
            return List.of();
        }
        run++;
        codeRuns = true;
        ready = false;
        blockage = "";
        crashedAtWork = false;
        if (state == InstanceState.CYCLING) {
            enter(InstanceState.STARTING, nowMillis);
        }
        return List.of(new Step.StartCode(run));
    }

    public List<Step> stop(long nowMillis) {
        if ((state == InstanceState.STOPPING && codeRuns) || state == InstanceState.STOPPED) {
            return List.of();
        }
        if (!codeRuns) {
            return finish(nowMillis);
        }
        startProblem = "";
        enter(InstanceState.STOPPING, nowMillis);
        return recycling ? List.of() : List.of(new Step.StopCode(run));
    }

    public List<Step> stopTimeout(long nowMillis) {
        if (state != InstanceState.STOPPING) {
            boolean overdue = recycling && codeRuns;
            return overdue ? List.of(new Step.EndCode(run), ended(run, lastError, nowMillis).getFirst()) : List.of();
        }
        codeRuns = false;
        lastError = "did not stop in time and was ended";
        enter(InstanceState.STOPPED, nowMillis);
        return List.of(new Step.EndCode(run), new Step.Finish());
    }

    public InstanceState state() {
        return state;
    }

    /** When it entered its state, epoch milliseconds. */
    public long sinceMillis() {
        return sinceMillis;
    }

    /** Quick ends of the code in a row. */
    public int failures() {
        return failures;
    }

    public int restartCount() {
        return (int) Math.min(run - 1, Integer.MAX_VALUE);
    }

    /** One line, empty if there was none. */
    public String lastError() {
        if (codeRuns && !recycling && !blockage.isEmpty()) {
            return blockage;
        }
        return startProblem.isEmpty() ? lastError : startProblem;
    }

    /** Names the keys that block their threads. It is empty if none does. */
    String blockage() {
        return blockage;
    }

    /** The number of the newest run. */
    long run() {
        return run;
    }

    boolean isCurrent(long run) {
        return run == this.run && codeRuns;
    }

    /** Whether this run goes on and has not been asked to stop. */
    boolean isWanted(long run) {
        return isCurrent(run) && !recycling && state != InstanceState.STOPPING;
    }

    private List<Step> finish(long nowMillis) {
        enter(InstanceState.STOPPED, nowMillis);
        return List.of(new Step.Finish());
    }

    private long backoffMillis(int quickEndsInARow) {
        Backoff backoff = Backoff.exponential(settings.minBackoffMillis(), settings.maxBackoffMillis());
        return backoff.delayMillis(Math.max(1, quickEndsInARow));
    }

    private void enter(InstanceState next, long nowMillis) {
        if (state != next) {
            state = next;
            sinceMillis = nowMillis;
        }
    }

    private static String oneLine(String error) {
        String line = error.strip().replaceAll("\\s+", " ");
        return line.length() <= MAX_ERROR_CHARS ? line : line.substring(0, MAX_ERROR_CHARS - 1) + "…";
    }
}
