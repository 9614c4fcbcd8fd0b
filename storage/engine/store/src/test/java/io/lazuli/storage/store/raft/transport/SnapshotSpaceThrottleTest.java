package io.lazuli.storage.store.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SnapshotSpaceThrottleTest {

    private static final long ROOM_BYTES = 1 << 20;

    @Test
    void theDescriptionOfASnapshotNeedsNoRoomForAllThatTheLibraryAsksFor() {
        SnapshotSpaceThrottle throttle =
                new SnapshotSpaceThrottle(bytes -> Math.min(bytes, ROOM_BYTES), bytes -> bytes <= ROOM_BYTES);
        assertEquals(ROOM_BYTES, throttle.throttledByThroughput(Integer.MAX_VALUE));
        assertEquals(ROOM_BYTES, throttle.throttledByThroughput(ROOM_BYTES));
        assertEquals(0, throttle.throttledByThroughput(ROOM_BYTES + 1));
    }
}
