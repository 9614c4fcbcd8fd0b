package io.lazuli.storage.chunk.node;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.replication.FanOut;
import io.lazuli.storage.chunk.replication.Peers;
import io.lazuli.storage.chunk.replication.ReplicatedChunkStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Answers the questions about the places of chunks by asking all storage nodes. */
record CloudPlacement(Peers peers, ReplicatedChunkStore store, long locateTimeoutMillis) implements ChunkPlacement {

    static final long REPORT_TIMEOUT_MILLIS = 3_000;

    @Override
    public Optional<SlotTable> table() {
        return peers.table();
    }

    @Override
    public CompletionStage<Optional<Report>> report() {
        if (table().isEmpty()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return FanOut.ask(peers.reachableSlots(), SlotPeer::status, REPORT_TIMEOUT_MILLIS)
                .thenApply(nodes -> table().map(table -> new Report(table, nodes)));
    }

    @Override
    public CompletionStage<Locations> locate(List<ChunkId> ids) {
        if (ids.size() > MAX_LOCATED_IDS) {
            throw new IllegalArgumentException(ids.size() + " chunks cannot be located at once");
        }
        return FanOut.ask(peers.reachableSlots(), peer -> peer.heldAmong(ids), locateTimeoutMillis).thenApply(answers -> {
            Map<ChunkId, Set<NodeId>> copies = new HashMap<>();
            ids.forEach(id -> copies.put(id, new TreeSet<>()));
            answers.forEach((node, held) -> held.stream().filter(copies::containsKey).forEach(id -> copies.get(id).add(node)));
            Set<NodeId> silent = new TreeSet<>(peers.nodes().sites().keySet());
            table().ifPresent(table -> silent.addAll(table.members().keySet()));
            silent.removeAll(answers.keySet());
            return new Locations(copies, answers.keySet(), silent);
        });
    }

    @Override
    public long failedReads() {
        return store.failedReads();
    }
}
