package io.lazuli.testkit;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One run of an instance. Unlike the cloud, the testkit does not start it again when it fails: the test does. */
public class TestInstance {

    /** Real time, for code that sleeps or blocks where a stop does not wake it. */
    private static final Duration INTERRUPT_AFTER = Duration.ofSeconds(5);

    final TestContext context;
    final TestClock clock;
    private volatile boolean ready;
    private volatile boolean ended;
    private volatile Throwable failure;
    private volatile boolean failureSeen;

    TestInstance(TestContext context) {
        this.context = context;
        this.clock = context.cloud.clock;
    }

    /** What the role was given. */
    public RoleContext context() {
        return context;
    }

    /** The messages of the role's logger so far, the last 10,000 at most. An exception follows its message after a colon. */
    public List<String> logs() {
        return context.logger().lines();
    }

    /** False after a stop, a crash, a failure or the end of a job. */
    public boolean isRunning() {
        return !ended;
    }

    /** What has ended the instance, if it has failed. A failed request or message does not end it. */
    public Optional<Throwable> failure() {
        Optional<Throwable> seen = Optional.ofNullable(failure);
        failureSeen = seen.isPresent();
        return seen;
    }

    /** Waits for the end of a job, without moving the time. After an exception the code is at least 1. */
    public int exitCode() {
        awaitEnd();
        return Math.max(context.exitCode(), failure().isPresent() ? 1 : 0);
    }

    /** Makes a planned stop and waits for its end. Code that goes on is interrupted after 5 s of real time. */
    public void stop() {
        context.stop();
        long startNanos = System.nanoTime();
        clock.await(context.instanceId() + " to stop", () -> ended || System.nanoTime() - startNanos > INTERRUPT_AFTER.toNanos());
        context.interrupt();
        awaitEnd();
    }

    /**
     * Ends the instance like the death of its process. Its code is interrupted, its queue calls fail, and {@code onStop} is not
     * called. The messages that a queue role was handling come again after 30 s, as their next attempt.
     */
    public void crash() {
        context.crash();
        awaitEnd();
    }

    void start(WorkerRole code) {
        context.start(() -> {
            guarded(() -> live(code));
            guarded(context::closeOwnActors);
            guarded(context::close);
            ended = true;
        });
        clock.await(context.instanceId() + " to start", () -> ready || ended || context.hasWaited());
    }

    void throwUnseenFailure() {
        if (failure != null && !failureSeen) {
            failureSeen = true;
            throw new AssertionError(context.instanceId() + " failed: " + failure, failure);
        }
    }

    private void live(WorkerRole code) throws Exception {
        code.onStart(context);
        clock.change(() -> ready = true);
        try {
            code.run(context);
            if (!context.stopping() && !context.isJob()) {
                fail(new IllegalStateException("the role ended, but it must run until it is stopped"));
            }
        } catch (Throwable e) {
            if (!context.stopping()) {
                fail(e);
            }
        }
        context.spareThisThread();
        if (!context.hasCrashed()) {
            code.onStop(context);
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private void guarded(Step step) {
        try {
            step.run();
        } catch (Throwable e) {
            fail(e);
        }
    }

    void fail(Throwable thrown) {
        if (failure == null && !context.hasCrashed()) {
            failure = thrown;
            context.logger().log(System.Logger.Level.ERROR, "failed", thrown);
        }
    }

    private void awaitEnd() {
        clock.await(context.instanceId() + " to end", () -> ended);
    }
}
