package io.lazuli.storage.partition.routing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProcessPauseDetectorTest {

    private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(ProcessPauseDetector.MIN_GAP_MILLIS);
    private static final long CATCH_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(ProcessPauseDetector.CATCH_UP_MILLIS);

    private final ProcessPauseDetector pauseDetector = new ProcessPauseDetector(5);

    @Test
    void aTimerThatComesInTimeFindsNothingToCatchUpWith() {
        assertFalse(pauseDetector.isCatchingUp(5 + GAP_NANOS));
        assertFalse(pauseDetector.isCatchingUp(5 + 2 * GAP_NANOS));
    }

    @Test
    void afterAStandstillThereIsTimeToReadWhatHasArrived() {
        long woken = 6 + GAP_NANOS;
        assertTrue(pauseDetector.isCatchingUp(woken));
        assertTrue(pauseDetector.isCatchingUp(woken + GAP_NANOS));
        assertFalse(pauseDetector.isCatchingUp(woken + CATCH_UP_NANOS));
    }
}
