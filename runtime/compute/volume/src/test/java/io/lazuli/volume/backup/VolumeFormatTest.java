package io.lazuli.volume.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Item;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.volume.store.VolumeCounting;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class VolumeFormatTest {

    @Test
    void aVolumeWithAttributesHasItsOwnFormatWhichALowerLevelRefuses() {
        Item item = itemOf("pack:attributes");
        VolumeTransfer below =
                new VolumeTransfer(null, null, null, null, FormatLevel.at(FormatLevel.ATTRIBUTES - 1), null, null);

        assertEquals(1, itemOf("pack").properties().path("format").asInt());
        assertEquals(2, item.properties().path("format").asInt());
        assertTrue(assertThrows(BackupException.class, () -> below.check(item, null)).getMessage().contains("format level 31"));
    }

    @Test
    void aBackupTellsWhetherTheBlocksOfAVolumeCount() {
        assertFalse(VolumeItems.countsBlocks(itemOf("pack", UUID.randomUUID())));
        assertTrue(VolumeItems.countsBlocks(itemOf("pack", VolumeCounting.newId())));
    }

    private static Item itemOf(String reference) {
        return itemOf(reference, new UUID(1, 2));
    }

    private static Item itemOf(String reference, UUID id) {
        Volume volume = Volume.create(id, InstanceKey.parse("wiki/web/0"), new VolumeMount("data", "data", 100),
                new Volume.Owner("red", 1, 1, 1), 0);
        Snapshot snapshot = Snapshot.of(0, Snapshot.Cause.STOP, new SnapshotRoot(reference, 1, 1), "", "");
        return VolumeItems.itemOf(volume.append(snapshot), "", "");
    }
}
