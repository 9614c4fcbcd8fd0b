package io.lazuli.storage.chunk;

import io.lazuli.kernel.NodeId;

/**
 * Whole slices of a chunk, verified when they left the disk. Whoever reads asks for bytes within them, verifies again and cuts off the rest.
 *
 * @param offset where in the chunk the bytes begin, a multiple of {@link io.lazuli.storage.chunk.Slices#BYTES}
 * @param buffer position 0 to limit; the receiver's to release
 * @param checksums of these slices
 * @param chunkBytes length of the whole chunk
 */
public record ChunkPart(int offset, ChunkBuffer buffer, int[] checksums, int chunkBytes) {

    /** @throws ChunkDamagedException unless this is a whole chunk that has its checksums; the buffer is released then */
    public ChunkPart requireWhole(ChunkId id, NodeId source) {
        if (buffer.bytes().remaining() != chunkBytes || !Slices.match(buffer.bytes(), checksums, 0)) {
            buffer.release();
            throw new ChunkDamagedException(id, "as it came from " + source);
        }
        return this;
    }
}
