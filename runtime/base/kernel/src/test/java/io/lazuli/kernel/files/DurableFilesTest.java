package io.lazuli.kernel.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {

    @Test
    void aNewDataDirectoryIsForItsOwnerOnlyAndAnExistingOneStays(@TempDir Path home) throws IOException {
        Path data = home.resolve("lib/data");
        DurableFiles.createPrivateDirectory(data);
        assertEquals("rwx------", permissions(data));
        assertEquals(permissions(Files.createDirectory(home.resolve("plain"))), permissions(data.getParent()));

        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-x---"));
        DurableFiles.createPrivateDirectory(data);
        assertEquals("rwxr-x---", permissions(data));
    }

    private static String permissions(Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
    }
}
