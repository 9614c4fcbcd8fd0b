package io.lazuli.host.image;

import io.lazuli.kernel.DataDisk;
import java.io.IOException;

/**
 * The disk on which a node unpacks layers.
 *
 * @param reserveBytes with less free space it counts as full
 */
public record LayerDisk(DataDisk disk, long reserveBytes) {

    /** Layers leave so many times the reserve free, so that none makes the disk count as full. */
    private static final int RESERVES_TO_KEEP = 2;

    /** It is negative on a disk that is nearly full. */
    long spareBytes() throws IOException {
        return disk.freeBytes() - RESERVES_TO_KEEP * reserveBytes;
    }
}
