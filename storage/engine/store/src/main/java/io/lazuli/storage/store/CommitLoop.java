package io.lazuli.storage.store;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An atomic read-modify-write of a partition that any node may change. Each attempt claims the partition, lets the caller read
 * and decide, and commits. If another claim has fenced the commit, the next attempt follows after a random pause.
 *
 * <p>No other failure is retried. The store reports a {@link FencedException} only if no copy of the batch can have been applied,
 * so a change is applied at most once. An instance holds only limits, and any threads may share it.
 */
public final class CommitLoop {

    private static final Logger LOG = LoggerFactory.getLogger(CommitLoop.class);

    /** The operations to commit, which may be none, and the result to return once they are durable. */
    public record Mutation<T>(List<RowOp> ops, T result) {

        public static Mutation<Void> of(List<RowOp> ops) {
            return new Mutation<>(ops, null);
        }
    }

    private final int maxAttempts;
    private final IntFunction<CompletionStage<Void>> pause;
    private final Function<FencedException, RuntimeException> exhausted;

    /** @param exhausted makes the caller's error when the last attempt is fenced too */
    public CommitLoop(int maxAttempts, Backoff backoff, Function<FencedException, RuntimeException> exhausted) {
        this(maxAttempts, failures -> after(backoff.jitteredMillis(failures, ThreadLocalRandom.current())), exhausted);
    }

    /** @param pause gets the number of fenced attempts, and completes when the next one is due */
    CommitLoop(int maxAttempts, IntFunction<CompletionStage<Void>> pause, Function<FencedException, RuntimeException> exhausted) {
        this.maxAttempts = maxAttempts;
        this.pause = pause;
        this.exhausted = exhausted;
    }

    /**
     * Changes the partition without blocking. Both {@code decide} and the dependents of the result may run on a store thread.
     *
     * @param decide is called once for each attempt, and must read as of {@link Claim#at} or later
     */
    public <T> CompletionStage<T> update(
            RowStore store, PartitionId partition, Function<Claim, CompletionStage<Mutation<T>>> decide) {
        return new Update<>(store, partition, decide, false).attempt(store.claim(partition), 1);
    }

    /** As {@link #update}, but every step runs on the calling thread, so {@code decide} may block. */
    public <T> T updateBlocking(RowStore store, PartitionId partition, Function<Claim, Mutation<T>> decide) {
        return runBlocking(store, partition, store.claim(partition), decide);
    }

    /**
     * Commits operations that depend on no read, and returns the claim under which they were applied. It blocks.
     *
     * @param held the result of the previous call, which saves the first claim; it must be empty after a failure
     */
    public Claim writeBlocking(RowStore store, PartitionId partition, Optional<Claim> held, List<RowOp> ops) {
        CompletionStage<Claim> first = held.map(CompletableFuture::completedStage).orElseGet(() -> store.claim(partition));
        return runBlocking(store, partition, first, claim -> new Mutation<>(ops, claim));
    }

    private <T> T runBlocking(
            RowStore store, PartitionId partition, CompletionStage<Claim> first, Function<Claim, Mutation<T>> decide) {
        Update<T> update = new Update<>(store, partition, claim -> completedStage(decide.apply(claim)), true);
        return Blocking.await(update.attempt(first, 1));
    }

    private static CompletionStage<Void> after(long millis) {
        return CompletableFuture.runAsync(
                () -> { }, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Thread::startVirtualThread));
    }

    /** The attempts of one change. */
    private final class Update<T> {

        private final RowStore store;
        private final PartitionId partition;
        private final Function<Claim, CompletionStage<Mutation<T>>> decide;
        private final boolean blocking;

        Update(RowStore store, PartitionId partition, Function<Claim, CompletionStage<Mutation<T>>> decide, boolean blocking) {
            this.store = store;
            this.partition = partition;
            this.decide = decide;
            this.blocking = blocking;
        }

        CompletionStage<T> attempt(CompletionStage<Claim> claimed, int number) {
            return step(claimed).thenCompose(claim -> decide.apply(claim).thenCompose(mutation -> {
                if (mutation.ops().isEmpty()) {
                    return completedStage(mutation.result());
                }
                return step(store.commit(new RowBatch(partition, claim.epoch(), mutation.ops())))
                        .thenApply(at -> mutation.result())
                        .exceptionallyCompose(failure -> retryIfFenced(failure, number));
            }));
        }

        private CompletionStage<T> retryIfFenced(Throwable failure, int attempts) {
            if (!(Failures.cause(failure) instanceof FencedException fenced)) {
                return failedStage(failure);
            }
            LOG.debug("attempt {} of {} has failed: {}", attempts, maxAttempts, fenced.getMessage());
            if (attempts >= maxAttempts) {
                return failedStage(exhausted.apply(fenced));
            }
            return step(pause.apply(attempts)).thenCompose(due -> attempt(store.claim(partition), attempts + 1));
        }

        /** A blocking update waits here. So the next step runs on its thread, and none begins after it has given up. */
        private <V> CompletionStage<V> step(CompletionStage<V> call) {
            return blocking ? completedStage(call).thenApply(Blocking::await) : call;
        }
    }
}
