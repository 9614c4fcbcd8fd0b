package io.lazuli.storage.chunk.node;

import static io.lazuli.storage.chunk.node.ChunkCloud.awaitThat;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskMarker;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.disks.DiskOwnership;
import io.lazuli.storage.chunk.disks.DiskSettings;
import io.lazuli.storage.chunk.disks.MultiDiskChunks;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a further disk, beside two others that can repair it. */
@Tag(Area.SPREAD)
class FurtherDiskRepairTest {

    @TempDir
    private Path root;

    @Test
    void theCopiesOfAnUnmountedDiskAreMadeAnewAndCountOnceWhenItReturns() throws Exception {
        Path disk = Files.createDirectory(root.resolve("disk"));
        new DiskDirectory(disk).write(DiskMarker.blank(new UUID(2, 2)));
        try (ChunkCloud cloud = new ChunkCloud("")) {
            LocalChunks local = cloud.startStorage(1, () -> open(cloud, disk)).local;
            cloud.startStorage(2);
            cloud.startStorage(3);
            cloud.voters(0, 1, 2, 3);
            cloud.plan(SlotMember.State.ACTIVE, 1, 2, 3);
            cloud.reconcile();
            awaitThat("the disk is in use", () -> local.disks().get(1).state().serves());
            List<ChunkId> ids = new ArrayList<>();
            Random random = ChunkCloud.random();
            for (int i = 0; i < 40; i++) {
                ids.add(ChunkId.of(ChunkCloud.write(cloud.node(2).store(), 0, ChunkCloud.content(random, 1_000)), 0));
            }
            cloud.awaitOnHoldersOnly(ids);
            awaitThat("the disk has chunks", () -> local.disks().get(1).usedBytes() > 0);

            Path away = Files.move(disk, root.resolve("away"));
            awaitThat("the disk is offline", () -> !local.disks().get(1).state().serves());
            cloud.awaitOnHoldersOnly(ids);

            Files.move(away, disk);
            awaitThat("the disk is back", () -> local.disks().get(1).state().serves());
            awaitThat("the duplicates are gone", () -> local.slotDigests().equals(cloud.node(2).local.slotDigests()));
        }
    }

    private LocalChunks open(ChunkCloud cloud, Path disk) throws IOException {
        Path data = root.resolve("data");
        return MultiDiskChunks.open(data.resolve("chunks"), cloud.settings().local(),
                new DiskSettings(List.of(disk), 1L << 30, 60_000, 60_000, 20, 30_000),
                new DiskOwnership(data, ChunkCloud.id(1), "raft-1", false), Clock.system(), new NodeWarnings());
    }
}
