package io.lazuli.kernel.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TimerBeatTest {

    private static final long MILLI_NANOS = 1_000_000;
    private static final long TICK_NANOS = 10 * MILLI_NANOS;

    @Test
    void aRepeatIsNeverLateAndAtMostATenthEarly() {
        for (long interval = MILLI_NANOS; interval < 2_000 * MILLI_NANOS; interval += MILLI_NANOS) {
            for (long now = 0; now < 100 * MILLI_NANOS; now += MILLI_NANOS) {
                long delay = TimerBeat.delayNanos(now, interval);
                assertTrue(delay <= interval && delay >= interval - interval / 10);
            }
        }
    }

    @Test
    void timersOfAnyPhaseReachTheBeatAndThenKeepTheirInterval() {
        for (long interval = 100 * MILLI_NANOS; interval <= 2_000 * MILLI_NANOS; interval += 100 * MILLI_NANOS) {
            for (long first = 0; first < 100 * MILLI_NANOS; first += TICK_NANOS) {
                long fired = first;
                for (int repeat = 0; repeat < 10; repeat++) {
                    fired = next(fired, interval);
                }
                assertEquals(0, fired % (100 * MILLI_NANOS));
                assertEquals(fired + interval, next(fired, interval));
            }
        }
    }

    private static long next(long firedNanos, long intervalNanos) {
        long endedNanos = firedNanos + MILLI_NANOS;
        return Math.ceilDiv(endedNanos + TimerBeat.delayNanos(endedNanos, intervalNanos), TICK_NANOS) * TICK_NANOS;
    }
}
