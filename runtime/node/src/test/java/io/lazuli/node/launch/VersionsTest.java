package io.lazuli.node.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.kernel.files.VersionDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Staging and selecting, with versions whose launcher only describes itself. */
class VersionsTest {

    private static final int LEVEL = 23;

    @TempDir
    private Path directory;
    private Path source;
    private VersionDirectory versions;

    @BeforeEach
    void makeVersion() throws IOException {
        source = Files.createDirectories(directory.resolve("lazuli-2/bin")).getParent();
        versions = VersionDirectory.of(Files.createDirectory(directory.resolve("data")));
        Files.writeString(source.resolve("build.properties"), "version=2.0\n");
        understand("2 to 24");
    }

    @Test
    void aVersionIsUnpackedWithItsLinksAndModes() throws Exception {
        Files.createSymbolicLink(source.resolve("link"), Path.of("bin/lazuli"));
        assertTrue(source.resolve("bin/lazuli").toFile().setExecutable(true));
        Path archive = pack();

        assertEquals("2.0", stage(archive, FileDigest.of(archive), 1));
        Path home = versions.home(FileDigest.of(archive));
        assertTrue(Files.isExecutable(home.resolve("link")));
        assertEquals(List.of(home), DurableFiles.list(versions.root()));
    }

    @Test
    void whatCannotRunHereIsRefused() throws Exception {
        understand("2 to 22");
        assertRefused("take a newer version", pack());
        understand("24 to 30");
        assertRefused("a version in between", pack());
        Files.writeString(source.resolve("bin/lazuli"), "echo no JDK; exit 1\n");
        assertRefused("no JDK", pack());
        Files.writeString(source.resolve("build.properties"), "platform=linux-vax\n");
        assertRefused("is for linux-vax", pack());
    }

    @Test
    void aBadArchiveOrTooLittleRoomLeavesNothing() throws Exception {
        Path archive = pack();
        assertFails("checksum", () -> stage(archive, "0".repeat(64), 1));
        assertFails("MiB are free", () -> stage(archive, FileDigest.of(archive), 1L << 58));
        assertRefused("damaged", Files.write(archive, Arrays.copyOf(Files.readAllBytes(archive), 100)));
        assertRefused("no tar.gz", Files.writeString(archive, "text"));
        Files.createSymbolicLink(source.resolve("link"), Path.of("../other"));
        assertRefused("leads out", pack());
        assertEquals(List.of(), DurableFiles.list(versions.root()));
    }

    @Test
    void aLaterInstallationWinsUnlessItUnderstandsLess() {
        VersionDirectory.Selection selection = new VersionDirectory.Selection("a".repeat(64), 24, "1.0");
        assertTrue(selection.overrides("1.0", 24));
        assertTrue(selection.overrides("1.1", 23));
        assertFalse(selection.overrides("2.1", 24));
    }

    @Test
    void theSelectionKeepsItsFormAndItsVersion() throws IOException {
        String kept = "a".repeat(64);
        Files.createDirectories(versions.home(kept));
        Files.createDirectories(versions.home("b".repeat(64)));
        versions.select(new VersionDirectory.Selection(kept, 24, "1.0 2027"));
        assertEquals(kept + " 24 1.0 2027\n", Files.readString(versions.root().resolve("current")));
        assertEquals("installed 0 1.0 2027\n", Files.readString(versions.root().resolve("previous")));

        versions.retainOnly(kept);
        assertEquals(Set.of("current", kept), Set.of(versions.root().toFile().list()));
        versions.retainOnly(VersionDirectory.INSTALLED);
        assertEquals(List.of(), DurableFiles.list(versions.root()));
    }

    @Test
    void nobodyRunsVersionsThatAnotherUserCanChange() throws IOException {
        int owner = (int) Files.getAttribute(Files.createDirectory(versions.root()), "unix:uid");
        versions.requireOwner(owner);
        assertFails("start the node as that user", () -> versions.requireOwner(owner + 1));
        Files.setPosixFilePermissions(versions.root().getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThrows(IOException.class, () -> versions.requireOwner(0));
    }

    private void understand(String levels) throws IOException {
        Files.writeString(source.resolve("bin/lazuli"), "echo version: 2.0; echo format levels: " + levels + "\n");
    }

    private Path pack() throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-czf", "new.tar.gz", "lazuli-2").directory(directory.toFile()).start();
        assertEquals(0, tar.waitFor());
        return directory.resolve("new.tar.gz");
    }

    private String stage(Path archive, String sha256, long sizeBytes) throws IOException {
        return new Staging(versions).stage(sha256, sizeBytes, file -> Files.copy(archive, file), LEVEL);
    }

    private void assertRefused(String reason, Path archive) {
        assertFails(reason, () -> stage(archive, FileDigest.of(archive), 1));
    }

    private static void assertFails(String reason, Executable work) {
        String message = assertThrows(IOException.class, work).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
