package io.lazuli.builder.work;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Ends a build early, for the first reason that is given. It is made on the build's thread. Any thread. */
final class Cancellation {

    static final String STOPPED = "it was stopped";

    private final Thread thread = Thread.currentThread();
    private final CompletableFuture<String> reason = new CompletableFuture<>();
    /** Guarded by this object. */
    private boolean interruptible;

    synchronized void cancel(String why) {
        if (reason.complete(why) && interruptible) {
            thread.interrupt();
        }
    }

    /** The caller cancels the result when the build has ended. */
    Future<?> cancelAfter(Duration timeout, String why) {
        CompletableFuture<String> timer = new CompletableFuture<>();
        var unused = timer.completeOnTimeout(why, timeout.toMillis(), TimeUnit.MILLISECONDS).thenAccept(this::cancel);
        return timer;
    }

    Optional<String> reason() {
        return Optional.ofNullable(reason.getNow(null));
    }

    /** The action must not block. */
    void onCancel(Runnable action) {
        var unused = reason.thenRun(action);
    }

    void check() {
        if (reason.isDone()) {
            throw new BuildFailure(reason.join());
        }
    }

    /** For the build's thread. It fails if the build is cancelled already. */
    synchronized void allowInterrupt() {
        check();
        interruptible = true;
    }

    /** For the build's thread, before steps that must not be cut short. */
    synchronized void forbidInterrupt() {
        interruptible = false;
        if (Thread.interrupted()) {
            cancel(STOPPED);
        }
    }
}
