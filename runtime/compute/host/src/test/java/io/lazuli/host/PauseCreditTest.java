package io.lazuli.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PauseCreditTest {

    @Test
    void onlyPausesThatTakeMostOfACheckExcuseItsFailure() {
        AtomicLong pausedNanos = new AtomicLong();
        PauseCredit credit = new PauseCredit(pausedNanos::get);
        pausedNanos.set(1);
        assertTrue(credit.isLeft());
        assertFalse(credit.excusesFailure());
        pausedNanos.set(TimeUnit.HOURS.toNanos(1));
        assertTrue(credit.excusesFailure());
    }
}
