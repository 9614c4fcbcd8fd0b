package io.lazuli.database.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.model.DiskPressure;
import org.junit.jupiter.api.Test;

class DiskPressureMonitorTest {

    private static final long RESERVE_BYTES = 800;

    private long freeBytes;
    private final DiskPressureMonitor monitor = new DiskPressureMonitor(() -> freeBytes, RESERVE_BYTES);

    @Test
    void databasesAreFullBeforeTheStoreAndRecoverOnlyWithAMargin() {
        assertEquals(DiskPressure.AMPLE, pressureAt(1_600));
        assertEquals(DiskPressure.LOW, pressureAt(1_599));
        assertEquals(DiskPressure.LOW, pressureAt(1_200));
        assertEquals(DiskPressure.FULL, pressureAt(1_199));
        assertEquals(DiskPressure.FULL, pressureAt(1_299));
        assertEquals(DiskPressure.LOW, pressureAt(1_300));
        assertEquals(DiskPressure.LOW, pressureAt(1_699));
        assertEquals(DiskPressure.AMPLE, pressureAt(1_700));
    }

    private DiskPressure pressureAt(long bytes) {
        freeBytes = bytes;
        monitor.poll();
        return monitor.pressure();
    }
}
