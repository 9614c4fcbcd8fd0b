package io.lazuli.database.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.kernel.Blocking;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RecentArchivesTest {

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Archive SHOP = new Archive("shop", "red", "1f", 15, 0, 0, List.of(), 7, 0, "", "");

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger readings = new AtomicInteger();

    @Test
    void aStoreThatHangsHoldsNobodyUpAndIsAskedOnce() {
        CompletableFuture<List<Archive>> answer = new CompletableFuture<>();
        Semaphore asked = new Semaphore(0);
        RecentArchives recent = new RecentArchives(() -> {
            asked.release();
            return answer.join();
        }, nanos::get, Duration.ZERO);
        for (int look = 0; look < 3; look++) {
            assertEquals(Map.of(), lookAfter(INTERVAL, recent));
        }
        asked.acquireUninterruptibly();
        assertEquals(0, asked.availablePermits());
        answer.complete(List.of());
    }

    @Test
    void aResultIsSharedAndOutlastsFailuresUntilItIsTooOld() {
        RecentArchives recent = new RecentArchives(() -> {
            if (readings.incrementAndGet() > 1) {
                throw new IllegalStateException("the store is away");
            }
            return List.of(SHOP);
        }, nanos::get, Duration.ofHours(1));
        assertEquals(Map.of("1f", SHOP), lookAfter(Duration.ZERO, recent));
        assertEquals(Map.of("1f", SHOP), lookAfter(INTERVAL.dividedBy(2), recent));
        assertEquals(1, readings.get());
        assertEquals(Map.of("1f", SHOP), lookAfter(INTERVAL, recent));
        assertEquals(Map.of(), lookAfter(RecentArchives.MAX_AGE, recent));
        assertEquals(3, readings.get());
    }

    private Map<String, Archive> lookAfter(Duration time, RecentArchives recent) {
        nanos.addAndGet(time.toNanos());
        return Blocking.await(recent.readEvery(INTERVAL));
    }
}
