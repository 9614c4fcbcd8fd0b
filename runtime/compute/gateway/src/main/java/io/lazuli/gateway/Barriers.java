package io.lazuli.gateway;

import io.lazuli.kernel.Clock;
import io.lazuli.spec.web.AnswerGate;
import io.lazuli.spec.web.Barrier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Asks the nodes of durable instances whether their writes are stored. All answers of one instance share its barriers.
 * Thread-safe; no method blocks.
 *
 * <p>Barriers are pipelined. One that waited for the reply to the last would reach the node just after its next snapshot began.
 */
public final class Barriers {

    /** So long an answer waits for its barrier. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** So long after a failure that no confirmation has followed, further writes are refused. An election takes less. */
    static final Duration STALL_AFTER = Duration.ofSeconds(5);
    /** While a barrier is under way, new answers share the next one. It is sent after this time, or at a reply. */
    static final long BATCH_MILLIS = 4;
    /** So many barriers of one run may await their reply. Further answers wait for a reply, or for {@link #RESEND_AFTER}. */
    static final int MAX_UNDER_WAY = 16;
    /** A request or its reply may be lost. */
    private static final Duration RESEND_AFTER = Duration.ofSeconds(2);

    /** Carries a barrier to its node. */
    public interface Sender {

        /** The stage must end within the timeout. */
        CompletionStage<Barrier.Outcome> send(Barrier barrier, Duration timeout);
    }

    /** The answers that have arrived between two sends. */
    private record Batch(CompletableFuture<Boolean> stored, long sinceNanos) {}

    /** The barriers of one run. It exists until all that was asked is confirmed, or the node has refused. */
    private static final class Pending {
        /** By the number of the first send that covers them. Each leaves after {@link Barriers#TIMEOUT}. */
        final NavigableMap<Long, Batch> batches = new TreeMap<>();
        long sends;
        long sentNanos;
        /** The highest number of a send that has its reply. */
        long replied;
        OptionalLong failedNanos = OptionalLong.empty();
        long unconfirmedSinceNanos;

        Pending(long nowNanos) {
            unconfirmedSinceNanos = nowNanos;
        }

        boolean awaitsReply() {
            return replied < sends;
        }

        /** After a failure only {@link Barriers#retry} sends, so that new answers do not hurry the node's attempts. */
        boolean maySendNextBatch() {
            return batches.containsKey(sends + 1) && sends - replied < MAX_UNDER_WAY && failedNanos.isEmpty();
        }
    }

    private final Clock clock;
    private final Map<Barrier, Pending> pending = new HashMap<>();
    private volatile Sender sender = (barrier, timeout) -> CompletableFuture.completedStage(Barrier.Outcome.REFUSED);

    Barriers(Clock clock) {
        this.clock = clock;
    }

    /** Until this is called, no answer is confirmed. */
    public void sendBy(Sender other) {
        sender = other;
    }

    /**
     * Completes with whether all that the run wrote before this call is stored. False means that this is not known.
     *
     * @param batchTimer runs a task after {@link #BATCH_MILLIS}
     */
    CompletionStage<Boolean> request(Barrier barrier, Executor batchTimer) {
        List<Runnable> effects = new ArrayList<>();
        Batch batch;
        synchronized (this) {
            long nowNanos = clock.nanos();
            Pending run = pending.computeIfAbsent(barrier, any -> new Pending(nowNanos));
            long number = run.sends + 1;
            boolean beginsBatch = !run.batches.containsKey(number);
            batch = run.batches.computeIfAbsent(number, any -> new Batch(new CompletableFuture<>(), nowNanos));
            if (run.sends == 0) {
                send(barrier, run, effects);
            } else if (beginsBatch) {
                effects.add(() -> batchTimer.execute(() -> onBatchTimer(barrier, run, number)));
            }
        }
        effects.forEach(Runnable::run);
        return batch.stored();
    }

    /** A reply may have sent the batch already. */
    private void onBatchTimer(Barrier barrier, Pending run, long number) {
        List<Runnable> effects = new ArrayList<>();
        synchronized (this) {
            if (pending.get(barrier) == run && run.sends < number && run.maySendNextBatch()) {
                send(barrier, run, effects);
            }
        }
        effects.forEach(Runnable::run);
    }

    /** Whether a request would only end with an unknown outcome. Barriers are then repeated until one is confirmed. */
    boolean isStalled(AnswerGate gate) {
        synchronized (this) {
            Pending run = pending.get(gate.barrier());
            if (run != null) {
                long nowNanos = clock.nanos();
                return gate.stalled() || nowNanos - run.unconfirmedSinceNanos >= TIMEOUT.toNanos()
                        || nowNanos - run.failedNanos.orElse(nowNanos) >= STALL_AFTER.toNanos();
            }
        }
        if (gate.stalled()) {
            // The node's own retries back off for longer.
            request(gate.barrier(), Runnable::run);
        }
        return gate.stalled();
    }

    /** Repeats barriers that have failed or are late, and gives up those that have timed out. It is called every second. */
    public void retry() {
        List<Runnable> effects = new ArrayList<>();
        synchronized (this) {
            long nowNanos = clock.nanos();
            pending.forEach((barrier, run) -> {
                run.batches.values().removeIf(batch -> nowNanos - batch.sinceNanos() >= TIMEOUT.toNanos()
                        && effects.add(() -> batch.stored().complete(false)));
                if (!run.awaitsReply() || nowNanos - run.sentNanos >= RESEND_AFTER.toNanos()) {
                    send(barrier, run, effects);
                }
            });
        }
        effects.forEach(Runnable::run);
    }

    private void send(Barrier barrier, Pending run, List<Runnable> effects) {
        long number = ++run.sends;
        run.sentNanos = clock.nanos();
        effects.add(() -> sender.send(barrier, TIMEOUT).whenComplete(
                (outcome, timeout) -> onReply(barrier, run, number, timeout == null ? outcome : Barrier.Outcome.FAILED)));
    }

    private void onReply(Barrier barrier, Pending run, long number, Barrier.Outcome outcome) {
        List<Runnable> effects = new ArrayList<>();
        synchronized (this) {
            if (pending.get(barrier) != run) {
                return;
            }
            run.replied = Math.max(run.replied, number);
            if (outcome == Barrier.Outcome.FAILED) {
                run.failedNanos = OptionalLong.of(run.failedNanos.orElse(clock.nanos()));
                return;
            }
            run.failedNanos = OptionalLong.empty();
            boolean stored = outcome == Barrier.Outcome.STORED;
            Map<Long, Batch> ended = stored ? run.batches.headMap(number, true) : run.batches;
            ended.values().forEach(batch -> effects.add(() -> batch.stored().complete(stored)));
            ended.clear();
            run.unconfirmedSinceNanos = clock.nanos();
            if (run.batches.isEmpty()) {
                pending.remove(barrier);
            } else if (!run.awaitsReply() || run.maySendNextBatch()) {
                send(barrier, run, effects);
            }
        }
        // The next barrier goes first.
        effects.reversed().forEach(Runnable::run);
    }
}
