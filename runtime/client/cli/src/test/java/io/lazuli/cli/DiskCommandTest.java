package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskMarker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskCommandTest {

    @TempDir
    private Path root;

    @Test
    void onlyAnEmptyDirectoryOutsideOfOtherDisksIsMarked() throws IOException {
        Path disk = root.resolve("disk");
        assertSays(1, "mount the disk first", "add", disk);
        Path inner = Files.createDirectories(disk.resolve("lost+found"));
        assertSays(1, "is not empty: it has disk", "add", root);
        assertSays(1, "not mounted", "empty", disk);
        assertSays(0, "not-mounted", "list", disk);
        assertSays(0, "\"state\" : \"added\"", "add", disk, "--json");
        assertSays(1, "lies within", "add", inner);
        assertSays(0, "may be unplugged", "empty", disk, "--wait");
    }

    @Test
    void aDiskKeepsItsOwnerUntilItIsReassignedAndItsCloudAlways() throws IOException {
        DiskDirectory disk = new DiskDirectory(root);
        DiskMarker marker = DiskMarker.blank(new UUID(0, 1))
                .ownedBy(new UUID(0, 2), new DiskMarker.Owner(new UUID(0, 3), "node-1", "host:1", "/data"));
        disk.write(marker);
        assertSays(0, "Leave it plugged in", "empty", root);
        assertSays(0, "emptying", "list", root);
        assertSays(0, "is a disk of node-1", "add", root);
        assertTrue(disk.hasMarker(marker) && !disk.isEmptying());

        Path lock = Files.createDirectory(disk.chunks(marker.diskId())).resolve("lock");
        try (FileChannel node = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertTrue(node.lock().isValid());
            assertSays(1, "stop it first", "add", root, "--reassign");
        }
        assertSays(0, "Marked", "add", root, "--reassign");
        assertTrue(disk.hasMarker(marker.withoutOwner()));
    }

    private void assertSays(int status, String phrase, Object... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int ended = Main.run(new Console(new PrintStream(out), new PrintStream(out), false, 80),
                Stream.concat(Stream.of("--data", root, "disk"), Stream.of(words)).map(Object::toString).toArray(String[]::new));
        String said = out.toString(StandardCharsets.UTF_8);
        assertEquals(status, ended, said);
        assertTrue(said.contains(phrase), said);
    }
}
