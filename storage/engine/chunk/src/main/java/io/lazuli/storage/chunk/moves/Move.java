package io.lazuli.storage.chunk.moves;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.SlotStatus;
import java.util.List;

/**
 * One chunk that this node should fetch or drop.
 *
 * @param peers the nodes to fetch it from, or those that must all confirm it before it is dropped
 * @param estimatedBytes the average size of the chunks of its slot
 */
record Move(Kind kind, ChunkId id, List<NodeId> peers, long estimatedBytes) {

    /** See {@link SlotStatus}. */
    enum Kind { REPAIR, REBALANCE, RELEASE }
}
