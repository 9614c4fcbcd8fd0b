package io.lazuli.database.agent;

import io.lazuli.database.model.DiskPressure;
import io.lazuli.kernel.DataDisk;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How near the disk of a node's copies is to the store's reserve. One thread looks, and any reads. */
final class DiskPressureMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(DiskPressureMonitor.class);
    /** To leave a level takes this part of the reserve more than to enter it. */
    private static final int HYSTERESIS_PARTS = 8;

    private final DataDisk disk;
    private final long reserveBytes;
    private volatile DiskPressure room = DiskPressure.AMPLE;
    private boolean failing;

    DiskPressureMonitor(DataDisk disk, long reserveBytes) {
        this.disk = disk;
        this.reserveBytes = reserveBytes;
    }

    DiskPressure room() {
        return room;
    }

    /** What may be written before the room is low. */
    long spareBytes() throws IOException {
        return disk.freeBytes() - 2 * reserveBytes;
    }

    /** It may block. If it fails, what was known stays. */
    void look() {
        try {
            long spareBytes = spareBytes();
            long marginBytes = reserveBytes / HYSTERESIS_PARTS;
            if (spareBytes < -reserveBytes / 2 + (room == DiskPressure.FULL ? marginBytes : 0)) {
                room = DiskPressure.FULL;
            } else {
                room = spareBytes < (room == DiskPressure.AMPLE ? 0 : marginBytes) ? DiskPressure.LOW : DiskPressure.AMPLE;
            }
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("the free room for databases cannot be told: {}", e.toString());
            }
            failing = true;
        }
    }
}
