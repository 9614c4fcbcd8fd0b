package io.lazuli.storage.store.raft.transport;

import com.alipay.sofa.jraft.storage.SnapshotThrottle;

/**
 * Pauses the download of a snapshot while the disk has no space for its next piece. The library fails the replica if a piece
 * cannot be written, but retries soon if it is throttled to zero.
 */
public final class SnapshotSpaceThrottle implements SnapshotThrottle {

    /** The library asks for so much when it fetches the description of a snapshot, which is small and goes to memory. */
    private static final long UNLIMITED = Integer.MAX_VALUE;

    private final SnapshotThrottle pace;
    private final LogSpaceGuard spaceGuard;

    public SnapshotSpaceThrottle(SnapshotThrottle pace, LogSpaceGuard spaceGuard) {
        this.pace = pace;
        this.spaceGuard = spaceGuard;
    }

    @Override
    public long throttledByThroughput(long bytes) {
        return spaceGuard.hasRoomFor(bytes == UNLIMITED ? 0 : bytes) ? pace.throttledByThroughput(bytes) : 0;
    }
}
