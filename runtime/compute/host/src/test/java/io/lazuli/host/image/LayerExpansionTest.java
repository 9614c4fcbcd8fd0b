package io.lazuli.host.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.JvmOfUser;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestSeed;
import io.lazuli.testsupport.TestTar;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Layers of random shapes that expand beyond what a node has. */
@Tag(Area.CONTAINERS)
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES})
class LayerExpansionTest extends LayerFixture {

    private static final long DISK_BYTES = 12 << 20;
    private static final int RECORD_BYTES = 512;

    @Test
    void aLayerThatOutgrowsTheDiskIsRefusedAndLeavesTheReserveFree() throws IOException {
        Random random = new Random(TestSeed.get());
        LongAccumulator leastFreeBytes = new LongAccumulator(Math::min, DISK_BYTES);
        ImageLayers node = new ImageLayers(data, this, new LayerDisk(() -> {
            long free = DISK_BYTES - Long.parseLong(shell("du -sB1 . | cut -f1"));
            leastFreeBytes.accumulate(free);
            return free;
        }, RESERVE_BYTES), () -> ids);

        // Each file has a byte at least, and so takes a block on any file system.
        for (int maxFileBytes : List.of(2, 10_000, 3 << 20, 30 << 20)) {
            TestTar tar = new TestTar();
            for (long bytes = 0; bytes < 2 * DISK_BYTES; ) {
                byte[] content = new byte[random.nextInt(maxFileBytes / 2, maxFileBytes)];
                tar.file("d" + random.nextInt(100) + "/" + bytes, 0644, content);
                bytes += Math.max(content.length, 4_096);
            }
            String digest = image(random.nextBoolean() ? tar.gzip() : Zstd.compress(tar.bytes()));
            String refusal = assertThrows(IOException.class, () -> node.acquire(PROJECT, digest)).getMessage();
            assertTrue(refusal.contains("too little free space"), refusal);
            assertEquals("", shell("find host/layers -mindepth 1 ! -name '*.image' ! -name tmp"));
        }
        assertTrue(leastFreeBytes.get() > RESERVE_BYTES, leastFreeBytes::toString);
    }

    @Test
    void endlessEntriesAndHeadersAreRefusedWithinASmallHeap() throws Exception {
        Path output = data.resolve("output");
        Files.writeString(data.resolve("seed"), Long.toString(TestSeed.get()));
        Process node = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx80m", "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), JvmOfUser.class.getName(),
                getClass().getName(), "readEndlessLayers")
                .directory(data.toFile()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertEquals(0, node.waitFor(), Files.readString(output));
        } finally {
            node.destroyForcibly();
        }
    }

    /** It runs in the JVM with the small heap. */
    static void readEndlessLayers(Path directory) throws IOException {
        Random random = new Random(Long.parseLong(Files.readString(directory.resolve("seed"))));
        String name = "n".repeat(random.nextInt(240));
        String path = "/d".repeat(random.nextInt(1, 1_900));
        for (IntFunction<TestTar> entry : List.<IntFunction<TestTar>>of(
                i -> new TestTar().file(i + name, ""),
                i -> new TestTar().directory(i + name, 0755),
                i -> new TestTar().file(i + path, ""),
                i -> new TestTar().symlink(i + name, path),
                i -> new TestTar().file(i + "/.wh." + name, ""))) {
            assertRefused("too many files", i -> {
                byte[] archive = entry.apply(i).bytes();
                return Arrays.copyOf(archive, archive.length - 2 * RECORD_BYTES);
            });
        }
        // This is the header of a long name without the entry that should follow it.
        byte[] named = new TestTar().file(name + "n".repeat(random.nextInt(100, 100_000)), "").bytes();
        assertRefused("headers of more than", i -> Arrays.copyOf(named, named.length - 3 * RECORD_BYTES));
    }

    private static void assertRefused(String reason, IntFunction<byte[]> parts) {
        InputStream endless = new SequenceInputStream(new Enumeration<InputStream>() {
            private int count;

            @Override
            public boolean hasMoreElements() {
                return true;
            }

            @Override
            public InputStream nextElement() {
                return new ByteArrayInputStream(parts.apply(count++));
            }
        });
        // The reader stays open, because closing this stream would go through all its parts.
        String refusal = assertThrows(IOException.class, () -> {
            LayerReader reader = LayerReader.of(endless);
            LayerTree tree = new LayerTree(entry -> { });
            while (true) {
                tree.add(reader.next().orElseThrow());
            }
        }).getMessage();
        assertTrue(refusal.contains(reason), refusal);
    }
}
