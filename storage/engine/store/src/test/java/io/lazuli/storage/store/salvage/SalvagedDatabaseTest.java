package io.lazuli.storage.store.salvage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/** RocksDB writes the files, in the formats of rows and of logs. */
class SalvagedDatabaseTest {

    private static final int KEYS = 3_000;

    private final Random random = new Random(TestSeed.get());

    @Test
    void everyKeyOutsideTheNamedRangesIsRightWhateverHappensToAFile(@TempDir Path root) throws Exception {
        for (int format = 5; format <= 6; format++) {
            Path directory = root.resolve("format-" + format);
            Map<String, Integer> written = write(directory, format);
            assertEquals(List.of(), check(directory, written).lost());
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(one -> one.toString().matches(".*(\\.sst|MANIFEST-.*|CURRENT)"))
                        .sorted().toList()) {
                    byte[] sound = Files.readAllBytes(file);
                    byte[] changed = sound.clone();
                    changed[random.nextInt(sound.length)] ^= 1;
                    Files.write(file, changed);
                    assertTrue(check(directory, written).soundShare() > 0.8);
                    Files.write(file, Arrays.copyOf(sound, random.nextInt(sound.length)));
                    check(directory, written);
                    Files.delete(file);
                    check(directory, written);
                    Files.write(file, sound);
                }
            }
        }
    }

    private Map<String, Integer> write(Path directory, int format) throws Exception {
        RocksDB.loadLibrary();
        TreeMap<String, Integer> written = new TreeMap<>();
        try (Options options = new Options().setCreateIfMissing(true).setCompressionType(CompressionType.LZ4_COMPRESSION)
                        .setTableFormatConfig(new BlockBasedTableConfig().setFormatVersion(format));
                RocksDB rocks = RocksDB.open(options, directory.toString());
                FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
            for (int file = 0; file < 3; file++) {
                for (int i = 0; i < KEYS; i++) {
                    int number = random.nextInt(KEYS);
                    byte[] value = new byte[random.nextInt(300)];
                    if (number < KEYS / 2) {
                        random.nextBytes(value);
                    }
                    if (i % 500 == 0) {
                        rocks.deleteRange(bytes(key(number)), bytes(key(number + 20)));
                        written.subMap(key(number), key(number + 20)).clear();
                    } else if (i % 5 == 0) {
                        rocks.delete(bytes(key(number)));
                        written.remove(key(number));
                    } else {
                        rocks.put(bytes(key(number)), value);
                        written.put(key(number), Arrays.hashCode(value));
                    }
                }
                rocks.flush(flush);
            }
        }
        return written;
    }

    private static SalvagedDatabase check(Path directory, Map<String, Integer> written) throws Exception {
        SalvagedDatabase database = SalvagedDatabase.ofListedFiles(directory);
        Map<String, Integer> found = new TreeMap<>();
        database.scan(KeyRange.ALL, (key, value) -> found.put(new String(key, StandardCharsets.UTF_8), Arrays.hashCode(value)));
        List<KeyRange> lost = database.lost();
        for (int number = 0; number < KEYS; number++) {
            String key = key(number);
            if (lost.stream().noneMatch(range -> range.contains(bytes(key)))) {
                assertEquals(written.get(key), found.get(key), key);
            }
        }
        return database;
    }

    private static String key(int number) {
        return "key-" + (10_000 + number);
    }

    private static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }
}
