package io.lazuli.host.disk;

/**
 * What the files of a role take on a disk.
 *
 * @param countedBytes the sum of {@link DiskUsage#entryBytes}
 * @param allocatedBytes their blocks alone. Only these tell growth, because a sparse file can be filled without getting longer
 */
record HeldSpace(long countedBytes, long allocatedBytes) {

    static final HeldSpace NONE = of(0);

    /** Of files that have no holes, or whose holes are unknown. */
    static HeldSpace of(long bytes) {
        return new HeldSpace(bytes, bytes);
    }

    HeldSpace plus(HeldSpace other) {
        return new HeldSpace(
                DiskUsage.sum(countedBytes, other.countedBytes), DiskUsage.sum(allocatedBytes, other.allocatedBytes));
    }
}
