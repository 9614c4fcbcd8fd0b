package io.lazuli.storage.chunk.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkPart;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of blobs' bytes that released versions wrote are read for ever, with or without their index. */
class ReleasedExtentTest {

    /** Written by commit 78f5267 under this name: the lines of an append blob that its write lane got. */
    private static final String FORMAT_1 = "00000002-026e70b13f1c2d2d.chunks";

    @Test
    void anExtentOfFormat1IsRead(@TempDir Path directory) throws Exception {
        Path extents = Files.createDirectory(directory.resolve("extents"));
        try (InputStream packed = ReleasedExtentTest.class.getResourceAsStream("/released/format-1-extent.gz");
                InputStream extent = new GZIPInputStream(packed)) {
            Files.copy(extent, extents.resolve(FORMAT_1));
        }
        try (DiskChunks chunks = new DiskChunks(directory, TestChunks.settings(8 << 20), Clock.system(), () -> 1L << 40)) {
            List<String> lines = new ArrayList<>();
            for (ChunkId id : TestChunks.await(chunks.ids(0, 0, Long.MAX_VALUE, null, 100))) {
                ChunkPart part = TestChunks.await(chunks.read(id, 0, 100, TestChunks.BUFFERS));
                lines.add(new String(TestChunks.take(part.buffer()), StandardCharsets.UTF_8).strip());
            }
            List<Integer> kept = List.of(1, 3, 4, 5, 8, 9, 10, 11, 14, 15, 16, 19);
            assertEquals(kept.stream().map(number -> "line " + number).toList(), lines);
        }
    }
}
