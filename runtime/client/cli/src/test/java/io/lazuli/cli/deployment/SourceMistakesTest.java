package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceMistakesTest {

    @TempDir
    private Path folder;

    @Test
    void aMistypedFolderGetsItsNeighbourSuggested() throws IOException {
        Files.createDirectory(folder.resolve("shop"));

        assertEquals("there is no folder or file '" + folder + "/shpo'; did you mean '" + folder + "/shop'?",
                SourceMistakes.missing(folder + "/shpo").getMessage());
        assertEquals("there is no folder or file '" + folder + "/a/b'", SourceMistakes.missing(folder + "/a/b").getMessage());
        assertTrue(SourceMistakes.missing("nginx:1.27").getMessage().endsWith("write --image nginx:1.27"));
    }

    @Test
    void oneFileOfAnApplicationLeadsToItsFolder() throws IOException {
        assertTrue(refusalOf("Dockerfile").endsWith("write 'lazuli deploy " + folder + " --build'"));
        assertTrue(refusalOf("Dockerfile.prod")
                .endsWith("write 'lazuli deploy " + folder + " --dockerfile Dockerfile.prod'"));
        assertTrue(refusalOf("package.json").endsWith("write 'lazuli deploy " + folder + "'"));
    }

    @Test
    void aPackageMayHaveAnyName() throws IOException {
        Path file = folder.resolve("app.bin");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("index.html"));
        }

        assertDoesNotThrow(() -> SourceMistakes.refuseSingleFile(file.toString()));
    }

    private String refusalOf(String name) throws IOException {
        String file = Files.writeString(folder.resolve(name), "text").toString();
        return assertThrows(CliException.class, () -> SourceMistakes.refuseSingleFile(file)).getMessage();
    }
}
