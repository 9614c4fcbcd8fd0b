package io.lazuli.storage.store.local;

import static io.lazuli.storage.store.local.CompactionDelay.MAX_DELAY_NANOS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.store.disk.DiskCapacity.Level;
import org.junit.jupiter.api.Test;

class CompactionDelayTest {

    private final CompactionDelay delay = new CompactionDelay();

    @Test
    void compactionStartsOnceAsSoonAsTheDiskHasRoom() {
        assertFalse(delay.ends(Level.AMPLE, 0));
        delay.opened(0);
        assertFalse(delay.ends(Level.FULL, 1));
        assertFalse(delay.ends(Level.LOW, 2));
        assertTrue(delay.ends(Level.AMPLE, 3));
        assertFalse(delay.ends(Level.AMPLE, 4));
    }

    @Test
    void onADiskThatStaysFullCompactionStartsAWhileAfterTheLastOpening() {
        delay.opened(0);
        delay.opened(1);
        assertFalse(delay.ends(Level.FULL, MAX_DELAY_NANOS));
        assertTrue(delay.ends(Level.FULL, MAX_DELAY_NANOS + 1));
    }
}
