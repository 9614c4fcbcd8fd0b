package io.lazuli.storage.chunk;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * What nodes ask a storage node about its slots, from {@link FormatLevel#SLOTS} on. Any thread may call. Calls fail as those of
 * {@link NodeChunks} do.
 */
public interface SlotPeer {

    /** The most ids of one call of {@link #confirm}. */
    int MAX_CONFIRMED_IDS = 8;

    /**
     * @param writable whether the node has room for moves
     * @param digests of the slots in which the node has sound chunks
     */
    record Inventory(boolean writable, Map<Integer, SlotDigest> digests) {

        public SlotDigest digestOf(int slot) {
            return digests.getOrDefault(slot, SlotDigest.EMPTY);
        }
    }

    NodeId node();

    /** Fails with ServerBusy while the node opens a disk. */
    CompletionStage<Inventory> inventory();

    /** See {@link io.lazuli.storage.chunk.local.LocalChunks#slotDigest}. */
    CompletionStage<SlotDigest> digest(int slot, long beforeMillis);

    /** See {@link io.lazuli.storage.chunk.local.LocalChunks#slotIds}. */
    CompletionStage<List<ChunkId>> ids(int slot, long fromMillis, ChunkId after);

    /** See {@link io.lazuli.storage.chunk.local.LocalChunks#heldAmong}. */
    CompletionStage<List<ChunkId>> heldAmong(List<ChunkId> ids);

    /** Reads a whole chunk for a repair or for rebalancing. Fails with ServerBusy above the node's rate. */
    CompletionStage<ChunkPart> copy(ChunkId id, boolean repair, ChunkBuffers buffers);

    /**
     * Returns those ids whose synced copies the node has just read and verified. It returns none unless it follows exactly this
     * table. It drops such a copy only by a decision under this table or a newer one. Fails with ServerBusy above the
     * node's rate.
     */
    CompletionStage<List<ChunkId>> confirm(UUID cloudId, long tableVersion, List<ChunkId> ids);

    CompletionStage<SlotStatus> status();

    /** Asks the node to look for work soon. The request may be lost. */
    void compareSoon();
}
