package io.lazuli.storage.store.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiskFailureDetectorTest {

    private final DiskFailureDetector judge = new DiskFailureDetector();

    @Test
    void aDiskWhoseWritesEndSoonIsWell() {
        for (int i = 0; i < 10; i++) {
            judge.begun();
            look(DiskFailureDetector.LATE_LOOKS - 1);
            judge.ended();
            look(3);
        }
        assertTrue(judge.trouble().isEmpty());
    }

    @Test
    void aWriteThatHangsMakesTheDiskSickBeforeItEnds() {
        judge.begun();
        look(DiskFailureDetector.LATE_LOOKS);
        assertEquals(Optional.of(new DiskTrouble("writes take more than 2 seconds", 7)), judge.trouble());
    }

    @Test
    void aFailedWriteMakesTheDiskSickAtOnce() {
        judge.begun();
        judge.failed("I/O error", 5);
        assertEquals(Optional.of(new DiskTrouble("writes fail (I/O error)", 5)), judge.trouble());
    }

    @Test
    void aDiskIsWellOnlyAfterAWhileWithoutTrouble() {
        judge.begun();
        look(1_000);
        judge.ended();
        look(DiskFailureDetector.WELL_LOOKS - 1);
        judge.begun();
        judge.failed("I/O error", 5);
        look(DiskFailureDetector.WELL_LOOKS - 1);
        assertTrue(judge.trouble().isPresent());
        look(1);
        assertTrue(judge.trouble().isEmpty());
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            judge.look(7);
        }
    }
}
