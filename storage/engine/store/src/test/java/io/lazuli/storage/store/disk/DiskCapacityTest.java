package io.lazuli.storage.store.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.DataDisk;
import io.lazuli.storage.store.disk.DiskCapacity.Level;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskCapacityTest {

    private static final long MIB = 1L << 20;

    private long freeBytes = 10_000 * MIB;

    @Test
    void aDiskThatFillsUpIsLowBeforeItIsFull() throws IOException {
        DiskCapacity capacity = new DiskCapacity(disk(100_000 * MIB), 800 * MIB);
        List<Level> told = new ArrayList<>();
        capacity.onChange(() -> told.add(capacity.level()));
        for (long mib : new long[] {2_000, 1_599, 1_000, 799, 10}) {
            freeBytes = mib * MIB;
            capacity.poll();
        }
        assertEquals(List.of(Level.LOW, Level.FULL), told);
    }

    @Test
    void aLevelIsLeftOnlyWithRoomToSpare() throws IOException {
        DiskCapacity capacity = new DiskCapacity(disk(100_000 * MIB), 800 * MIB);
        assertEquals(Level.FULL, levelAt(capacity, 700));
        assertEquals(Level.FULL, levelAt(capacity, 850));
        assertEquals(Level.LOW, levelAt(capacity, 900));
        assertEquals(Level.LOW, levelAt(capacity, 1_650));
        assertEquals(Level.AMPLE, levelAt(capacity, 1_700));
    }

    @Test
    void ofASmallDiskAQuarterIsLeftFree() throws IOException {
        assertEquals(100 * MIB, new DiskCapacity(disk(400 * MIB), 800 * MIB).reserveBytes());
    }

    @Test
    void anEntryThatMayNotFitIsRefusedBeforeTheLogFails() throws IOException {
        DiskCapacity capacity = new DiskCapacity(disk(400 * MIB), 800 * MIB);
        levelAt(capacity, 1);
        assertTrue(capacity.hasRoomFor(100));
        assertFalse(capacity.hasRoomFor(MIB));
    }

    @Test
    void whatIsSwitchedOffNeverRefuses() throws IOException {
        DiskCapacity capacity = new DiskCapacity(disk(400 * MIB), 0);
        assertEquals(Level.AMPLE, levelAt(capacity, 0));
        assertTrue(capacity.hasRoomFor(MIB));
    }

    private Level levelAt(DiskCapacity capacity, long freeMib) {
        freeBytes = freeMib * MIB;
        capacity.poll();
        return capacity.level();
    }

    private DataDisk disk(long totalBytes) {
        return new DataDisk() {
            @Override
            public long freeBytes() {
                return freeBytes;
            }

            @Override
            public long totalBytes() {
                return totalBytes;
            }
        };
    }
}
