package io.lazuli.storage.chunk.node;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.storage.chunk.ChunkStore;
import io.lazuli.storage.chunk.ChunkUpkeep;
import io.lazuli.storage.chunk.PooledBuffers;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.custody.Custody;
import io.lazuli.storage.chunk.custody.LocalNode;
import io.lazuli.storage.chunk.moves.LocalSlots;
import io.lazuli.storage.chunk.moves.SlotReconciler;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.placement.SlotTableRows;
import io.lazuli.storage.chunk.replication.CloudUpkeep;
import io.lazuli.storage.chunk.replication.Peers;
import io.lazuli.storage.chunk.replication.ReplicatedChunkStore;
import io.lazuli.storage.chunk.replication.StorageNodes;
import io.lazuli.storage.chunk.transport.CallTimer;
import io.lazuli.storage.chunk.transport.RemoteNode;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chunk store on one node of the cluster, whatever its roles: start it on every node, once the actor system and the store's leader board
 * exist. It owns the memory for transfers, the ways to all storage nodes and, on a storage node, the moves of its chunks.
 * Its owner calls {@link #refreshTable} and {@link #reconcileIfDue} periodically.
 */
public final class Chunks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Chunks.class);

    private final PooledBuffers buffers;
    private final CallTimer timer = new CallTimer();
    private final Peers peers;
    private final Optional<Custody> custody;
    private final ReplicatedChunkStore store;
    private final CloudUpkeep upkeep;
    private final Supplier<StorageNodes> look;
    private final FormatLevel level;
    private final Optional<LocalSlots> slots;
    private final Optional<SlotReconciler> reconciler;
    private final ChunkPlacement placement;

    Chunks(
            ChunkSettings settings, String cloudName, FormatLevel level, NodeId self, Optional<ChunkNode> chunkNode,
            Supplier<StorageNodes> look, PeerRoutes routes, Clock clock) {
        this.look = look;
        this.level = level;
        buffers = settings.buffers();
        Optional<LocalNode> own = chunkNode.map(ChunkNode::local);
        peers = new Peers(own.map(local -> local), (node, address) ->
                new RemoteNode(node, address, cloudName, level, self, settings.transport(), routes, timer, clock));
        custody = chunkNode.map(node -> new Custody(
                node.local(), peers, node.served(), settings.replication(), settings.transport().upkeepTimeoutMillis(), clock));
        store = new ReplicatedChunkStore(
                peers, this::update, buffers, settings.replication(), settings.transport().readTimeoutMillis(), timer, clock,
                () -> ThreadLocalRandom.current().nextLong(), level);
        upkeep = new CloudUpkeep(peers, clock);
        placement = new CloudPlacement(peers, store, settings.transport().upkeepTimeoutMillis());
        slots = own.map(LocalNode::slots);
        reconciler = slots.map(local -> new SlotReconciler(
                local, this::reachableNow, settings.replication(), settings.transport().upkeepTimeoutMillis(), clock, new Random()));
        update();
        timer.every(settings.replication().lookIntervalMillis(), this::update);
        custody.ifPresent(Custody::start);
    }

    /** @param chunkNode this node's own chunks, empty on a node that is not a storage node */
    public static Chunks start(
            ActorSystem<?> system, ChunkSettings settings, String cloudName, NodeId self, LeaderBoard board, Optional<ChunkNode> chunkNode,
            PeerRoutes routes, Clock clock) {
        return new Chunks(
                settings, cloudName, FormatLevels.of(system), self, chunkNode, () -> ClusterNodes.look(system, board),
                routes, clock);
    }

    public ChunkStore store() {
        return store;
    }

    public ChunkUpkeep upkeep() {
        return upkeep;
    }

    public ChunkPlacement placement() {
        return placement;
    }

    /** Reads the newest slot table from group 0, follows it, and returns it. It blocks. */
    public Optional<SlotTable> refreshTable(RowStore rows) {
        if (!level.hasReached(FormatLevel.SLOTS)) {
            return Optional.empty();
        }
        Optional<SlotTable> newest = Blocking.await(SlotTableRows.refresh(rows, peers.table()));
        newest.ifPresent(this::learn);
        return newest;
    }

    /** See {@link SlotReconciler#runIfDue}. */
    public void reconcileIfDue() {
        reconciler.ifPresent(SlotReconciler::runIfDue);
    }

    /** The Raft addresses of the slot table's members. The result is empty while the table is due and has not been read. */
    public Optional<Set<String>> holderAddresses() {
        return level.hasReached(FormatLevel.SLOTS)
                ? peers.table().map(table -> table.members().values().stream().map(SlotMember::raftAddress).collect(Collectors.toSet()))
                : Optional.of(Set.of());
    }

    void learn(SlotTable table) {
        slots.ifPresent(own -> own.learn(table));
        peers.learn(table);
    }

    Peers peers() {
        return peers;
    }

    /** What is under way fails. Call before the actor system ends; {@link ChunkNode} is closed after it. */
    @Override
    public void close() {
        custody.ifPresent(Custody::close);
        store.close();
        peers.close();
        timer.close();
        buffers.close();
    }

    /** A survey that overlooked a node would report too few missing chunks. */
    private List<SlotPeer> reachableNow() {
        update();
        return peers.reachableSlots();
    }

    private synchronized void update() {
        if (level.hasReached(FormatLevel.SLOTS)) {
            custody.ifPresent(Custody::stop);
        }
        try {
            StorageNodes known = look.get();
            if (!known.equals(peers.nodes())) {
                peers.update(known);
                custody.ifPresent(Custody::lookSoon);
                slots.ifPresent(LocalSlots::compareSoon);
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot tell which storage nodes there are: {}", e.toString());
        }
    }
}
