package io.lazuli.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PausedChecksTest {

    private final PausedChecks checks = new PausedChecks();

    @Test
    void frequentShortPausesHideNoFailingCheck() {
        assertEquals(List.of(true, true, false, false), IntStream.range(0, 4).mapToObj(any -> excuses(true, 1)).toList());
        assertFalse(excuses(false, 1));
        assertTrue(excuses(true, 1));
    }

    @Test
    void aCheckThatWasPausedThroughoutNeverCountsAndOneWithoutAPauseAlwaysDoes() {
        assertFalse(excuses(true, 0));
        assertTrue(IntStream.range(0, 10).allMatch(any -> excuses(true, TimeUnit.HOURS.toNanos(1))));
    }

    private boolean excuses(boolean failed, long pausedNanos) {
        AtomicLong paused = new AtomicLong();
        PauseCredit credit = new PauseCredit(paused::get);
        paused.set(pausedNanos);
        return checks.excuses(failed, credit);
    }
}
