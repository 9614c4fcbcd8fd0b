package io.lazuli.kernel.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterKeyFileTest {

    private final Random random = new Random(TestSeed.get());
    private final MasterKey first = MasterKey.random(random);
    private final MasterKey second = MasterKey.random(random);
    private Path file;

    @BeforeEach
    void name(@TempDir Path directory) {
        file = directory.resolve(MasterKeyFile.NAME);
    }

    @Test
    void onlyItsOwnerCanReadAWrittenFile() throws IOException {
        assertEquals(List.of(), MasterKeyFile.read(file));
        MasterKeyFile.write(file, List.of(first, second));
        assertEquals(List.of(first, second), MasterKeyFile.read(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals(List.of(file), DurableFiles.list(file.getParent()));
    }

    @Test
    void itIsReadAsEditorsAndOtherToolsSaveIt() throws IOException {
        for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            Files.writeString(file, "\uFEFF# ours\r\n " + first.line() + " \r\n\r\n" + second.base64(),
                    Charset.forName(encoding));
            assertEquals(List.of(first, second), MasterKeyFile.read(file), encoding);
        }
    }

    @Test
    void damageNeverGivesAnotherKeyAndNoMessageQuotesOne() throws IOException {
        for (int round = 0; round < 300; round++) {
            StringBuilder line = new StringBuilder(first.line());
            int at = random.nextInt(line.length());
            switch (round % 3) {
                case 0 -> line.setLength(at);
                case 1 -> line.deleteCharAt(at);
                default -> line.setCharAt(at, (char) (line.charAt(at) ^ (1 << random.nextInt(7))));
            }
            Files.writeString(file, line);
            String message = assertThrows(MasterKeyFile.Damaged.class, () -> MasterKeyFile.read(file)).getMessage();
            assertFalse(message.contains(first.base64().substring(0, 8)), message);
        }
    }

    @Test
    void mergedFilesEndWithTheNewestKey() {
        assertEquals(List.of(first, second), MasterKeyFile.merged(List.of(List.of(first), List.of(), List.of(first, second))));
    }

    @Test
    void aKeyIsNeitherPrintedNorLeftInABundle() {
        assertFalse(first.toString().contains(first.base64()));
        String scrubbed = new Redactor(ConfigFactory.empty(), Map.of(), List.of()).scrub("found " + first.line());
        assertTrue(scrubbed.endsWith(first.id() + ":" + Redactor.HIDDEN), scrubbed);
    }
}
