package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CentralDirectoryTest {

    @TempDir
    Path directory;

    /** From 65,535 entries on an archive has the Zip64 format. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 66_000})
    void theSizeIsFoundBeforeAComment(int entries) throws IOException {
        Path zip = directory.resolve("many.zip");
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)))) {
            out.setComment("PK\5\6 looks like an end record, but is a comment");
            for (int i = 0; i < entries; i++) {
                out.putNextEntry(new ZipEntry(Integer.toString(100_000 + i)));
            }
        }
        assertEquals(entries * (ZipFile.CENHDR + 6L), CentralDirectory.sizeBytes(zip));
    }

    @Test
    void anyBytesGiveASizeWithinTheFile() throws IOException {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of("PK\5\6", "PK\6\6", "\0\0\0\0", "\1", "\377");
        for (int round = 0; round < 300; round++) {
            String text = random.ints(round, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            Path file = Files.writeString(directory.resolve("odd-" + round), text, StandardCharsets.ISO_8859_1);
            long bytes = CentralDirectory.sizeBytes(file);
            assertTrue(bytes >= 0 && bytes <= text.length(), "round " + round);
        }
    }
}
