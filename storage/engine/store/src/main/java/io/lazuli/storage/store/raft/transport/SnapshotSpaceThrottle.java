package io.lazuli.storage.store.raft.transport;

import com.alipay.sofa.jraft.storage.SnapshotThrottle;

/**
 * Lets a snapshot that is being fetched wait while the disk has no room for its next piece: the library fails the
 * replica if a piece cannot be written, and asks again soon if it may copy nothing now.
 */
public final class SnapshotSpaceThrottle implements SnapshotThrottle {

    /** The library asks for so much when it fetches the description of a snapshot, which is small and goes to memory. */
    private static final long UNLIMITED = Integer.MAX_VALUE;

    private final SnapshotThrottle pace;
    private final LogSpaceGuard room;

    public SnapshotSpaceThrottle(SnapshotThrottle pace, LogSpaceGuard room) {
        this.pace = pace;
        this.room = room;
    }

    @Override
    public long throttledByThroughput(long bytes) {
        return room.hasRoomFor(bytes == UNLIMITED ? 0 : bytes) ? pace.throttledByThroughput(bytes) : 0;
    }
}
