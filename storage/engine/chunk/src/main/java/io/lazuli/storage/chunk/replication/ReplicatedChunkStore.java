package io.lazuli.storage.chunk.replication;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkStore;
import io.lazuli.storage.chunk.NodeChunks;
import io.lazuli.storage.chunk.SharedBuffer;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.transport.CallTimer;
import io.lazuli.storage.model.ChunkRun;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The {@link ChunkStore} of a cloud: chunks written to the holders of their slot ({@link ChunkWrite}) and read from any of them
 * ({@link ChunkRead}). Keeps nothing but what is under way; bounded by the memory that chunks are taken from.
 */
public final class ReplicatedChunkStore implements ChunkStore, AutoCloseable {

    /** A node that missed chunks is told so at most this often. */
    private static final long TELL_LACKING_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Writes prefer other nodes for so long after one was slow or full. */
    private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record CachedPlan(SlotTable table, StorageNodes nodes, WritePlan plan) {}

    private final Peers peers;
    private final FormatLevel level;
    private final Runnable updatePeers;
    private final ChunkBuffers buffers;
    private final ReplicationSettings settings;
    private final long readTimeoutMillis;
    private final CallTimer timer;
    private final Clock clock;
    private final LongSupplier nonces;
    private final HedgeDelay hedgeDelay;
    private final AtomicLong laggingBytes = new AtomicLong();
    private final Map<NodeId, Long> toldLackingNanos = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> avoidedSinceNanos = new ConcurrentHashMap<>();
    /** By slot, the node that last gave a chunk which the holders lacked. */
    private final Map<Integer, NodeId> lastSources = new ConcurrentHashMap<>();
    private final AtomicReferenceArray<CachedPlan> plansBySlot = new AtomicReferenceArray<>(Slots.COUNT);
    private final AtomicLong failedReads = new AtomicLong();
    private volatile boolean closed;

    /**
     * @param updatePeers tells {@code peers} what is known now; it runs on the timer's thread
     * @param readTimeoutMillis for one replica to answer while there are others
     * @param nonces random numbers
     */
    public ReplicatedChunkStore(
            Peers peers, Runnable updatePeers, ChunkBuffers buffers, ReplicationSettings settings, long readTimeoutMillis,
            CallTimer timer, Clock clock, LongSupplier nonces, FormatLevel level) {
        this.peers = peers;
        this.level = level;
        this.updatePeers = updatePeers;
        this.buffers = buffers;
        this.settings = settings;
        this.readTimeoutMillis = readTimeoutMillis;
        this.timer = timer;
        this.clock = clock;
        this.nonces = nonces;
        this.hedgeDelay = new HedgeDelay(settings.slowAfterMillis(), settings.appendTimeoutMillis());
    }

    @Override
    public ChunkBuffers buffers() {
        return buffers;
    }

    @Override
    public RunWriter begin(int group) {
        return new Run(group, clock.epochMillis(), nonces.getAsLong());
    }

    @Override
    public CompletionStage<ChunkBuffer> read(ChunkRun run, long offset, int maxBytes) {
        if (offset < 0 || offset >= run.lengthBytes() || maxBytes < 1) {
            throw new IllegalArgumentException(maxBytes + " bytes from " + offset + " of " + run);
        }
        int index = (int) (offset / ChunkRun.CHUNK_BYTES);
        int within = (int) (offset % ChunkRun.CHUNK_BYTES);
        int chunkBytes = run.chunkBytes(index);
        return new ChunkRead(this, ChunkId.of(run, index), chunkBytes, within, Math.min(maxBytes, chunkBytes - within)).start();
    }

    /** Nothing is tried again from now on. */
    @Override
    public void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    ReplicationSettings settings() {
        return settings;
    }

    long readTimeoutMillis() {
        return readTimeoutMillis;
    }

    CallTimer timer() {
        return timer;
    }

    Clock clock() {
        return clock;
    }

    Peers peers() {
        return peers;
    }

    /** Empty while too little is known of the cloud. */
    Optional<WritePlan> writePlanOf(ChunkId id) {
        StorageNodes nodes = peers.nodes();
        if (!level.hasReached(FormatLevel.SLOTS)) {
            return nodes.replicasOf(id.group()).map(group -> WritePlan.ofVoters(group.voters(), group.nodes()));
        }
        return peers.table().map(table -> planOf(table, Slots.of(id), nodes))
                .or(() -> WritePlan.withoutTable(id.group(), nodes));
    }

    private WritePlan planOf(SlotTable table, int slot, StorageNodes nodes) {
        CachedPlan cached = plansBySlot.get(slot);
        if (cached == null || cached.table() != table || cached.nodes() != nodes) {
            cached = new CachedPlan(table, nodes, WritePlan.ofSlot(table, slot, nodes));
            plansBySlot.set(slot, cached);
        }
        return cached.plan();
    }

    HedgeDelay hedgeDelay() {
        return hedgeDelay;
    }

    void avoid(NodeId node) {
        avoidedSinceNanos.put(node, clock.nanos());
    }

    boolean isAvoided(NodeId node) {
        Long sinceNanos = avoidedSinceNanos.get(node);
        return sinceNanos != null && clock.nanos() - sinceNanos < AVOID_NANOS;
    }

    /** The nodes that should have the chunk. */
    List<NodeChunks> holdersOf(ChunkId id) {
        return peers.among(
                peers.table().map(table -> table.holdersOf(Slots.of(id))).orElseGet(() -> peers.nodes().votersOf(id.group())));
    }

    /** All storage nodes. The likely places of a chunk that has not reached its holders come first. */
    Set<NodeChunks> searchOrderOf(ChunkId id) {
        int slot = Slots.of(id);
        Set<NodeChunks> order = new LinkedHashSet<>(peers.among(Stream.ofNullable(lastSources.get(slot)).toList()));
        order.addAll(peers.among(peers.nodes().votersOf(id.group())));
        peers.table().ifPresent(table -> order.addAll(peers.among(table.preferenceOrder(slot))));
        order.addAll(peers.all());
        return order;
    }

    void foundElsewhere(ChunkId id, NodeId node) {
        lastSources.put(Slots.of(id), node);
    }

    void readFailed() {
        failedReads.incrementAndGet();
    }

    /** The reads that have found no sound copy. */
    public long failedReads() {
        return failedReads.get();
    }

    /**
     * Learns of the nodes that have become known since the last periodic update. It never fails, and completes within the read
     * timeout also if the timer is closed.
     */
    CompletionStage<Void> refreshNodes() {
        CompletableFuture<Void> refreshed = new CompletableFuture<>();
        timer.after(0, () -> {
            updatePeers.run();
            refreshed.complete(null);
        });
        return refreshed.completeOnTimeout(null, readTimeoutMillis, TimeUnit.MILLISECONDS);
    }

    boolean isOwn(NodeChunks node) {
        return peers.isOwn(node);
    }

    /** @return chunks that lag now */
    long lags(long moreBytes) {
        return laggingBytes.addAndGet(moreBytes);
    }

    /** The node has missed a chunk that is acknowledged. */
    void lacks(NodeChunks node) {
        long now = clock.nanos();
        Long told = toldLackingNanos.get(node.node());
        if (!node.down() && (told == null || now - told >= TELL_LACKING_NANOS)) {
            toldLackingNanos.put(node.node(), now);
            node.compareSoon();
        }
    }

    private final class Run implements RunWriter {

        private final int group;
        private final long createdMillis;
        private final long nonce;
        private long lengthBytes;
        private int chunks;
        private boolean over;

        private Run(int group, long createdMillis, long nonce) {
            this.group = group;
            this.createdMillis = createdMillis;
            this.nonce = nonce;
        }

        @Override
        public CompletionStage<Void> append(ChunkBuffer chunk) {
            ByteBuffer bytes = chunk.bytes();
            if (over || lengthBytes != (long) chunks * ChunkRun.CHUNK_BYTES || !bytes.hasRemaining() || bytes.remaining() > ChunkRun.CHUNK_BYTES) {
                chunk.release();
                throw new IllegalStateException("no chunk of " + bytes.remaining() + " bytes can follow " + lengthBytes);
            }
            ChunkId id = new ChunkId(group, createdMillis, nonce, chunks++);
            lengthBytes += bytes.remaining();
            int[] checksums = Slices.checksums(bytes);
            return new ChunkWrite(ReplicatedChunkStore.this, id, checksums, SharedBuffer.of(chunk)).start();
        }

        @Override
        public ChunkRun end() {
            over = true;
            return new ChunkRun(group, createdMillis, nonce, lengthBytes);
        }

        @Override
        public void abandon() {
            over = true;
        }
    }
}
