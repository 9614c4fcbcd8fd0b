package io.lazuli.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LatenessTest {

    private static final long SECOND = 1_000_000_000L;

    @Test
    void usualDelaysExcuseNothingAndShortOnesNotForLong() {
        Lateness lateness = new Lateness(SECOND, 0);
        long now = SECOND + SECOND / 20;
        lateness.tick(now);
        assertEquals(0, lateness.excuseNanos());
        now += SECOND + SECOND / 5;
        for (int second = 0; second < 6; second++) {
            lateness.tick(now + second * SECOND);
            assertEquals(SECOND, lateness.excuseNanos());
        }
        lateness.tick(now + 6 * SECOND);
        assertEquals(0, lateness.excuseNanos());
    }

    @Test
    void theWorstIsRememberedForAWhileAndThenForgotten() {
        Lateness lateness = new Lateness(SECOND, 0);
        lateness.tick(SECOND);
        assertEquals(0, lateness.worstNanos());
        lateness.tick(5 * SECOND);
        assertEquals(3 * SECOND, lateness.worstNanos());
        long now = 5 * SECOND;
        while (now < 20 * SECOND) {
            now += SECOND;
            lateness.tick(now);
        }
        assertEquals(3 * SECOND, lateness.worstNanos());
        while (now < 40 * SECOND) {
            now += SECOND;
            lateness.tick(now);
        }
        assertEquals(0, lateness.worstNanos());
    }
}
