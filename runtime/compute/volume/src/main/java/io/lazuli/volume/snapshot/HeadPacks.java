package io.lazuli.volume.snapshot;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Sizes the packs of a durable volume's frequent snapshots. Small ones are stored as short-lived. A large one takes disk space
 * for a day after its deletion, so a day's worth of them may have only twice the volume's length. New files always fit into that,
 * and a database that is overwritten all the time does not. For one thread.
 */
final class HeadPacks {

    private static final int LENGTHS_PER_DAY = 2;
    /** Of one snapshot. More would hold up the store's other writes. */
    private static final long MAX_SHORT_LIVED_BYTES = 16 << 20;
    private static final double DAY_NANOS = TimeUnit.DAYS.toNanos(1);

    private final LongSupplier nowNanos;
    private long agedNanos;
    private double largeBytes;
    private long budgetBytes;
    private long shortLivedBytes;

    HeadPacks(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
        this.agedNanos = nowNanos.getAsLong();
    }

    /** Begins a snapshot of files with this sum of lengths. */
    void begin(long lengthBytes) {
        long now = nowNanos.getAsLong();
        budgetBytes = LENGTHS_PER_DAY * lengthBytes;
        largeBytes = Math.max(0, largeBytes - budgetBytes * ((now - agedNanos) / DAY_NANOS));
        agedNanos = now;
        shortLivedBytes = 0;
    }

    /** The size at which the next pack is full. */
    int packBytes(int usualBytes) {
        return largeBytes + usualBytes <= budgetBytes || shortLivedBytes >= MAX_SHORT_LIVED_BYTES ? usualBytes
                : Math.min(usualBytes, PackStore.MAX_SHORT_LIVED_BYTES);
    }

    /** Counts a pack that is full or the last. */
    void count(int packBytes) {
        if (isShortLived(packBytes)) {
            shortLivedBytes += packBytes;
        } else {
            largeBytes += packBytes;
        }
    }

    static boolean isShortLived(int packBytes) {
        return packBytes <= PackStore.MAX_SHORT_LIVED_BYTES;
    }
}
