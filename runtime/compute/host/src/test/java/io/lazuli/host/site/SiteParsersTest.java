package io.lazuli.host.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.ZipIndex;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteParsersTest {

    private static final long SEED = TestSeed.get();

    private final Random random = new Random(SEED);

    @TempDir
    Path directory;

    private String mix(String... parts) {
        return random.ints(random.nextInt(5), 0, parts.length).mapToObj(i -> parts[i]).collect(Collectors.joining());
    }

    @Test
    void whatAZipHoldsIsReadBackAlsoWithZip64ACommentAndALaunchScript() throws IOException {
        for (int round = 0; round < 30; round++) {
            Map<String, String> written = new HashMap<>();
            SiteZip zip = new SiteZip();
            for (int i = random.nextInt(5); i >= 0; i--) {
                String name = mix("a/", "\u00e4", " ") + i;
                written.put(name, mix("text", "\u20ac").repeat(random.nextInt(5_000)));
                zip = random.nextBoolean() ? zip.file(name, written.get(name)) : zip.stored(name, written.get(name));
            }
            Path plain = zip.write(directory.resolve("zip"), random.nextBoolean() ? Zip64Mode.Always : Zip64Mode.Never, mix("c"));
            Path file = Files.writeString(directory.resolve("jar"), mix("#!/bin/sh\n"));
            Files.write(file, Files.readAllBytes(plain), StandardOpenOption.APPEND);
            assertEquals(written, contents(file));
        }
    }

    @Test
    void aDamagedZipIsReadOrFailsAsInput() throws IOException {
        byte[] whole = Files.readAllBytes(new SiteZip().file("a", "one").write(directory.resolve("zip"), Zip64Mode.Always, ""));
        int refused = 0;
        for (int round = 0; round < 300; round++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                contents(Files.write(directory.resolve("damaged"), damaged));
            } catch (IOException e) {
                refused++;
            }
        }
        assertTrue(refused > 0);
    }

    @Test
    void aRangeLiesWithinItsFile() {
        for (int round = 0; round < 5_000; round++) {
            String header = "bytes=" + mix("-", "-", "0", "7", "99999999999999999999", ",", " ");
            long fileBytes = random.nextInt(100);
            ByteRange.of(header, fileBytes).ifPresent(range -> assertTrue(
                    range.first() >= 0 && range.bytes() >= 0 && range.first() + range.bytes() <= fileBytes, header));
        }
    }

    private static Map<String, String> contents(Path zip) throws IOException {
        Map<String, ZipIndex.Entry> entries = new HashMap<>();
        ZipIndex.read(zip, entries::put);
        Map<String, String> contents = new HashMap<>();
        for (Map.Entry<String, ZipIndex.Entry> entry : entries.entrySet()) {
            contents.put(entry.getKey(), new String(entry.getValue().head(1 << 20), UTF_8));
        }
        return contents;
    }
}
