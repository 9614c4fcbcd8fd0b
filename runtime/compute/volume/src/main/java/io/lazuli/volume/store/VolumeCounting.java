package io.lazuli.volume.store;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.host.disk.DiskUsage;
import java.util.UUID;

/**
 * Decides what counts for the size of a volume. A volume from before blocks were counted may have many small files, or reserved
 * blocks, and must go on running. Its id tells it from a newer one: the digit that has the version of a UUID is 4 in the former,
 * and 8 in the latter. So the rule moves with the record, no request can change it, and nodes of every format level keep it.
 */
public final class VolumeCounting {

    private static final int VERSION_DIGIT = 12;
    private static final int VERSION_SHIFT = 12;
    private static final long VERSION_MASK = 0xf;
    private static final int BLOCK_COUNTING_VERSION = 8;
    /** An earlier volume threatens its disk if its blocks exceed its lengths by one part in so many of the disk. */
    private static final int THREAT_PARTS = 10;

    private VolumeCounting() {}

    /** A random id for a volume whose blocks count. */
    public static UUID newId() {
        UUID random = UUID.randomUUID();
        long high = random.getMostSignificantBits() & ~(VERSION_MASK << VERSION_SHIFT);
        return new UUID(high | (long) BLOCK_COUNTING_VERSION << VERSION_SHIFT, random.getLeastSignificantBits());
    }

    /** Whether its blocks always count. */
    public static boolean countsBlocks(Volume volume) {
        return Character.digit(volume.id().charAt(VERSION_DIGIT), 16) == BLOCK_COUNTING_VERSION;
    }

    /** @param diskTotalBytes the size of its file system. The free space does not matter, because other projects change that */
    public static long usedBytes(Volume volume, DiskUsage usage, long diskTotalBytes) {
        boolean threatensDisk = usage.diskBytes() - usage.lengthBytes() > diskTotalBytes / THREAT_PARTS;
        return countsBlocks(volume) || threatensDisk ? usage.diskBytes() : usage.lengthBytes();
    }
}
