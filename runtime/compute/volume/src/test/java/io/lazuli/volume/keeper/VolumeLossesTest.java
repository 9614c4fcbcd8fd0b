package io.lazuli.volume.keeper;

import static io.lazuli.volume.keeper.KeeperCloud.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.cluster.NodeApi.Loss;
import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.api.cluster.NodeDisk.DiskEntry;
import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class VolumeLossesTest {

    @AutoClose
    private KeeperCloud cloud;
    private KeeperCloud.Node first;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cloud = new KeeperCloud(directory);
        first = cloud.node("first");
        first.run(version(1));
        first.program.write("last");
    }

    @Test
    void aFormerHolderIsNeededAfterAFailoverUntilItHasStoredItsDirectory() throws Exception {
        assertLoss("holds the volume wiki/web/0/data", true, find(true, ownDisk()));
        assertEquals(List.of(), find(false, Optional.empty()));
        first.crash();
        cloud.changeHome(VolumeHome::released);
        assertLoss("stranded snapshot", false, find(false, ownDisk()));
        cloud.node("second").run(version(1));
        assertLoss("stranded snapshot", true, find(true, ownDisk()));
        assertLoss("stranded snapshot", false, find(false, Optional.empty()));
        assertLoss("stranded snapshot", false, find(false, disk(new DiskEntry("volumes", DiskEntry.LINK, ""))));

        first.run(null);

        assertEquals("last", cloud.textOf(cloud.snapshots(Cause.STRANDED).getFirst()));
        assertEquals(List.of(), find(true, Optional.empty()));
    }

    @Test
    void theRecordsAloneTellOfAFailoverThatNoNodeHasClaimed() throws Exception {
        first.assign(null);
        first.crash();
        cloud.changeHome(VolumeHome::abandoned);
        assertLoss("stranded snapshot", false, find(false, Optional.empty()));
        // A restore releases it once more.
        cloud.changeHome(VolumeHome::released);
        assertLoss("stranded snapshot", false, find(false, Optional.empty()));

        cloud.storageWorks = false;
        first.settle();
        assertLoss("stranded snapshot", false, find(false, Optional.empty()));
        cloud.storageWorks = true;
        first.settle();

        assertEquals("last", cloud.textOf(cloud.snapshots(Cause.STRANDED).getFirst()));
        assertEquals(List.of(), find(false, Optional.empty()));
    }

    @Test
    void aDirectoryThatHasMovedIsNoLossUnlessItsMarkerOrItsSnapshotIsDamaged() throws Exception {
        cloud.changeHome(home -> home.movingTo(""));
        first.run(null);
        assertEquals(List.of(), find(false, ownDisk()));
        assertEquals(List.of(), find(false, Optional.empty()));

        assertLoss("only copy", false, find(false, diskWith(cloud.volume().id(), "{")));
        assertLoss("only copy", false, find(false, diskWith(cloud.volume().id(), "")));
        cloud.catalog.update(cloud.volume(), volume -> volume.withHistory(volume.history().withDamage("a pack is missing")));
        assertLoss("only copy", false, find(false, ownDisk()));
    }

    @Test
    void aDirectoryWithoutARecordIsALossButThatOfADeletedVolumeIsNot() throws IOException {
        cloud.catalog.update(cloud.volume(), volume -> volume.withRetention(Volume.Retention.DELETED));

        assertEquals(List.of(), find(false, ownDisk()));
        assertEquals(List.of(), find(false, diskWith("0123.deleted", marker())));
        assertLoss("/data/volumes/stranded-1 may have the only copy of files of the volume wiki/web/0/data", false,
                find(true, diskWith("stranded-1", marker())));
        assertLoss("of a volume", false, find(true, disk(new DiskEntry("volumes", DiskEntry.UNREADABLE, ""))));
    }

    @Test
    void filesThatWaitForANewVolumeAreALoss() {
        cloud.catalog.update(cloud.volume(), volume -> volume.withRetention(Volume.Retention.DELETED));

        assertEquals(List.of(), find(true, disk(new DiskEntry("host/takeovers", DiskEntry.EMPTY_DIRECTORY, ""))));
        assertLoss("/data/host/takeovers may have the only copy", false,
                find(true, disk(new DiskEntry("host/takeovers", DiskEntry.DIRECTORY, ""))));
    }

    private List<Loss> find(boolean up, Optional<NodeDisk> disk) {
        return new VolumeLosses(cloud.catalog.all(), "first", up).find(disk);
    }

    private String marker() throws IOException {
        return Files.readString(first.top().resolve(NodeDisk.MARKER));
    }

    private Optional<NodeDisk> ownDisk() throws IOException {
        return diskWith(cloud.volume().id(), marker());
    }

    private static Optional<NodeDisk> diskWith(String name, String marker) {
        String top = "volumes/" + name;
        return disk(new DiskEntry(top, DiskEntry.DIRECTORY, ""), new DiskEntry(top + "/data", DiskEntry.DIRECTORY, ""),
                new DiskEntry(top + "/" + NodeDisk.MARKER, DiskEntry.FILE, marker));
    }

    private static Optional<NodeDisk> disk(DiskEntry... entries) {
        return Optional.of(new NodeDisk("/data", 0, List.of(entries)));
    }

    private static void assertLoss(String text, boolean pending, List<Loss> losses) {
        assertEquals(List.of(pending), losses.stream().map(Loss::pending).toList(), losses.toString());
        assertTrue(losses.getFirst().text().contains(text), losses.toString());
    }
}
