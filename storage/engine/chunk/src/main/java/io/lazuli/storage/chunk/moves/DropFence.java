package io.lazuli.storage.chunk.moves;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Orders a node's drops against its confirmations. After the node has confirmed a copy under one table, no drop that was decided
 * under an older table may remove it. So a drop begins only under the node's present table, and its chunk is not confirmed until
 * the drop has ended. Any thread may call.
 */
public final class DropFence {

    /** The version under which a node drops while chunks are placed by Raft groups. */
    public static final long NO_TABLE = 0;

    private final LocalChunks chunks;
    private final Set<ChunkId> dropping = new HashSet<>();
    private volatile Optional<SlotTable> table = Optional.empty();

    DropFence(LocalChunks chunks) {
        this.chunks = chunks;
    }

    Optional<SlotTable> table() {
        return table;
    }

    long version() {
        return table.map(SlotTable::version).orElse(NO_TABLE);
    }

    synchronized void advance(SlotTable read) {
        if (read.version() > version()) {
            table = Optional.of(read);
        }
    }

    /** Returns the ids that the node may confirm, if it finds their copies after this call. */
    synchronized List<ChunkId> confirmable(UUID cloudId, long tableVersion, List<ChunkId> ids) {
        boolean sameTable = table.filter(own -> own.cloudId().equals(cloudId) && own.version() == tableVersion).isPresent();
        return sameTable ? ids.stream().filter(id -> !dropping.contains(id)).toList() : List.of();
    }

    /** Drops a copy that others have confirmed under this version. The result is false if the fence has refused. */
    public CompletionStage<Boolean> drop(long tableVersion, ChunkId id) {
        return begin(tableVersion, id)
                ? chunks.forget(id).whenComplete((done, failure) -> end(id)).thenApply(done -> true)
                : CompletableFuture.completedStage(false);
    }

    private synchronized boolean begin(long tableVersion, ChunkId id) {
        return tableVersion == version() && dropping.add(id);
    }

    private synchronized void end(ChunkId id) {
        dropping.remove(id);
    }
}
