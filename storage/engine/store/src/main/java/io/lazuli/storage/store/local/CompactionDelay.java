package io.lazuli.storage.store.local;

import io.lazuli.storage.store.disk.DiskCapacity.Level;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides when the automatic compaction of rows and logs starts after a replica was opened. On a disk that is low on room a
 * pending compaction may take the last free byte, and then the rest of the node cannot open its files. It cannot wait for room
 * without a limit, because only compaction frees the space of single deleted rows. Any thread may use this.
 */
final class CompactionDelay {

    static final long MAX_DELAY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private OptionalLong openedAtNanos = OptionalLong.empty();

    synchronized void opened(long nowNanos) {
        openedAtNanos = OptionalLong.of(nowNanos);
    }

    /** Returns true once after an opening: as soon as the disk has ample room, or the longest delay has passed. */
    synchronized boolean ends(Level level, long nowNanos) {
        if (openedAtNanos.isEmpty() || level != Level.AMPLE && nowNanos - openedAtNanos.getAsLong() < MAX_DELAY_NANOS) {
            return false;
        }
        openedAtNanos = OptionalLong.empty();
        return true;
    }
}
