package io.lazuli.storage.chunk.local;

import static io.lazuli.storage.chunk.local.TestChunks.append;
import static io.lazuli.storage.chunk.local.TestChunks.await;
import static io.lazuli.storage.chunk.local.TestChunks.content;
import static io.lazuli.storage.chunk.local.TestChunks.id;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.kernel.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveredChunksTest {

    private static final int BYTES = 100_000;
    /** Two chunks fit into an extent. */
    private static final LocalSettings SMALL_EXTENTS = TestChunks.settings(250_000);

    @TempDir
    private Path root;

    @Test
    void eachChunkIsTakenOnceFromWhereItIsUndamaged() throws Exception {
        fill("a", 1, 2, 3);
        fill("b", 4, 1, 2, 5);
        TestChunks.flip(TestChunks.extents(root.resolve("a")).getFirst(), 5_000);
        TestChunks.flip(TestChunks.extents(root.resolve("b")).getFirst(), 5_000);

        try (RecoveredChunks chunks = new RecoveredChunks(root.resolve("scratch"), SMALL_EXTENTS)) {
            chunks.writeTo(root.resolve("new"), 1);
            chunks.add(root.resolve("a"));
            chunks.add(root.resolve("b"));
            chunks.finish();
            assertEquals(new RecoveredChunks.Tally(4, 4L * BYTES, 2, 2), chunks.tally());
            assertFalse(chunks.holds(id(2, 4)));
        }
        assertEquals(2, TestChunks.extents(root.resolve("new")).size());
        try (DiskChunks chunks = open("new")) {
            for (int number : new int[] {1, 2, 3, 5}) {
                assertArrayEquals(content(id(2, number), BYTES), TestChunks.read(chunks, id(2, number), BYTES));
            }
            assertFalse(await(chunks.holds(id(2, 4))));
        }
    }

    @Test
    void theSurveyCountsEachChunkOnceAndTargetsGetSharesByWeight() throws Exception {
        fill("a", 1, 2, 3, 4);
        fill("b", 1, 2);
        Map<String, Long> weights = Map.of("none", 0L, "small", 1L, "large", 3L);
        try (RecoveredChunks chunks = new RecoveredChunks(root.resolve("scratch"), SMALL_EXTENTS)) {
            assertEquals(4, chunks.survey(List.of(root.resolve("a"), root.resolve("b"))).diskBytes() / BYTES);
            for (String name : weights.keySet()) {
                chunks.writeTo(root.resolve(name), weights.get(name));
            }
            chunks.add(root.resolve("a"));
            chunks.finish();
        }
        for (String name : weights.keySet()) {
            try (DiskChunks chunks = open(name)) {
                assertEquals(weights.get(name) * BYTES, chunks.status().chunkBytes());
            }
        }
    }

    private void fill(String node, int... numbers) throws Exception {
        try (DiskChunks chunks = open(node)) {
            for (int number : numbers) {
                await(append(chunks, id(2, number), content(id(2, number), BYTES)));
            }
        }
    }

    private DiskChunks open(String node) throws IOException {
        return new DiskChunks(
                root.resolve(node), TestChunks.settings(8 << 20), new ManualClock(TestChunks.BEGAN_MILLIS), () -> 1L << 40);
    }
}
