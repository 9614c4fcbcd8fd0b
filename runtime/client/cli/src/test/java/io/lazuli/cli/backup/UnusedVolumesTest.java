package io.lazuli.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.volume.VolumeApi.Snapshot;
import io.lazuli.api.volume.VolumeApi.Summary;
import io.lazuli.backup.work.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnusedVolumesTest {

    private static final long SNAPSHOT_MILLIS = 1_800_000_000_123L;
    private static final Item ITEM = new Item(ItemKind.VOLUME, "", "wiki/web/0/data",
            TransferJson.object().put(Item.SNAPSHOT_AT, Instant.ofEpochMilli(SNAPSHOT_MILLIS).toString()),
            TransferJson.object(), "");

    private Duration slept = Duration.ZERO;

    @Test
    void aVolumeThatNoNodeHoldsHasAllWritesAtOnce() {
        assertTrue(hasAllWrites(volume("in-use", null, SNAPSHOT_MILLIS, null, null)));
        assertEquals(Duration.ZERO, slept);
    }

    @Test
    void theVolumeOfAStoppedOrRemovedDeploymentHasAllWrites() {
        assertTrue(hasAllWrites(stopped()));
        assertTrue(hasAllWrites(volume("removed", "a", SNAPSHOT_MILLIS, null, null)));
    }

    @Test
    void aVolumeThatIsUsedOrInTroubleMayLackWrites() {
        for (String state : List.of("in-use", "moving", "waiting", "lost")) {
            assertFalse(hasAllWrites(volume(state, "a", SNAPSHOT_MILLIS, null, null)), state);
        }
        assertFalse(hasAllWrites(volume("unused", "a", SNAPSHOT_MILLIS, null, "the cloud is full")));
    }

    @Test
    void theSnapshotOfAStopJustBeforeTheBackupIsNoticed() {
        assertFalse(hasAllWrites(stopped(), volume("unused", "a", SNAPSHOT_MILLIS + 1, null, null)));
        assertFalse(hasAllWrites(stopped(), volume("unused", "a", SNAPSHOT_MILLIS, 1L, null)));
    }

    private boolean hasAllWrites(Summary volume) {
        return hasAllWrites(volume, volume);
    }

    private boolean hasAllWrites(Summary first, Summary later) {
        slept = Duration.ZERO;
        Ticker ticker = new Ticker() {
            @Override
            public long nanos() {
                return slept.toNanos();
            }

            @Override
            public void sleep(Duration time) {
                slept = slept.plus(time);
            }
        };
        return new UnusedVolumes(() -> null, () -> List.of(slept.equals(UnusedVolumes.REPORT_DELAY) ? later : first), ticker)
                .hasAllWrites(ITEM);
    }

    private static Summary stopped() {
        return volume("unused", "a", SNAPSHOT_MILLIS, null, null);
    }

    private static Summary volume(String state, String node, long newestMillis, Long unsavedSinceMillis, String problem) {
        return new Summary("wiki", "web", 0, "data", "id", "default", "data", state, node, null, 0, 1, 0,
                new Snapshot(1, newestMillis, 0, "stop", 0, 0, 1, null, ""), 0, unsavedSinceMillis, null, problem, false, null,
                null, null);
    }
}
