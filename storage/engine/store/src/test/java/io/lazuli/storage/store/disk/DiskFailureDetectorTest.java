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
            look(DiskFailureDetector.LATE_POLLS - 1);
            detector.ended();
            look(3);
        }
        assertTrue(detector.trouble().isEmpty());
    }

    @Test
    void aWriteThatHangsMakesTheDiskSickBeforeItEnds() {
        detector.begun();
        look(DiskFailureDetector.LATE_POLLS);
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
        look(1_000);
        detector.ended();
        look(DiskFailureDetector.RECOVERY_POLLS - 1);
        detector.begun();
        detector.failed("I/O error", 5);
        look(DiskFailureDetector.RECOVERY_POLLS - 1);
        assertTrue(detector.trouble().isPresent());
        look(1);
        assertTrue(detector.trouble().isEmpty());
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            detector.look(7);
        }
    }
}
