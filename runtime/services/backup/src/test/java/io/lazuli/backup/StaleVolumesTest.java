package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StaleVolumesTest extends RepositoryFixture {

    private static final String NAME = "web/web/0/data";

    private final Instant snapshotAt = ticker.now().minus(Duration.ofHours(3));

    @Test
    void aStaleVolumeIsNamedAndRestoresWithItsAge() {
        setVolume(NAME, "node-2 is away");

        Generation made = backup().generation();

        assertEquals(Map.of(NAME, "node-2 is away; its newest snapshot is of " + snapshotAt), made.staleVolumes());
        assertFalse(made.summary("command", "", "").coversCloud());
        MemoryCloud target = empty();
        assertEquals("has its state of " + snapshotAt + ", 3 hours before the backup; it is STALE, and may lack later writes",
                new RestoreOptions().into(target).volumes().get(NAME));
        assertEquals(cloud.data(), target.data());
    }

    @Test
    void earlierReleasesReadTheMarkAsAGapOfNoItem() {
        setVolume(NAME, "node-2 is away");
        backup();

        Manifest manifest = Manifests.read(destination).readable().getFirst().manifest();

        assertEquals(2, manifest.version());
        assertEquals(Set.of("any unstored writes of stale volume " + NAME), manifest.gaps().keySet());
    }

    @Test
    void aConfirmedVolumeLeavesTheBackupWhole() {
        setVolume(NAME, "");
        assertEquals(Map.of(), backup().generation().gaps());
        assertEquals("has its state of " + snapshotAt, new RestoreOptions().into(empty()).volumes().get(NAME));
    }

    @Test
    void aCloudOfAnEarlierVersionCannotVouchForItsVolumes() {
        setVolume(NAME, null);
        assertTrue(backup().generation().staleVolumes().get(NAME).contains("earlier version"));
        assertTrue(new RestoreOptions().into(empty()).volumes().get(NAME).contains("STALE"));
    }

    @Test
    void theSourceCanVouchOnlyForVolumesOfWhichTheCloudTellsNothing() {
        setVolume(NAME, null);
        setVolume("web/web/1/data", "node-2 is away");
        BackupSource vouching = new BackupSource() {
            @Override
            public Checkpoint checkpoint() {
                return cloud.checkpoint();
            }

            @Override
            public boolean hasAllWrites(Item volume) {
                return true;
            }
        };

        assertEquals(Set.of("web/web/1/data"), backup(vouching, destination).generation().staleVolumes().keySet());
    }

    @Test
    void aBackupOfAnEarlierReleaseIsNotCalledStale() {
        setVolume(NAME, null);
        backUpWithoutMarks();
        assertEquals("has its state of " + snapshotAt, new RestoreOptions().into(empty()).volumes().get(NAME));
    }

    @Test
    void aStaleVolumeThatAnEarlierCommandLineHasNotMarkedPushesOutNoWholeBackup() {
        String whole = backup().generation().id();
        setVolume(NAME, "node-2 is away");
        String unmarked = backUpWithoutMarks();

        on(destination).prune(1, QUIET);

        assertEquals(List.of(whole, unmarked), generations(destination));
        assertTrue(new RestoreOptions().into(empty()).volumes().get(NAME).contains("STALE"));
    }

    @Test
    void pruningKeepsTheLastWholeBackupsAndFewOthersWhateverTheirGaps() {
        backup();
        String older = backup().generation().id();
        String newer = backup().generation().id();
        for (int i = 0; i < 6; i++) {
            setVolume(NAME + i, "it is full");
            backup();
        }
        List<String> all = generations(destination);

        on(destination).prune(2, QUIET);

        assertEquals(List.of(older, newer, all.get(all.size() - 2), all.getLast()), generations(destination));
        assertWhole(destination);
    }

    /** @param staleCause null as from a node of an earlier version */
    private void setVolume(String name, String staleCause) {
        ObjectNode properties = TransferJson.object().put(Item.DEPLOYMENT, "web").put(Item.SNAPSHOT_AT, snapshotAt.toString());
        if (staleCause != null) {
            properties.put(Item.STALE_CAUSE, staleCause);
        }
        Item item = new Item(ItemKind.VOLUME, "", name, properties, TransferJson.object(), "");
        cloud.items.put(StoredItem.keyOf(item), new MemoryCloud.Held(item, blobs(cloud, 2)));
    }

    private String backUpWithoutMarks() {
        String id = backup().generation().id();
        Manifest made = Manifests.read(destination).readable().getLast().manifest();
        destination.delete(Manifests.fileOf(id));
        return Manifests.write(destination, new Manifest(made.format(), Manifest.VERSION, made.run(), made.cloud(), made.from(),
                made.to(), made.selection(), made.accounts(), made.secrets(), made.encryption(), made.totals(), made.items(),
                Map.of()));
    }
}
