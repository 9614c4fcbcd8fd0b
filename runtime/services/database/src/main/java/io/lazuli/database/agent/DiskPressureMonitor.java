package io.lazuli.database.agent;

import io.lazuli.database.model.DiskPressure;
import io.lazuli.kernel.DataDisk;
import io.lazuli.storage.store.disk.DiskCapacity;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the {@link DiskPressure} of the disk that holds a node's copies. One thread polls, and any thread reads. */
final class DiskPressureMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(DiskPressureMonitor.class);

    private final DataDisk disk;
    private final long reserveBytes;
    private volatile DiskCapacity.Level level = DiskCapacity.Level.AMPLE;
    private boolean failing;

    DiskPressureMonitor(DataDisk disk, long reserveBytes) {
        this.disk = disk;
        this.reserveBytes = reserveBytes;
    }

    DiskPressure pressure() {
        return switch (level) {
            case AMPLE -> DiskPressure.AMPLE;
            case LOW -> DiskPressure.LOW;
            case FULL -> DiskPressure.FULL;
        };
    }

    /** Returns the bytes that can be written before the level is {@link DiskPressure#LOW}. */
    long spareBytes() throws IOException {
        return disk.freeBytes() - 2 * reserveBytes;
    }

    /** Reads the free space, which may block. After a failure the last level stays. */
    void poll() {
        try {
            // Databases stop half a reserve before the store does.
            level = DiskCapacity.levelAt(disk.freeBytes(), reserveBytes, reserveBytes + Math.ceilDiv(reserveBytes, 2), level);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("the free room for databases cannot be told: {}", e.toString());
            }
            failing = true;
        }
    }
}
