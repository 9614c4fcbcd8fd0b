package io.lazuli.storage.chunk.disks;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.model.ChunkRun;

/** The arithmetic by which a node's disks fill evenly. All functions are pure. */
final class DiskShares {

    /** Disks whose fill levels differ by less are even. */
    static final double TOLERANCE = 0.03;
    /** A smaller move could overshoot by a chunk, and then be undone. */
    private static final long MIN_MOVE_BYTES = ChunkRun.CHUNK_BYTES;

    private DiskShares() {}

    static long roomBytes(DiskStatus disk) {
        return Math.max(0, disk.freeBytes() + disk.garbageBytes() - disk.reserveBytes());
    }

    /** Returns the used part of what the disk can hold, from 0 to 1. */
    static double fillLevel(DiskStatus disk) {
        return disk.usedBytes() / capacityBytes(disk);
    }

    /** The disk with the lowest rank gets a chunk. This is rendezvous hashing, weighted by room. */
    static double rank(ChunkId id, DiskStatus disk) {
        double uniform = ((Slots.mix(Slots.hash(id) ^ disk.path().hashCode()) >>> 11) + 1) * 0x1p-53;
        return -Math.log(uniform) / Math.max(1, roomBytes(disk));
    }

    /** Returns half of what would make two disks even, since their numbers may be a moment old. It is 0 if they are even. */
    static long bytesToMove(DiskStatus from, DiskStatus to) {
        double difference = fillLevel(from) - fillLevel(to);
        long bytes = (long) (difference / (1 / capacityBytes(from) + 1 / capacityBytes(to)) / 2);
        return difference < TOLERANCE || bytes < MIN_MOVE_BYTES ? 0 : bytes;
    }

    private static double capacityBytes(DiskStatus disk) {
        return Math.max(1, disk.usedBytes() + roomBytes(disk));
    }
}
