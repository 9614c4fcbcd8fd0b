package io.lazuli.sync.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.sync.remote.Blocks.Block;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentChunkerTest {

    private static final int MIB = 1 << 20;

    @TempDir
    Path directory;

    /** If this fails, every large file that was synced before would travel again. */
    @Test
    void theBlocksOfAFileAreTheSameInEveryRelease() throws IOException {
        assertEquals("M7v1UoYrSQ96csOzrd7S", Blocks.hash(cut(random(1, 9 * MIB))));
    }

    @Test
    void anInsertionOrGrowthChangesOnlyTheBlocksAroundIt() throws IOException {
        byte[] before = random(2, 12 * MIB);
        List<Block> known = cut(before);
        for (int at : List.of(0, 5 * MIB + 17, before.length)) {
            byte[] after = ByteBuffer.allocate(before.length + 1_000).put(before, 0, at).put(random(at, 1_000))
                    .put(before, at, before.length - at).array();
            assertTrue(cut(after).stream().filter(block -> !known.contains(block)).count() <= 3, "at " + at);
        }
    }

    @Test
    void contentWithoutCutsGivesBlocksOfTheLargestSize() throws IOException {
        assertEquals(List.of((long) MIB, (long) MIB, 3L), cut(new byte[2 * MIB + 3]).stream().map(Block::lengthBytes).toList());
        assertEquals(List.of(), cut(new byte[0]));
    }

    /** It asks for more than there is, as of a file that has shrunk. */
    private List<Block> cut(byte[] bytes) throws IOException {
        List<Block> blocks = new ArrayList<>();
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        try (FileChannel file = FileChannel.open(Files.write(directory.resolve("file"), bytes))) {
            ContentChunker chunker = new ContentChunker(file, bytes.length + bytes.length % 2);
            for (byte[] block = chunker.next(); block.length > 0; block = chunker.next()) {
                blocks.add(new Block(Blocks.hash(block), block.length));
                joined.write(block);
            }
        }
        assertArrayEquals(bytes, joined.toByteArray());
        return blocks;
    }

    private static byte[] random(long seed, int size) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }
}
