package io.lazuli.storage.chunk.local;

import java.util.stream.LongStream;

/**
 * Decides which extents are worth compacting, and how much free space compaction may borrow. Pure.
 *
 * @param garbagePercent the threshold while there is ample room
 * @param reserveBytes below this much free space chunks are refused
 * @param rowReserveBytes below this much rows are refused
 */
record CompactionPolicy(int garbagePercent, long reserveBytes, long rowReserveBytes) {

    /** The threshold on a full disk. So a byte of room never costs more than 50 rewritten bytes. */
    static final int MIN_GARBAGE_PERCENT = 2;
    /** No chunk is moved into the last free bytes, which the index needs for its flush. */
    static final long MIN_FREE_BYTES = 8L << 20;
    private static final int SHORT_GARBAGE_PERCENT = 10;
    private static final int DROPPING_GARBAGE_PERCENT = 30;
    /** Room is short this fraction of the held bytes earlier, so that a large disk begins in time. */
    private static final int SHORT_PARTS = 20;
    /** While writers wait, room is given back after so many moved bytes. */
    private static final long MAX_STEP_BYTES = 32L << 20;

    boolean isShort(long freeBytes, long heldBytes) {
        return freeBytes < 2 * firstLimitBytes() + heldBytes / SHORT_PARTS;
    }

    /**
     * Returns the least share of garbage for which an extent is compacted while room {@link #isShort}.
     *
     * @param dropping whether chunks are being dropped, so that much of what is moved now would be moved in vain
     * @param refusing whether writers wait for room
     */
    int shortPercent(long freeBytes, boolean dropping, boolean refusing) {
        if (dropping && !refusing) {
            return Math.min(garbagePercent, DROPPING_GARBAGE_PERCENT);
        }
        boolean nearlyFull = refusing || freeBytes < firstLimitBytes() + firstLimitBytes() / 2;
        return Math.min(garbagePercent, nearlyFull ? MIN_GARBAGE_PERCENT : SHORT_GARBAGE_PERCENT);
    }

    /**
     * Whether so many bytes may lie on the disk twice. They may take half of the way to the next limit: the warning of a filling
     * disk, the reserve of databases, that of rows, or the end.
     *
     * @param freeBytes what is free with only the first copy
     */
    boolean mayBorrow(long bytes, long freeBytes) {
        long limitBytes = LongStream.of(2 * rowReserveBytes, databaseReserveBytes(), rowReserveBytes, MIN_FREE_BYTES)
                .filter(limit -> limit <= freeBytes).max().orElse(freeBytes);
        return bytes <= (freeBytes - limitBytes) / 2 && (bytes <= MAX_STEP_BYTES || freeBytes - bytes >= firstLimitBytes());
    }

    private long firstLimitBytes() {
        return Math.max(MIN_FREE_BYTES, Math.max(reserveBytes, databaseReserveBytes()));
    }

    /** Databases stop half a reserve before rows do. */
    private long databaseReserveBytes() {
        return rowReserveBytes + Math.ceilDiv(rowReserveBytes, 2);
    }
}
