package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.Arrays;

/** A file's content is a radix tree over its blocks. A chunk of level n covers 32 to the power of n blocks. */
final class BlockMaps {

    static final int BLOCK_BYTES = 4096;
    private static final int FAN_OUT_BITS = 5;
    static final int FAN_OUT = 1 << FAN_OUT_BITS;
    /** What a chunk of level 1 covers. Files are read in such pieces. */
    static final int LEAF_BYTES = BLOCK_BYTES * FAN_OUT;

    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    interface Visitor {

        void visit(long position, Chunk block) throws IOException;
    }

    private BlockMaps() {}

    static long spanBytes(int level) {
        return (long) BLOCK_BYTES << (FAN_OUT_BITS * level);
    }

    static int levelOf(long lengthBytes) {
        int level = 0;
        while (spanBytes(level) < lengthBytes) {
            level++;
        }
        return level;
    }

    /** Null if all bytes are zero. */
    static Chunk blockOf(byte[] bytes, int offset, int lengthBytes) {
        return Arrays.equals(bytes, offset, offset + lengthBytes, ZEROS, 0, lengthBytes) ? null
                : Chunk.of(0, bytes, offset, lengthBytes);
    }

    /** The part of a map that a shorter file has left. */
    static Chunk cutTo(Chunk.Source source, Chunk map, int level) throws IOException {
        return map == null || map.level() <= level ? map : cutTo(source, children(source, map, map.level())[0], level);
    }

    /** A map of a lower level, as a file had before it grew, is its own first child. */
    static Chunk[] children(Chunk.Source source, Chunk map, int level) throws IOException {
        Chunk[] children = new Chunk[FAN_OUT];
        if (map == null || map.level() < level) {
            children[0] = map;
            return children;
        }
        Decoder in = new Decoder(source.read(map));
        for (int i = 0; in.hasMore(); i++) {
            Decoder.require(i < FAN_OUT, "a block map is too long");
            children[i] = in.chunk(level - 1);
        }
        return children;
    }

    static Chunk write(Chunk.Sink sink, Chunk[] children, int level) throws IOException {
        int count = children.length;
        while (count > 0 && children[count - 1] == null) {
            count--;
        }
        Encoder out = new Encoder();
        for (int i = 0; i < count; i++) {
            out.chunk(children[i]);
        }
        return count == 0 ? null : sink.write(level, out);
    }

    /** Visits the blocks that are no holes, in order. */
    static void visit(Chunk.Source source, Chunk map, long position, long fileBytes, Visitor visitor) throws IOException {
        if (map == null) {
            return;
        }
        if (map.level() == 0) {
            Decoder.require(map.lengthBytes() == Math.min(BLOCK_BYTES, fileBytes - position), "a block does not fit its file");
            visitor.visit(position, map);
            return;
        }
        Chunk[] children = children(source, map, map.level());
        for (int i = 0; i < FAN_OUT; i++) {
            visit(source, children[i], position + i * spanBytes(map.level() - 1), fileBytes, visitor);
        }
    }
}
