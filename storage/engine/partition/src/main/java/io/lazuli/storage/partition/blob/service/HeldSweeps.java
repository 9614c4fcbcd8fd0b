package io.lazuli.storage.partition.blob.service;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.store.RowCheckpoint;
import io.lazuli.storage.store.checkpoint.ChunkHolds;
import io.lazuli.storage.store.checkpoint.ChunkHolds.Hold;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Keeps sweeps away from the chunks that checkpoints name. A sweep waits for the holds that exist when its pass has ended. Later
 * ones do not matter: a run that is old enough for the sweep, and is named later, was named during the whole pass. So backups
 * that follow each other without a pause delay collection, but do not prevent it. One sweep waits at most. Not for several
 * threads at once.
 */
final class HeldSweeps {

    /** A hold that is seen unchanged for this long is abandoned. By the monotonic clock, so no date can end one. */
    static final long LAPSE_NANOS = RowCheckpoint.LEASE.multipliedBy(2).toNanos();
    /** By so much the date may drift or be set while a sweep waits. */
    private static final long MAX_CLOCK_STEP_MILLIS = TimeUnit.MINUTES.toMillis(1);

    record Sweep(NamedRuns kept, long begunBeforeMillis) {}

    /**
     * @param holds their numbers
     * @param clockOffsetMillis the date minus the monotonic clock
     */
    private record Waiting(Sweep sweep, Set<Long> holds, long clockOffsetMillis, long steadySinceMillis) {}

    private final ChunkHolds holds;
    private final Clock clock;
    private Map<Hold, Long> firstSeenNanos = Map.of();
    private Optional<Waiting> waiting = Optional.empty();

    HeldSweeps(ChunkHolds holds, Clock clock) {
        this.holds = holds;
        this.clock = clock;
    }

    /** The sweep that may be made now: this one, whose pass has ended, one that has waited, or none. */
    CompletionStage<Optional<Sweep>> permit(Sweep newest) {
        return holds.read().thenCompose(found -> {
            Set<Hold> lapsed = lapsed(found);
            return lapsed.isEmpty()
                    ? CompletableFuture.completedStage(found)
                    : holds.end(lapsed).thenCompose(ended -> holds.read());
        }).thenApply(live -> choose(newest, live.stream().map(Hold::number).collect(Collectors.toSet())));
    }

    private Set<Hold> lapsed(List<Hold> found) {
        long nowNanos = clock.nanos();
        Map<Hold, Long> before = firstSeenNanos;
        firstSeenNanos = found.stream().collect(Collectors.toMap(hold -> hold, hold -> before.getOrDefault(hold, nowNanos)));
        return found.stream().filter(hold -> nowNanos - firstSeenNanos.get(hold) >= LAPSE_NANOS).collect(Collectors.toSet());
    }

    private Optional<Sweep> choose(Sweep newest, Set<Long> live) {
        if (live.isEmpty()) {
            waiting = Optional.empty();
            return Optional.of(newest);
        }
        long offsetMillis = clock.epochMillis() - TimeUnit.NANOSECONDS.toMillis(clock.nanos());
        // After the clock was set back, new runs would look old to it.
        Optional<Waiting> former = waiting.filter(held -> held.steadySinceMillis == clock.steadySinceMillis()
                && Math.abs(held.clockOffsetMillis - offsetMillis) <= MAX_CLOCK_STEP_MILLIS);
        if (former.isPresent() && !Collections.disjoint(former.get().holds, live)) {
            return Optional.empty();
        }
        waiting = Optional.of(new Waiting(newest, live, offsetMillis, clock.steadySinceMillis()));
        return former.map(Waiting::sweep);
    }
}
