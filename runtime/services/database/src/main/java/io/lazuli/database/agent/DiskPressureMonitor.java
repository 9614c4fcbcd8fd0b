package io.lazuli.database.agent;

import io.lazuli.database.model.DiskPressure;
import io.lazuli.kernel.DataDisk;
import io.lazuli.storage.store.disk.DiskCapacity;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How near the disk of a node's copies is to the store's reserve. One thread looks, and any reads. */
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

    DiskPressure room() {
        return switch (level) {
            case AMPLE -> DiskPressure.AMPLE;
            case LOW -> DiskPressure.LOW;
            case FULL -> DiskPressure.FULL;
        };
    }

    /** What may be written before the room is low. */
    long spareBytes() throws IOException {
        return disk.freeBytes() - 2 * reserveBytes;
    }

    /** It may block. If it fails, what was known stays. */
    void look() {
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
