package io.lazuli.host.instance;

import io.lazuli.host.Countdown;
import io.lazuli.host.HostSettings.HealthSettings;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import java.util.List;

/**
 * Judges one run of an instance by its start, its health checks and its heartbeats. Pure, and without a clock: a failed check
 * counts for the time that was planned for it. So a node that was paused or starved condemns nobody.
 */
final class RunHealth {

    /** The shortest wait between the checks of a starting instance. */
    static final long FIRST_POLL_MILLIS = 20;
    /** Later it is this part of all waits so far, up to the interval. So the checks delay a start by that part at most. */
    private static final int POLL_PARTS = 8;
    /** One failure proves nothing: the node may have been paused within that check. */
    private static final int MIN_FAILURES = 2;
    private static final long SECOND_MILLIS = 1_000;

    sealed interface Verdict {
        record Healthy() implements Verdict {}

        /** It is not Ready yet, or not any more. */
        record Failing(String why) implements Verdict {}

        record Recycle(String why) implements Verdict {}

        /** Make a check after this wait, and tell {@link RunHealth#checked}. */
        record Check(long afterMillis) implements Verdict {}
    }

    private final HealthSettings settings;
    private final RoleKind kind;
    private final RoleOptions options;
    private final long startTimeoutMillis;
    private final Countdown start;
    private String startProblem;
    private boolean started;
    private boolean hostSilent;
    private long waitMillis;
    private long polledMillis;
    private int failures;
    private long failingMillis;

    RunHealth(HealthSettings settings, RoleKind kind, RoleOptions options, int port) {
        this.settings = settings;
        this.kind = kind;
        this.options = options;
        this.startTimeoutMillis = options.startTimeoutMillis() > 0 ? options.startTimeoutMillis() : settings.startTimeoutMillis();
        this.start = new Countdown(startTimeoutMillis);
        if (options.hasImage()) {
            startProblem = kind != RoleKind.WEB ? "the program has not begun"
                    : "the program does not listen on its 'port' (" + options.image().webPort() + ")";
        } else if (options.command().isEmpty()) {
            startProblem = "its constructor or " + (kind == RoleKind.ACTOR ? "behavior" : "onStart") + " has not returned";
        } else {
            startProblem = "the program " + (kind == RoleKind.WEB ? "does not listen on $PORT (" + port + ")" : "has not begun");
        }
    }

    /** How often {@link #startTick} is to be called, until the run is healthy. */
    long startTickMillis() {
        return start.tickMillis();
    }

    /** How long one request of a check may take. */
    long checkTimeoutMillis() {
        return options.web().healthTimeoutMillis() > 0 ? options.web().healthTimeoutMillis() : settings.timeoutMillis();
    }

    List<Verdict> startTick() {
        if (started) {
            return List.of();
        }
        String problem = hostSilent ? "its role host gives no sign of life" : startProblem;
        return List.of(start.tick()
                ? new Verdict.Recycle("exceeded 'start-timeout' (" + text(startTimeoutMillis) + "): " + problem)
                : new Verdict.Failing(problem));
    }

    /** The code has started. A web instance listens. */
    List<Verdict> codeReady() {
        started = kind != RoleKind.WEB && !options.network().hasPorts() && !options.hasImage();
        startProblem = "it has not answered its health check";
        return List.of(started ? new Verdict.Healthy() : new Verdict.Check(0));
    }

    /** The kernel accepts connections also for a process that stands still, so its silence fails the default check. */
    void hostSilent(boolean silent) {
        hostSilent = silent;
    }

    List<Verdict> checked(HealthProbe.Result result) {
        String problem = hostSilent && options.healthPath().isEmpty() ? "its role host gives no sign of life" : result.problem();
        if (problem.isEmpty()) {
            started = true;
            failures = 0;
            failingMillis = 0;
            return List.of(new Verdict.Healthy(), nextCheck());
        }
        failures++;
        failingMillis += Math.min(waitMillis, retryMillis()) + (result.timedOut() ? checkTimeoutMillis() : 0);
        startProblem = problem;
        if (failures < MIN_FAILURES || failingMillis < settings.unhealthyAfterMillis()) {
            return List.of(nextCheck());
        }
        if (started && failures > MIN_FAILURES && failingMillis >= settings.recycleAfterMillis()) {
            return List.of(new Verdict.Recycle(
                    "failed its health check for " + text(settings.recycleAfterMillis()) + ": " + problem));
        }
        return List.of(new Verdict.Failing(started ? "health check: " + problem : problem), nextCheck());
    }

    /** A check has failed while the node paused the run. It does not count. */
    List<Verdict> checkPaused() {
        return List.of(nextCheck());
    }

    /** @param blockage names the keys of an entity role that have caused it; empty for other kinds */
    List<Verdict> hung(String blockage) {
        return List.of(new Verdict.Recycle("exceeded 'heartbeat' (" + text(options.heartbeatTimeoutMillis()) + "): "
                + (blockage.isEmpty() ? "it has not called heartbeat()" : blockage)));
    }

    static String text(long millis) {
        return millis % SECOND_MILLIS == 0 ? millis / SECOND_MILLIS + " s" : millis + " ms";
    }

    private Verdict nextCheck() {
        if (started) {
            waitMillis = failures == 0 ? intervalMillis() : retryMillis();
        } else {
            waitMillis = Math.min(Math.max(FIRST_POLL_MILLIS, polledMillis / POLL_PARTS), retryMillis());
            polledMillis += waitMillis;
        }
        return new Verdict.Check(waitMillis);
    }

    private long intervalMillis() {
        return options.web().healthIntervalMillis() > 0 ? options.web().healthIntervalMillis() : settings.intervalMillis();
    }

    /** A role's long interval holds only while checks pass. So it delays no start, and stretches none of the node's times. */
    private long retryMillis() {
        return Math.min(intervalMillis(), settings.intervalMillis());
    }
}
