package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.Arrays;

/** Reads files from start to end, and writes the blocks and maps that differ from a former map. */
final class BlockMapWriter {

    interface Input {

        /** Returns false to end the reading. */
        boolean read(long position, byte[] bytes, int lengthBytes) throws IOException;

        default boolean isHole(long position, long lengthBytes) {
            return false;
        }
    }

    /** @param isWhole if not, the map is only good as the former one of another reading */
    record Result(Chunk map, boolean isWhole) {}

    private final Chunk.Source source;
    private final Chunk.Sink blocks;
    private final Chunk.Sink maps;
    private final byte[] leaf = new byte[BlockMaps.LEAF_BYTES];
    private Input input;
    private long fileBytes;
    private boolean isWhole;

    BlockMapWriter(Chunk.Source source, Chunk.Sink blocks, Chunk.Sink maps) {
        this.source = source;
        this.blocks = blocks;
        this.maps = maps;
    }

    Result write(Input file, long lengthBytes, Chunk former) throws IOException {
        Limits.checkLength(lengthBytes);
        input = file;
        fileBytes = lengthBytes;
        isWhole = true;
        int level = BlockMaps.levelOf(lengthBytes);
        Chunk map = write(BlockMaps.cutTo(source, former, level), level, 0);
        return new Result(map, isWhole);
    }

    private Chunk write(Chunk former, int level, long position) throws IOException {
        long lengthBytes = Math.min(BlockMaps.spanBytes(level), fileBytes - position);
        if (lengthBytes <= 0 || (level > 0 && fileBytes > leaf.length && input.isHole(position, lengthBytes))) {
            return null;
        }
        if (isWhole && (level == 1 || fileBytes <= BlockMaps.BLOCK_BYTES)) {
            Tasks.checkInterrupt();
            isWhole = input.read(position, leaf, (int) lengthBytes);
        }
        if (!isWhole) {
            return former;
        }
        if (level == 0) {
            int offset = (int) (position % leaf.length);
            Chunk block = BlockMaps.blockOf(leaf, offset, (int) lengthBytes);
            if (Chunk.haveSameBytes(block, former)) {
                return former;
            }
            return block == null ? null : blocks.write(block, leaf, offset);
        }
        Chunk[] before = BlockMaps.children(source, former, level);
        Chunk[] after = new Chunk[before.length];
        for (int i = 0; i < after.length; i++) {
            after[i] = write(before[i], level - 1, position + i * BlockMaps.spanBytes(level - 1));
        }
        return Arrays.equals(before, after) ? former : BlockMaps.write(maps, after, level);
    }
}
