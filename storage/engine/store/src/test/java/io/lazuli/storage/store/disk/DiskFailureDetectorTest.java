package io.lazuli.storage.store.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiskFailureDetectorTest {

    private final DiskFailureDetector detector = new DiskFailureDetector();

    @Test
    void aDiskWhoseWritesEndSoonIsWell() {
        for (int i = 0; i < 10; i++) {
            detector.begun();
            poll(DiskFailureDetector.LATE_POLLS - 1);
            detector.ended();
            poll(3);
        }
        assertTrue(detector.trouble().isEmpty());
    }

    @Test
    void aWriteThatHangsMakesTheDiskSickBeforeItEnds() {
        detector.begun();
        poll(DiskFailureDetector.LATE_POLLS);
        assertEquals(Optional.of(new DiskTrouble("writes take more than 2 seconds", 7)), detector.trouble());
    }

    @Test
    void aFailedWriteMakesTheDiskSickAtOnce() {
        detector.begun();
        detector.failed("I/O error", 5);
        assertEquals(Optional.of(new DiskTrouble("writes fail (I/O error)", 5)), detector.trouble());
    }

    @Test
    void aDiskIsWellOnlyAfterAWhileWithoutTrouble() {
        detector.begun();
        poll(1_000);
        detector.ended();
        poll(DiskFailureDetector.RECOVERY_POLLS - 1);
        detector.begun();
        detector.failed("I/O error", 5);
        poll(DiskFailureDetector.RECOVERY_POLLS - 1);
        assertTrue(detector.trouble().isPresent());
        poll(1);
        assertTrue(detector.trouble().isEmpty());
    }

    private void poll(int times) {
        for (int i = 0; i < times; i++) {
            detector.poll(7);
        }
    }
}
