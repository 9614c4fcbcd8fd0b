package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class AttributesTest extends VolumeFixture {

    private static final byte[] VALUE = {1, 0, -1};

    @Test
    void filesDirectoriesPipesAndTheTopKeepTheirAttributesAndAcls() throws IOException {
        Path file = writeFile("d/file", 10);
        Files.createLink(data.resolve("twin"), file);
        for (Path path : List.of(data, file.getParent(), file)) {
            TestAttributes.set(path, "user.oc.id", VALUE);
            TestAttributes.set(path, Acl.ACCESS_ATTRIBUTE, TestAttributes.acl(random, 33));
        }
        TestAttributes.set(Trees.createPipe(data.resolve("pipe")), Acl.ACCESS_ATTRIBUTE, TestAttributes.acl(random, 34));
        TestAttributes.set(data, Acl.DEFAULT_ATTRIBUTE, TestAttributes.acl(random, 35));
        Trees.setMode(file, 0440);

        assertRoundTrip();

        assertEquals("0100ff", TestAttributes.describe(copy.resolve("twin")).get("user.oc.id"));
        assertFalse(reader().hasOwners(), "the ids of the machine need no subordinate ids");
        assertEquals(base.get(), capture(trackedCopy));
    }

    @Test
    void aRestoredEntryInheritsNoAclAndItsDirectoryKeepsItsOwn() throws IOException {
        writeFile("d/new/file", 10);
        TestAttributes.set(data.resolve("d"), Acl.DEFAULT_ATTRIBUTE, TestAttributes.acl(random, 33));
        assertRoundTrip();
        TrackedDirectory.deleteTree(copy.resolve("d/new"));
        TestAttributes.set(copy, Acl.DEFAULT_ATTRIBUTE, TestAttributes.acl(random, 34));
        writeFile("file", 10);

        assertRoundTrip();

        assertEquals(Map.of(), TestAttributes.describe(copy.resolve("d/new/file")));
    }

    @Test
    void aRestoreChangesNoAttributeOfAnInodeWithANameOutside() throws IOException {
        Path file = writeFile("file", 10);
        SnapshotRoot plain = capture();
        Path outside = Files.createLink(temp.resolve("outside"), file);
        TestAttributes.set(file, "user.a", VALUE);
        capture();

        tracked.restore(packs, plain);

        assertEquals(List.of(0, 1), List.of(TestAttributes.describe(file).size(), TestAttributes.describe(outside).size()));
    }

    @Test
    @SuppressWarnings("try")
    void aFileThatTurnsIntoALinkDuringScansGivesNoAttributeFromOutside() throws Exception {
        Path outside = Files.createFile(temp.resolve("outside"));
        TestAttributes.set(outside, "user.secret", VALUE);
        try (AutoCloseable unused = writers.repeat(() -> {
            Path next = temp.resolve("next");
            if (Files.isSymbolicLink(data.resolve("file"))) {
                TestAttributes.set(Files.createFile(next), "user.a", VALUE);
            } else {
                Files.createSymbolicLink(next, outside);
            }
            Files.move(next, data.resolve("file"), StandardCopyOption.ATOMIC_MOVE);
        })) {
            for (int round = 0; round < 100; round++) {
                trackedCopy.restore(packs, capture());
                Path restored = copy.resolve("file");
                if (Files.isRegularFile(restored, LinkOption.NOFOLLOW_LINKS)) {
                    assertEquals(Map.of("user.a", "0100ff"), TestAttributes.describe(restored));
                }
            }
        }
        assertEquals(Map.of("user.secret", "0100ff"), TestAttributes.describe(outside));
    }

    @Test
    void whileAttributesCannotBeSpooledTheVolumeIsMeasuredAndOnlyCapturesFail() throws IOException {
        TestAttributes.set(writeFile("d/file", 10), "user.a", VALUE);
        Files.delete(state);

        assertEquals(10, tracked.measureBytes());
        FileSystemException failure = assertThrows(FileSystemException.class, this::capture);
        assertEquals(data.resolve("d/file").toString(), failure.getFile());

        Files.createDirectory(state);
        assertRoundTrip();
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    @Needs({Prerequisite.MOUNTS, Prerequisite.TMPFS_ATTRIBUTES})
    void aRestoreRemovesAttributesBeyondTheLimitsAndKeepsTheFilesThatItCan() throws Exception {
        NodeWithIds.ROOT.run(temp, getClass(), "restoreBeyondLimits");
    }

    /** ext4 cannot hold so many. tmpfs can, from Linux 6.6 on. */
    static void restoreBeyondLimits(Path shared) throws Exception {
        AttributesTest volume = new AttributesTest();
        volume.temp = Files.createDirectory(shared.resolve("tmpfs"));
        assertEquals(0, new ProcessBuilder("mount", "-t", "tmpfs", "tmpfs", volume.temp.toString()).start().waitFor());
        volume.open();
        Path large = volume.writeFile("large", 10);
        Path unlistable = volume.writeFile("unlistable", 10);
        SnapshotRoot root = volume.capture();
        List<String> before = Trees.describe(volume.data);
        Object inode = Files.getAttribute(large, "unix:ino");
        for (int i = 0; i < 300; i++) {
            TestAttributes.set(large, "user." + i, new byte[1000]);
            TestAttributes.set(unlistable, "user." + "n".repeat(240) + i, VALUE);
        }
        assertEquals(20, volume.tracked.measureBytes());

        volume.tracked.restore(volume.packs, root);

        Trees.assertSame(before, volume.data);
        assertEquals(inode, Files.getAttribute(large, "unix:ino"));
        assertEquals(root, volume.capture());
    }

    @Test
    void valuesThatChangeOftenLeaveASmallSpoolAndTheOthersIntact() throws IOException {
        Path busy = writeFile("busy", 10);
        try (Index index = new Index(data, state, new VolumeOwners(temp.resolve("ids")), "red", SMALL)) {
            index.tree.keepAttributes();
            for (int round = 0; round < 1000; round++) {
                TestAttributes.set(busy, "user.a", Trees.bytes(random, 3000));
                if (round % 50 == 1) {
                    TestAttributes.set(round == 1 ? data : writeFile("f" + round, 1), "user.a", Trees.bytes(random, round));
                }
                new Scan(index.tree, false).refresh();
            }
            assertTrue(index.tree.spool.lengthBytes() < AttributeSpool.TOLERATED_GARBAGE_BYTES + 50_000);
            index.tree.checkAttributes();
            try (Capture capture = new Capture(List.of(new DirectoryCapture(index, packs, base, false)), writers, "red")) {
                trackedCopy.restore(packs, capture.run().getFirst());
            }
        }
        Trees.assertSame(Trees.describe(data), copy);
    }

    @Test
    void onlyASnapshotWithAttributesHasTheNewFormat() throws IOException {
        Path file = writeFile("d/file", 10);
        writeFile("other", 10);
        TestAttributes.set(file, "user.a", VALUE);
        capture();
        writeFile("other", 20);
        assertTrue(Manifest.read(packs, capture()).hasAttributes());

        TestAttributes.remove(file, "user.a");
        assertFalse(Manifest.read(packs, capture()).hasAttributes());
        assertFalse(SnapshotReader.hasAttributes(base.get()));
    }

    @Test
    void belowTheirLevelAttributesAreLeftAloneAndThenTheyAreAChange() throws IOException {
        reopenWithoutAttributes(SMALL);
        Path file = writeFile("d/file", 10);
        TestAttributes.set(file, "user.a", VALUE);
        assertFalse(Manifest.read(packs, capture()).hasAttributes());
        tracked.restore(packs, base.get());
        assertEquals(Map.of("user.a", "0100ff"), TestAttributes.describe(file));
        assertFalse(tracked.mayHaveChanged(writers));

        tracked.keepAttributes();

        assertTrue(tracked.mayHaveChanged(writers));
        assertRoundTrip();
    }

    @Test
    void aNodeThatHasNotHeardOfTheLevelDropsNoAttributesOfItsSnapshot() throws IOException {
        TestAttributes.set(writeFile("d/file", 10), "user.a", VALUE);
        SnapshotRoot root = capture();

        reopenWithoutAttributes(SMALL);
        assertEquals(root, capture());

        reopenWithoutAttributes(SMALL);
        tracked.restore(packs, root);
        base = Optional.empty();
        assertRoundTrip();
    }
}
