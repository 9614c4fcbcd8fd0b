package io.lazuli.volume.keeper;

import static io.lazuli.volume.keeper.KeeperCloud.version;
import static io.lazuli.volume.snapshot.NodeWithIds.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.volume.snapshot.NodeWithIds;
import io.lazuli.volume.snapshot.TarImport;
import io.lazuli.volume.snapshot.tar.TarEntry;
import io.lazuli.volume.snapshot.tar.TarWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Area.CONTAINERS)
@Needs({Prerequisite.MOUNTS, Prerequisite.UIDMAP, Prerequisite.USER_NAMESPACES})
class ImageVolumeTest {

    private static final InstanceSpec IMAGE = version(2, ImageOptions.of("db", "sha256:0", Map.of(), 80), KeeperCloud.DATA);

    @Test
    void aVolumeFollowsItsRoleToAnImageThroughFailoversAndBack(@TempDir Path directory) throws Exception {
        NodeWithIds.FIRST.run(directory, getClass(), "follow");
    }

    @Test
    void aStartWithoutSubordinateIdsLosesNothingEvenAfterAFailover(@TempDir Path directory) throws Exception {
        NodeWithIds.WITHOUT_RANGE.run(directory, getClass(), "awaitIds");
    }

    /** A JVM keeps its ids, so the note comes and goes instead. */
    static void awaitIds(Path directory) throws Exception {
        try (KeeperCloud cloud = new KeeperCloud(directory)) {
            KeeperCloud.Node node = cloud.node("only");
            node.run(IMAGE);
            node.program.write("late");
            Path note = startWithoutIds(node);
            assertTrue(cloud.volume().home().lost().contains("intact"));
            assertFalse(cloud.volume().home().lost().contains("usermod"));
            Files.delete(note);
            node.settle();
            assertEquals("late", node.program.read());
            assertEquals("", cloud.volume().home().lost());

            startWithoutIds(node);
            Snapshot owned = snapshotWithOwners(cloud, directory);
            cloud.catalog.update(cloud.volume(), now -> now.append(owned).withHome(now.home().released()));
            node.settle();
            node.settle();
            assertEquals(List.of(node.top()), LocalVolume.allIn(node.top().getParent()));
            Files.delete(note);
            node.crash();
            node.settle();
            assertEquals("late", cloud.textOf(cloud.snapshots(Cause.STRANDED).getFirst()));

            startWithoutIds(node);
            assertEquals("late", Files.readString(node.top().resolve("data/page")));
        }
    }

    private static Path startWithoutIds(KeeperCloud.Node node) throws Exception {
        Path note = Files.writeString(node.top().resolve("ids"), "user ids 200000:65536 and group ids 200000:65536\n");
        node.crash();
        node.settle();
        assertNull(node.program);
        return note;
    }

    private static Snapshot snapshotWithOwners(KeeperCloud cloud, Path directory) throws IOException {
        byte[] header = TarWriter.header(new TarEntry(new byte[] {'a'}, TarEntry.FILE, 0600, 0, 0, new byte[0], 999, 999));
        var tar = new ByteArrayInputStream(Arrays.copyOf(header, 3 * header.length));
        return Snapshot.of(0, Cause.MANUAL,
                TarImport.store(cloud.packs, Optional.empty(), "", tar, 1_000, true, cloud.level, directory, "default"), "", "");
    }

    static void follow(Path directory) throws Exception {
        try (KeeperCloud cloud = new KeeperCloud(directory)) {
            KeeperCloud.Node first = cloud.node("first");
            KeeperCloud.Node second = cloud.node("second");
            first.run(version(1));
            assertEquals(0, ProcessHandle.current().children().count());
            first.run(IMAGE);
            shell(first.top(), "printf saved > data/page; chmod -R go= data; chown -R 1000:51 data");
            cloud.advance(Duration.ofMinutes(1));
            first.settle();

            failOver(cloud, first, second);
            changeIds(cloud, second);
            Path recovered = directory.resolve(VolumeRecovery.DIRECTORY);
            assertEquals(Optional.empty(), SurvivingDirectory.read(second.top()).copyTo(recovered, Optional.empty()));
            assertSaved(recovered.resolve(cloud.volume().id()));
            assertTrue(VolumeRecovery.bytesOfImages(directory).get(cloud.volume().id()) > 0);
            VolumeRecovery.deleteCopiesOfImages(directory);
            assertEquals(Map.of(), VolumeRecovery.bytesOfImages(directory));
            second.attach(version(1).asJob().withVolumeVersion(VolumeVersion.NONE)).attachment.close();
            assertSaved(second.top());

            second.run(version(3));
            assertEquals("saved", second.program.read());
            assertFalse(Files.exists(second.top().resolve("ids")));
        }
    }

    private static void failOver(KeeperCloud cloud, KeeperCloud.Node from, KeeperCloud.Node to) throws Exception {
        shell(from.top(), "printf late > data/page");
        cloud.changeHome(VolumeHome::released);
        to.run(IMAGE);
        from.run(null);
        assertSaved(to.top());
        assertEquals("late", cloud.textOf(cloud.snapshots(Cause.STRANDED).getFirst()));
        assertFalse(Files.exists(from.top()));
    }

    private static void changeIds(KeeperCloud cloud, KeeperCloud.Node node) throws Exception {
        Path note = node.top().resolve("ids");
        assertEquals("user ids 200000:65536 and group ids 200000:65536\n", Files.readString(note));
        Files.writeString(note, "user ids 100000:65536 and group ids 100000:65536\n");
        node.crash();
        node.settle();
        assertNull(node.program);
        assertTrue(cloud.volume().home().lost().contains("100000:65536"));

        cloud.changeHome(VolumeHome::released);
        node.settle();
        node.settle();
        assertSaved(node.top());
        assertEquals("saved", shell(node.top().getParent(), "cat stranded-*/data/page"));
    }

    private static void assertSaved(Path top) throws IOException {
        assertEquals("1000:51 700\n1000:51 600\nsaved", shell(top, "stat -c '%u:%g %a' data data/page; cat data/page"));
        assertTrue(Files.exists(top.resolve("ids")));
    }
}
