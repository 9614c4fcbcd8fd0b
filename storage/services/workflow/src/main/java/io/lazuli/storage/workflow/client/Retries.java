package io.lazuli.storage.workflow.client;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Holds a call through a change of leader or the start of a node, because the SDKs repeat nothing. */
final class Retries {

    /** No attempt begins later. With the time of one attempt it is less than a hub remembers the answers of calls. */
    static final Duration PATIENCE = Duration.ofSeconds(15);

    /** A new cloud reaches its format level a moment after it is ready. */
    private static final Duration LEVEL_PATIENCE = Duration.ofSeconds(3);
    private static final Backoff BACKOFF = Backoff.exponential(20, 500);

    /** A reason that ends by itself, unlike an overload. Nothing was done. */
    static final class Passing extends RuntimeException {

        Passing(String message) {
            super(message, null, false, false);
        }
    }

    private final FormatLevel level;
    private final Clock clock;
    private final Executor executor;

    Retries(FormatLevel level, Clock clock, Executor executor) {
        this.level = level;
        this.clock = clock;
        this.executor = executor;
    }

    /** @param attempt may be repeated, also after it has timed out */
    <T> CompletionStage<T> patiently(Supplier<CompletionStage<T>> attempt) {
        return attempt(attempt, clock.nanos(), 1, false);
    }

    /**
     * Completes when the cloud has that level, and fails if it does not reach it in a moment.
     *
     * @param what such as {@code rewinds}
     */
    CompletionStage<Void> reached(int needed, String what) {
        return reached(needed, what, clock.nanos(), 1);
    }

    private CompletionStage<Void> reached(int needed, String what, long startNanos, int number) {
        if (level.hasReached(needed)) {
            return CompletableFuture.completedStage(null);
        }
        return clock.nanos() - startNanos < LEVEL_PATIENCE.toNanos()
                ? later(number, () -> reached(needed, what, startNanos, number + 1))
                : CompletableFuture.failedStage(new WorkflowException(
                        Reason.NODES_TOO_OLD, what + " need format level " + needed + "; upgrade all nodes first"));
    }

    /** Runs something after a pause that grows with the failures. */
    <T> CompletionStage<T> later(int failures, Supplier<CompletionStage<T>> next) {
        return CompletableFuture.supplyAsync(
                next, CompletableFuture.delayedExecutor(BACKOFF.delayMillis(failures), TimeUnit.MILLISECONDS, executor))
                .thenCompose(stage -> stage);
    }

    static <T> CompletionStage<T> translated(CompletionStage<T> stage) {
        return stage.exceptionallyCompose(failure -> CompletableFuture.failedStage(translated(Failures.cause(failure), false)));
    }

    /** Catches what the supplier throws. */
    static <T> CompletionStage<T> guarded(Supplier<CompletionStage<T>> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private <T> CompletionStage<T> attempt(Supplier<CompletionStage<T>> attempt, long startNanos, int number, boolean maybeDone) {
        if (!level.hasReached(FormatLevel.WORKFLOWS)) {
            return reached(FormatLevel.WORKFLOWS, "workflows", startNanos, number)
                    .thenCompose(reached -> attempt(attempt, startNanos, number, false));
        }
        return guarded(attempt).exceptionallyCompose(failure -> {
            Throwable cause = Failures.cause(failure);
            boolean unknown = maybeDone || cause instanceof TimeoutException;
            return passes(cause) && clock.nanos() - startNanos < PATIENCE.toNanos()
                    ? later(number, () -> attempt(attempt, startNanos, number + 1, unknown))
                    : CompletableFuture.failedStage(translated(cause, unknown));
        });
    }

    private static boolean passes(Throwable cause) {
        return cause instanceof Passing || cause instanceof TimeoutException || cause instanceof StorageException
                || cause instanceof StoreUnavailableException unavailable && !unavailable.isDamaged();
    }

    private static Throwable translated(Throwable cause, boolean maybeDone) {
        boolean busy = passes(cause) || cause instanceof WorkflowException known && known.reason() == Reason.BUSY;
        if (busy && (maybeDone || cause instanceof TimeoutException)) {
            return new WorkflowException(Reason.TIMED_OUT, "the hub has not answered, so it is not known what was done");
        }
        return !passes(cause) ? cause : new WorkflowException(Reason.BUSY,
                cause instanceof Passing ? cause.getMessage() : "the hub cannot be reached now; try again in a moment");
    }
}
