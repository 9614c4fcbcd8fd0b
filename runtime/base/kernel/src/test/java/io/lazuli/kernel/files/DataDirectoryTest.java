package io.lazuli.kernel.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as {@code up} wrote them when it named an absolute path, and files that a person edited. */
class DataDirectoryTest {

    @TempDir
    Path root;

    private Path original;
    private Path conf;

    @BeforeEach
    void writeAsUpDid() throws IOException {
        original = root.resolve("original").resolve("node-1");
        Path here = Files.createDirectories(root.resolve("here").resolve("node-1"));
        conf = here.resolve("node.conf");
        Files.writeString(conf, """
                # Written by 'lazuli up' when it added this node; never overwritten, so edit it freely.
                # Every key and its default: the reference.conf of each module, or README.md.
                lazuli {
                  mode = development
                  node {
                    id = "node-1"
                    data-dir = "%s"
                    host = "127.0.0.1"
                """.formatted(original));
    }

    @Test
    void theDirectoryOfTheFileIsItself() throws IOException {
        assertEquals(here(), DataDirectory.locate(conf, here().toString()));
        Path link = Files.createSymbolicLink(root.resolve("link"), here().getParent());
        assertEquals(here(), DataDirectory.locate(conf, link.resolve("node-1").toString()));
    }

    @Test
    void aMovedDirectoryKeepsItsData() throws IOException {
        Files.createFile(here().resolve("node.id"));
        assertEquals(here(), DataDirectory.locate(conf, original.toString()));
    }

    @Test
    void aCopyIsNotItsOriginal() throws IOException {
        Files.createDirectories(original);
        Files.createFile(original.resolve("node.conf"));
        Files.createFile(original.resolveSibling("cloud.lock"));
        assertEquals(here(), DataDirectory.locate(conf, original.toString()));
        Files.createFile(here().resolve("node.id"));
        assertEquals(here(), DataDirectory.locate(conf, original.toString()));
    }

    @Test
    void aDiskThatAPersonChoseIsUsedWhateverItIsCalled() throws IOException {
        Files.createFile(here().resolve("node.id"));
        Files.createDirectories(original);
        assertEquals(original, DataDirectory.locate(conf, original.toString()));
        Files.createFile(original.resolve("node.conf"));
        assertEquals(original, DataDirectory.locate(conf, original.toString()));
        Path other = root.resolve("disk");
        assertEquals(other, DataDirectory.locate(conf, other.toString()), "not used yet, so it may be missing");
    }

    @Test
    void aChosenDiskThatIsMissingIsNamed() throws IOException {
        Files.createFile(here().resolve("node.id"));
        Path disk = Files.createDirectories(original);
        assertFalse(DataDirectory.keepsElsewhere(conf));
        DataDirectory.remember(conf, disk);
        assertTrue(DataDirectory.wasUsed(conf, disk));
        Files.delete(disk);
        IOException missing = assertThrows(
                DataDirectory.MissingDiskException.class, () -> DataDirectory.locate(conf, disk.toString()));
        assertTrue(missing.getMessage().contains("are in " + disk), missing.getMessage());
    }

    @Test
    void withoutDataOnEitherSideNobodyGuesses() {
        assertThrows(DataDirectory.MissingDiskException.class, () -> DataDirectory.locate(conf, original.toString()));
    }

    @Test
    void aReplicaIsDataAndAnEmptyStoreIsNot() throws IOException {
        assertFalse(DataDirectory.hasReplicas(here()));
        Path group = Files.createDirectories(here().resolve("store").resolve("group-0"));
        assertFalse(DataDirectory.hasReplicas(here()));
        DurableFiles.replace(group.resolve("initial-peers"), "");
        assertTrue(DataDirectory.hasReplicas(here()));
    }

    @Test
    void aReplicaThatWasSetAsideOrHasLostAFileIsData() throws IOException {
        for (String kept : new String[] {"damaged-0", "diverged-0-1", "group-0/raft"}) {
            Path directory = Files.createDirectories(here().resolve("store").resolve(kept));
            assertTrue(DataDirectory.hasReplicas(here()), kept);
            Files.delete(directory);
        }
    }

    private Path here() {
        return conf.getParent();
    }
}
