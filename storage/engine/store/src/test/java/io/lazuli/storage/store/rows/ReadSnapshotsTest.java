package io.lazuli.storage.store.rows;

import static java.util.function.Function.identity;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReadSnapshotsTest {

    private final List<String> released = new ArrayList<>();
    private final ReadSnapshots<String> snapshots = new ReadSnapshots<>(released::add);

    @Test
    void readersOfOneMomentShareASnapshot() {
        snapshots.keepAndRead(1, "first", 0, identity());
        assertEquals("first", snapshots.keepAndRead(1, "second", 0, identity()));
        assertEquals(List.of("second"), released);
    }

    @Test
    void aSnapshotStaysUntilItIsIdle() {
        snapshots.keepAndRead(1, "used", 0, identity());
        snapshots.keepAndRead(2, "idle", 0, identity());
        assertEquals(Optional.of("used"), snapshots.read(1, 1, identity()));
        assertTrue(snapshots.dropIdle(ReadSnapshots.MAX_IDLE_NANOS));
        assertEquals(List.of("idle"), released);
        assertFalse(snapshots.dropIdle(ReadSnapshots.MAX_IDLE_NANOS + 1));
        assertEquals(List.of("idle", "used"), released);
    }

    @Test
    void ofTooManyTheLeastRecentlyUsedGoes() {
        for (int id = 0; id <= ReadSnapshots.MAX_KEPT; id++) {
            snapshots.keepAndRead(id, "s" + id, 0, identity());
            assertEquals(Optional.of("s0"), snapshots.read(0, 0, identity()));
        }
        assertEquals(List.of("s1"), released);
        assertEquals(Optional.empty(), snapshots.read(1, 0, identity()));
    }

    @Test
    void noSnapshotIsReleasedWhileItIsRead() {
        List<String> meanwhile = snapshots.keepAndRead(1, "read", 0, snapshot -> {
            snapshots.dropAll();
            return List.copyOf(released);
        });
        assertEquals(List.of(), meanwhile);
        assertEquals(List.of("read"), released);
    }
}
