package io.lazuli.database.agent;

import io.lazuli.database.model.Room;
import io.lazuli.kernel.DataDisk;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How near the disk of a node's copies is to the store's reserve. One thread looks, and any reads. */
final class DiskRoom {

    private static final Logger LOG = LoggerFactory.getLogger(DiskRoom.class);
    /** To leave a level takes this part of the reserve more than to enter it. */
    private static final int HYSTERESIS_PARTS = 8;

    private final DataDisk disk;
    private final long reserveBytes;
    private volatile Room room = Room.AMPLE;
    private boolean failing;

    DiskRoom(DataDisk disk, long reserveBytes) {
        this.disk = disk;
        this.reserveBytes = reserveBytes;
    }

    Room room() {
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
            if (spareBytes < -reserveBytes / 2 + (room == Room.FULL ? marginBytes : 0)) {
                room = Room.FULL;
            } else {
                room = spareBytes < (room == Room.AMPLE ? 0 : marginBytes) ? Room.LOW : Room.AMPLE;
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
