package io.lazuli.storage.chunk;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.ChunkRun;
import java.util.concurrent.CompletionStage;

/**
 * The bytes of blobs as their users on any node see them: written as runs of chunks to three storage nodes each, read from any of the
 * nodes whose copy is good. Any thread. Fails with {@link io.lazuli.storage.model.StorageException}: ServerBusy (too much under way, too
 * few nodes reachable in time), InsufficientStorage (too few have room), InternalError (no good copy can be reached).
 */
public interface ChunkStore {

    /** The memory for what is written and read. */
    ChunkBuffers buffers();

    /** Begins a run. From {@link FormatLevel#SLOTS} on the group is only a part of its name. */
    RunWriter begin(int group);

    /**
     * The bytes of a run from {@code offset} on: as many as {@code maxBytes} says or up to the end of the chunk that holds
     * {@code offset}. Verified against the checksums made when they were written. The caller releases the buffer, position 0 to limit.
     */
    CompletionStage<ChunkBuffer> read(ChunkRun run, long offset, int maxBytes);

    /** One upload. Not for use by several threads at once. */
    interface RunWriter {

        /** Chunks of one run that may be under way at a time. */
        int MAX_UNDER_WAY = 2;

        /**
         * Adds one chunk: the bytes from position to limit, 1 to {@link ChunkRun#CHUNK_BYTES}; only the last one of a run may be short. The
         * buffer is given away. Completes when the chunk is on disk on enough storage nodes. The caller has at most
         * {@link #MAX_UNDER_WAY} of them under way.
         */
        CompletionStage<Void> append(ChunkBuffer chunk);

        /** The run of all that was added, after every append has completed well; at least one. */
        ChunkRun end();

        /** Nobody will name what was written. It is collected in time; no need to wait. */
        void abandon();
    }
}
