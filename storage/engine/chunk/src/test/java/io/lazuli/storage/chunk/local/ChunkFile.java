package io.lazuli.storage.chunk.local;

import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The kinds of files in a node's directory of chunks, and what can happen to them. */
public enum ChunkFile {
    EXTENT("extents/.*\\.chunks"),
    TABLE("index/\\d+\\.sst"),
    MANIFEST("index/MANIFEST-\\d+"),
    CURRENT("index/CURRENT"),
    WRITE_AHEAD_LOG("index/\\d+\\.log"),
    OPTIONS("index/OPTIONS-\\d+"),
    IDENTITY("index/IDENTITY"),
    INFO_LOG("index/LOG(\\.old\\.\\d+)?"),
    LOCK("index/LOCK|lock");

    /** What happens to a file. */
    public enum Damage { CHANGE, TRUNCATE, ZERO, DELETE }

    private final String pattern;

    ChunkFile(String pattern) {
        this.pattern = pattern;
    }

    /** Damages one file of this kind, and returns it. An empty file that is changed gets a byte. */
    public Path damage(Path directory, Damage damage, Random random) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.filter(file -> directory.relativize(file).toString().matches(pattern)).sorted().toList();
        }
        Path file = files.get(random.nextInt(files.size()));
        byte[] bytes = Arrays.copyOf(Files.readAllBytes(file), (int) Math.max(1, Files.size(file)));
        int at = random.nextInt(bytes.length);
        switch (damage) {
            case CHANGE -> {
                bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                Files.write(file, bytes);
            }
            case TRUNCATE -> Files.write(file, Arrays.copyOf(bytes, at));
            case ZERO -> Files.write(file, new byte[bytes.length]);
            case DELETE -> Files.delete(file);
        }
        return file;
    }

    /** Copies the files of a node as they are at this moment. Of one that runs, this is what a kill leaves. */
    public static Path copy(Path from, Path to) throws IOException {
        DiskChunksHistoryTest.copy(from.resolve("index"), to.resolve("index"));
        DiskChunksHistoryTest.copy(from.resolve("extents"), to.resolve("extents"));
        Files.createFile(to.resolve("lock"));
        return to;
    }

    /** Prints the seed, which {@code -Dlazuli.seed} sets. */
    public static Random random() {
        return new Random(TestSeed.get());
    }
}
