package io.lazuli.kernel;

import static io.lazuli.kernel.LeasedCache.LEASE_MILLIS;
import static io.lazuli.kernel.LeasedCache.MAX_AGE_MILLIS;
import static io.lazuli.kernel.LeasedCache.NEWEST_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The cached value is its own revision. The test answers each read, and decides when it is late. */
class LeasedCacheTest {

    private static final long NO_WAIT_MILLIS = 5_000;

    private final ManualClock clock = new ManualClock(1_800_000_000_000L);
    private final List<CompletableFuture<Integer>> reads = new ArrayList<>();
    private final List<Runnable> lateTimers = new ArrayList<>();
    private final LeasedCache<Integer> cache = new LeasedCache<>(new LeasedCache.Source<Integer>("the number", 0, () -> {
        reads.add(new CompletableFuture<>());
        return reads.getLast();
    }, Integer::longValue, IllegalStateException::new), NO_WAIT_MILLIS, clock, lateTimers::add);

    @Test
    void theLeaseCountsFromTheStartOfTheRead() {
        CompletableFuture<Integer> first = cache.leased();
        clock.advanceMillis(LEASE_MILLIS - 1);
        reads.getLast().complete(1);
        assertEquals(1, first.resultNow());
        assertEquals(1, cache.leased().resultNow());
        clock.advanceMillis(1);
        clock.jumpTo(0);
        CompletableFuture<Integer> expired = cache.leased();
        reads.getLast().complete(2);
        assertEquals(2, expired.resultNow());
    }

    @Test
    void steadyUseNeverWaitsAndSharesItsReads() {
        cache.put(1, clock.nanos());
        for (int revision = 1; revision <= 5; revision++) {
            assertEquals(revision, cache.leased().resultNow());
            clock.advanceMillis(LEASE_MILLIS / 2);
            assertEquals(revision, cache.leased().resultNow());
            assertEquals(revision, cache.leased().resultNow());
            assertEquals(revision, cache.reads());
            reads.getLast().complete(revision + 1);
        }
    }

    @Test
    void afterALateReadRequestsTakeTheOlderCopyWithoutWaitingForAWhile() {
        cache.put(1, clock.nanos());
        clock.advanceMillis(LEASE_MILLIS);
        CompletableFuture<Integer> waiting = cache.leased();
        lateTimers.getLast().run();
        assertEquals(1, waiting.resultNow());
        clock.advanceMillis(NO_WAIT_MILLIS - 1);
        assertEquals(1, cache.leased().resultNow());
        assertTrue(cache.catchUp().isDone());
        assertFalse(cache.newest().isDone());
        clock.advanceMillis(1);
        assertFalse(cache.leased().isDone());
    }

    @Test
    void anAnswerEndsTheOutage() {
        cache.leased();
        lateTimers.getLast().run();
        reads.getLast().complete(1);
        clock.advanceMillis(LEASE_MILLIS);
        assertFalse(cache.leased().isDone());
    }

    @Test
    void aCopyThatGetsTooOldDuringTheWaitAdmitsNobody() {
        cache.put(1, clock.nanos());
        clock.advanceMillis(MAX_AGE_MILLIS - 1);
        CompletableFuture<Integer> waiting = cache.leased();
        clock.advanceMillis(1);
        reads.getLast().completeExceptionally(new IOException());
        assertInstanceOf(IllegalStateException.class, waiting.exceptionNow());
    }

    @Test
    void aCallerMayAcceptAnyAgeByTheStartOfTheOutage() {
        cache.put(1, clock.nanos());
        clock.advanceMillis(MAX_AGE_MILLIS);
        long startMillis = clock.epochMillis();
        for (int failures = 0; failures < 2; failures++) {
            CompletableFuture<Integer> any = cache.leased(sinceMillis -> sinceMillis == startMillis);
            reads.getLast().completeExceptionally(new IOException());
            assertEquals(1, any.resultNow());
            clock.advanceMillis(NO_WAIT_MILLIS);
        }
    }

    @Test
    void anOvertakenReadNeitherUndoesARevocationNorStartsAnOutage() {
        for (int read = 0; read < 3; read++) {
            clock.advanceMillis(NEWEST_MILLIS);
            cache.newest();
        }
        reads.get(2).complete(2);
        reads.get(1).complete(1);
        reads.get(0).completeExceptionally(new IOException());
        clock.advanceMillis(LEASE_MILLIS - 1);
        assertEquals(2, cache.leased().resultNow());
        clock.advanceMillis(1);
        assertFalse(cache.leased().isDone());
    }
}
