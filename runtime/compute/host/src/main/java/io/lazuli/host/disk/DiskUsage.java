package io.lazuli.host.disk;

/**
 * The space that a tree of files takes. A file with several names counts once.
 *
 * @param lengthBytes the sum of the lengths of its regular files
 * @param diskBytes the sum of {@link #entryBytes} for all its entries
 */
public record DiskUsage(long lengthBytes, long diskBytes) {

    /** The unit in which the kernel counts allocated blocks. */
    public static final long SECTOR_BYTES = 512;

    /** Sparse files can have lengths whose sum would overflow. */
    private static final long MAX_BYTES = 1L << 60;
    /** An empty directory has one such block, which does not count for the top of a tree. */
    private static final long EMPTY_DIRECTORY_BYTES = 4_096;
    private static final long XFS_MIN_LENGTH_BYTES = 64 << 10;
    private static final long XFS_MAX_AHEAD_BYTES = 8L << 30;

    /** Of an empty tree. */
    public static final DiskUsage NONE = new DiskUsage(0, 0);

    public DiskUsage {
        lengthBytes = Math.min(lengthBytes, MAX_BYTES);
        diskBytes = Math.min(diskBytes, MAX_BYTES);
    }

    /**
     * The larger of an entry's length and its allocated blocks.
     *
     * @param discountsXfs whether to leave out what XFS may have allocated ahead of a growing file: twice its length, up to 8 GiB
     */
    public static long entryBytes(long lengthBytes, long allocatedBytes, boolean discountsXfs) {
        boolean mayBeAhead = discountsXfs && lengthBytes >= XFS_MIN_LENGTH_BYTES;
        return Math.max(lengthBytes, allocatedBytes - (mayBeAhead ? 2 * Math.min(lengthBytes, XFS_MAX_AHEAD_BYTES / 2) : 0));
    }

    /** What the top directory adds to its tree, given its {@link #entryBytes}. So an empty tree takes nothing. */
    public static DiskUsage ofTop(long entryBytes) {
        return new DiskUsage(0, Math.max(0, entryBytes - EMPTY_DIRECTORY_BYTES));
    }

    /** Adds two sizes without an overflow. */
    static long sum(long oneBytes, long otherBytes) {
        return Math.min(Math.min(oneBytes, MAX_BYTES) + Math.min(otherBytes, MAX_BYTES), MAX_BYTES);
    }

    /** The sum of both. */
    public DiskUsage plus(DiskUsage other) {
        return new DiskUsage(lengthBytes + other.lengthBytes, diskBytes + other.diskBytes);
    }
}
