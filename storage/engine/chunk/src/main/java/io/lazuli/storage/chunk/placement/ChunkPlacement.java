package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.SlotStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** What operators and background jobs ask about the places of chunks. Any node and any thread may use it. */
public interface ChunkPlacement {

    /** The most ids of one call of {@link #locate}. */
    int MAX_LOCATED_IDS = 4_096;

    /**
     * @param nodes the storage nodes that have answered; a member of the table that is not among them is away or hangs
     */
    record Report(SlotTable table, SortedMap<NodeId, SlotStatus> nodes) {}

    /**
     * @param copies for each id the nodes that hold a sound copy, as far as they know
     * @param answered the nodes that have answered
     * @param silent members of the table or of the cluster that have not
     */
    record Locations(Map<ChunkId, Set<NodeId>> copies, Set<NodeId> answered, Set<NodeId> silent) {}

    /** Returns the table as this node knows it. It is empty below {@link FormatLevel#SLOTS}, and just after a start. */
    Optional<SlotTable> table();

    /** Asks all storage nodes. It never fails, takes three seconds at most, and is empty while {@link #table} is. */
    CompletionStage<Optional<Report>> report();

    /**
     * Asks all storage nodes, which needs {@link FormatLevel#SLOTS}. It never fails. They answer at different moments, so a chunk
     * that moves can be missed once.
     */
    CompletionStage<Locations> locate(List<ChunkId> ids);

    /** Counts the reads on this node that have found no sound copy anywhere, since its start. */
    long failedReads();
}
