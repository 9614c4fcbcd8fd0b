package io.lazuli.kernel.pacing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class ByteRateTest {

    private static final long SECOND_NANOS = 1_000_000_000;

    @Test
    void eachReservationWaitsForThoseBeforeIt() {
        ByteRate rate = ByteRate.empty(1_000, 0);
        assertEquals(SECOND_NANOS / 2, rate.reserveNanos(500, 0));
        assertEquals(SECOND_NANOS, rate.reserveNanos(500, 0));
    }

    @Test
    void idleTimeIsSavedUpForOneSecondOnly() {
        ByteRate rate = ByteRate.empty(1_000, 0);
        assertEquals(2 * SECOND_NANOS, rate.reserveNanos(3_000, 60 * SECOND_NANOS));
    }

    @Test
    void theClockMayWrapAround() {
        long nowNanos = Long.MAX_VALUE - 1;
        ByteRate rate = ByteRate.full(1_000, nowNanos);
        assertEquals(SECOND_NANOS, rate.reserveNanos(2_000, nowNanos));
        assertEquals(0, rate.waitNanos(nowNanos + SECOND_NANOS));
    }

    @Test
    void aRateOfNothingIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> ByteRate.full(0, 0));
    }
}
