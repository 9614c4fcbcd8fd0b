package io.lazuli.storage.partition.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.ManualClock;
import org.junit.jupiter.api.Test;

class PartitionTimeTest {

    private static final long MONTH = 30 * 86_400_000L;
    private static final long NOW = 1_800_000_000_000L;

    private final ManualClock clock = new ManualClock(NOW);

    @Test
    void orderAndDateAreTheClocksTime() {
        PartitionTime time = open(NOW - 1_000, NOW - 1_000);
        assertEquals(NOW, time.now().orderMillis());
        clock.advanceMillis(5);
        assertEquals(NOW + 5, time.now().orderMillis());
        assertEquals(NOW + 5, time.now().dateMillis());
        assertFalse(time.wentBack());
    }

    @Test
    void queueOfTheFutureHasTodaysDateAndGoesOnAtFullSpeed() {
        PartitionTime time = open(NOW + MONTH, NOW + MONTH);
        assertTrue(time.wentBack());
        assertEquals(NOW + MONTH, time.now().orderMillis());
        assertEquals(NOW, time.now().dateMillis());
        clock.advanceMillis(6_000);
        assertEquals(NOW + MONTH + 6_000, time.now().orderMillis());
        assertEquals(NOW + 6_000, time.now().dateOf(time.now().orderMillis()));
    }

    @Test
    void queueOfTheFutureGoesOnWhileNobodyHasItOpen() {
        assertEquals(NOW + MONTH + 6_000, open(NOW + MONTH, NOW - 6_000).now().orderMillis());
    }

    @Test
    void clockThatJumpsWhileTheQueueIsOpenChangesDatesOnly() {
        PartitionTime time = open(NOW, NOW);
        clock.advanceMillis(100);
        clock.jumpTo(NOW + MONTH);
        assertEquals(NOW + 100, time.now().orderMillis());
        assertEquals(NOW + MONTH, time.now().dateMillis());
        clock.jumpTo(NOW - MONTH);
        assertEquals(NOW + 100, time.now().orderMillis());
        assertEquals(NOW - MONTH, time.now().dateMillis());
    }

    private PartitionTime open(long orderMillis, long dateMillis) {
        return new PartitionTime(clock, new Progress(1, 1, 0, 0, orderMillis, dateMillis));
    }
}
