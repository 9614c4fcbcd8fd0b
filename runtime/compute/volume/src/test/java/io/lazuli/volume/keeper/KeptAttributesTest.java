package io.lazuli.volume.keeper;

import static io.lazuli.volume.keeper.KeeperCloud.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.volume.snapshot.NodeWithIds;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.snapshot.TestAttributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A volume whose file has got an attribute, and was stored, below the format level of attributes. */
@EnabledOnOs(OS.LINUX)
class KeptAttributesTest {

    private static final Map<String, String> ATTRIBUTES = Map.of("user.oc.id", "07");

    @AutoClose
    private KeeperCloud cloud;
    private KeeperCloud.Node first;
    private KeeperCloud.Node second;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cloud = new KeeperCloud(directory, FormatLevel.ATTRIBUTES - 1);
        first = cloud.node("first");
        second = cloud.node("second");
        first.run(version(1));
        TestAttributes.set(pageOn(first), "user.oc.id", new byte[] {7});
        cloud.advance(Duration.ofMinutes(1));
        first.settle();
        assertFalse(newestHasAttributes());
    }

    @Test
    void aDrainThatHasBegunBeforeTheLevelKeepsThem() throws Exception {
        cloud.changeHome(home -> home.movingTo("second"));
        second.run(version(1));
        cloud.level.learn(FormatLevel.ATTRIBUTES);

        first.settle();
        second.settle();
        first.settle();

        assertFalse(Files.exists(first.top()));
        assertEquals(ATTRIBUTES, TestAttributes.describe(pageOn(second)));
    }

    @Test
    void theNextPeriodicSnapshotHasThemAlthoughNothingHasChanged() throws Exception {
        cloud.level.learn(FormatLevel.ATTRIBUTES);
        cloud.advance(Duration.ofMinutes(1));
        first.settle();

        assertTrue(newestHasAttributes());
    }

    @Test
    void aStoppedVolumeIsStoredOnceMore() throws Exception {
        first.run(null);
        cloud.level.learn(FormatLevel.ATTRIBUTES);
        first.settle();
        assertTrue(newestHasAttributes());

        int commits = cloud.store.commits().size();
        first.crash();
        first.settle();
        assertEquals(commits, cloud.store.commits().size());
    }

    @Test
    void aStrandedSnapshotHasThem() throws Exception {
        cloud.level.learn(FormatLevel.ATTRIBUTES);
        cloud.changeHome(VolumeHome::released);
        second.run(version(1));
        first.run(null);

        assertTrue(SnapshotReader.hasAttributes(cloud.snapshots(Cause.STRANDED).getFirst().root()));
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    @Needs(Prerequisite.MOUNTS)
    void aFileSystemWithoutAttributesGetsNoVolumeThatHasSome(@TempDir Path shared) throws Exception {
        NodeWithIds.ROOT.run(shared, getClass(), "refuse");
    }

    static void refuse(Path shared) throws Exception {
        Path ramfs = Files.createDirectory(shared.resolve("second"));
        assertEquals(0, new ProcessBuilder("mount", "-t", "ramfs", "ramfs", ramfs.toString()).inheritIO().start().waitFor());
        KeptAttributesTest test = new KeptAttributesTest();
        test.start(shared);
        test.moveToRamfs();

        Optional<String> failure = SurvivingDirectory.read(test.first.top()).copyTo(ramfs.resolve("recovered"), Optional.empty());
        assertTrue(failure.isPresent(), "a recovery reports them too");
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    @Needs({Prerequisite.MOUNTS, Prerequisite.TMPFS_ATTRIBUTES})
    void attributesBeyondALimitStopSnapshotsAndMovesButNotTheInstance(@TempDir Path shared) throws Exception {
        NodeWithIds.ROOT.run(shared, getClass(), "passLimit");
    }

    /** ext4 cannot hold so many. tmpfs can, from Linux 6.6 on. */
    static void passLimit(Path shared) throws Exception {
        Path tmpfs = Files.createDirectory(shared.resolve("tmpfs"));
        assertEquals(0, new ProcessBuilder("mount", "-t", "tmpfs", "tmpfs", tmpfs.toString()).inheritIO().start().waitFor());
        KeptAttributesTest test = new KeptAttributesTest();
        test.start(tmpfs);
        test.moveWithLargeAttributes();
    }

    private void moveWithLargeAttributes() throws Exception {
        for (int i = 0; i < 3; i++) {
            TestAttributes.set(pageOn(first), "user." + i, new byte[60_000]);
        }
        cloud.level.learn(FormatLevel.ATTRIBUTES);
        cloud.advance(Duration.ofMinutes(1));
        first.settle();
        String problem = cloud.volume().usage().problem();
        assertTrue(problem.contains("128 KiB"), problem);
        first.run(null);
        first.run(version(1));
        assertNotNull(first.program);

        cloud.changeHome(home -> home.movingTo("second"));
        second.run(version(1));
        first.settle();
        second.settle();
        assertNotNull(first.program);
        assertNull(second.program);

        TestAttributes.removeAll(pageOn(first));
        TestAttributes.set(pageOn(first), "user.oc.id", new byte[] {7});
        cloud.advance(Duration.ofMinutes(5));
        first.settle();
        second.settle();
        assertEquals(ATTRIBUTES, TestAttributes.describe(pageOn(second)));
    }

    private void moveToRamfs() throws Exception {
        // The copy ahead has no attributes yet, so the volume is released.
        cloud.changeHome(home -> home.movingTo("second"));
        second.run(version(1));
        cloud.level.learn(FormatLevel.ATTRIBUTES);
        first.settle();
        second.settle();
        first.run(null);
        assertNull(second.program);
        assertRefusedAndKept();

        cloud.changeHome(VolumeHome::staying);
        second.run(null);
        first.run(version(1));
        cloud.changeHome(home -> home.movingTo("second"));
        second.settle();
        first.settle();
        assertNotNull(first.program, "a failed copy ahead stops nothing");
        assertRefusedAndKept();
    }

    private void assertRefusedAndKept() throws IOException {
        String problem = cloud.volume().usage().problem();
        assertTrue(problem.contains("cannot hold a file's extended attributes") && problem.endsWith("--replace'"), problem);
        assertEquals(ATTRIBUTES, TestAttributes.describe(pageOn(first)));
    }

    private boolean newestHasAttributes() {
        return SnapshotReader.hasAttributes(cloud.volume().newest().orElseThrow().root());
    }

    private static Path pageOn(KeeperCloud.Node node) {
        return node.top().resolve("data/page");
    }
}
