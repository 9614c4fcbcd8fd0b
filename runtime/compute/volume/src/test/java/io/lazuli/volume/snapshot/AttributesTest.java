package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.SnapshotRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
