package io.lazuli.storage.chunk.replication;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.Lane;
import io.lazuli.storage.chunk.NodeChunks;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a good copy of a part of a chunk: it asks the holders one after the other, each for a short time, and then all other storage
 * nodes. A move can overtake that search, so a second round asks all again, and waits longer. A further one follows if the slot table has
 * changed meanwhile. Nodes that find a copy of theirs missing or damaged see to its repair themselves.
 */
final class ChunkRead {

    private static final Logger LOG = LoggerFactory.getLogger(ChunkRead.class);
    /** How much longer the second round waits for a node. */
    private static final int SECOND_ROUND_FACTOR = 4;
    private static final int MAX_ROUNDS = 4;

    private record Attempt(NodeChunks node, long timeoutMillis) {}

    /** The middle of a buffer, for who reads from position 0. */
    private record Cut(ChunkBuffer whole, ByteBuffer bytes) implements ChunkBuffer {

        @Override
        public void release() {
            whole.release();
        }
    }

    /** The reserved memory while an attempt has it. After a miss the next attempt gets it, and need not wait in line again. */
    private final class Loan implements ChunkBuffer {

        private final ChunkBuffer buffer;

        private Loan(ChunkBuffer buffer) {
            this.buffer = buffer;
        }

        @Override
        public ByteBuffer bytes() {
            return buffer.bytes();
        }

        @Override
        public void release() {
            reserve(buffer);
        }
    }

    private final ReplicatedChunkStore store;
    private final ChunkId id;
    private final int chunkBytes;
    private final int offset;
    private final int wantedBytes;
    private final CompletableFuture<ChunkBuffer> result = new CompletableFuture<>();
    private final Deque<Attempt> attempts = new ArrayDeque<>();
    private final AtomicReference<ChunkBuffer> reserved = new AtomicReference<>();
    private List<NodeChunks> holders;
    /** 0 while only the holders are asked. */
    private int round;
    private Optional<Long> tableVersionOfRound;
    private volatile boolean noMemory;

    /** @param chunkBytes the whole chunk's, of which {@code wantedBytes} from {@code offset} on are wanted */
    ChunkRead(ReplicatedChunkStore store, ChunkId id, int chunkBytes, int offset, int wantedBytes) {
        this.store = store;
        this.id = id;
        this.chunkBytes = chunkBytes;
        this.offset = offset;
        this.wantedBytes = wantedBytes;
    }

    CompletionStage<ChunkBuffer> start() {
        holders = store.holdersOf(id);
        add(ReadOrder.of(holders, store::isOwn, NodeChunks::down, id.index() + (int) id.nonce()), store.readTimeoutMillis());
        result.whenComplete((buffer, failure) -> releaseReserved());
        reserve();
        return result;
    }

    /** Nodes that are down may cost a timeout, so they are asked after all others. */
    private void add(Collection<NodeChunks> nodes, long timeoutMillis) {
        List<Attempt> down = new ArrayList<>();
        nodes.forEach(node -> (node.down() ? down : attempts).add(new Attempt(node, timeoutMillis)));
        if (round > 0) {
            attempts.addAll(down);
        }
    }

    /** Waiting for memory here must not look like a replica that is slow to answer. */
    private void reserve() {
        int from = offset - offset % Slices.BYTES;
        int to = Math.min(ChunkRun.CHUNK_BYTES, Slices.count(offset + wantedBytes) * Slices.BYTES);
        store.buffers().take(to - from).whenComplete((buffer, failure) -> {
            if (failure != null) {
                result.completeExceptionally(Failures.cause(failure));
            } else {
                reserve(buffer);
                next();
            }
        });
    }

    private void reserve(ChunkBuffer buffer) {
        reserved.set(buffer);
        if (result.isDone()) {
            releaseReserved();
        }
    }

    private void releaseReserved() {
        ChunkBuffer unused = reserved.getAndSet(null);
        if (unused != null) {
            unused.release();
        }
    }

    private void next() {
        Attempt attempt = attempts.poll();
        if (attempt == null && round == 0) {
            beginRound();
            return;
        }
        if (attempt == null && (round == 1 || round < MAX_ROUNDS && !tableVersion().equals(tableVersionOfRound))) {
            store.refreshNodes().thenRun(this::beginRound);
            return;
        }
        if (attempt == null) {
            LOG.error("no good copy of chunk {} can be reached", id);
            store.readFailed();
            result.completeExceptionally(new StorageException(StorageErrorCode.INTERNAL_ERROR));
            return;
        }
        NodeChunks node = attempt.node();
        node.read(id, offset, wantedBytes, this::take, Lane.READS, attempt.timeoutMillis())
                .whenComplete((part, failure) -> answered(node, part, failure));
    }

    private void beginRound() {
        round++;
        tableVersionOfRound = tableVersion();
        Set<NodeChunks> nodes = store.searchOrderOf(id);
        if (round == 1) {
            nodes.removeIf(node -> holders.contains(node) && !node.down());
        }
        add(nodes, store.readTimeoutMillis() * (round == 1 ? 1 : SECOND_ROUND_FACTOR));
        next();
    }

    private Optional<Long> tableVersion() {
        return store.peers().table().map(SlotTable::version);
    }

    /** What is reserved, or more if a slow attempt still has that. Remembers whether memory was refused: no other replica helps then. */
    private CompletionStage<ChunkBuffer> take(int capacityBytes) {
        ChunkBuffer first = reserved.getAndSet(null);
        if (first != null) {
            first.bytes().clear().limit(capacityBytes);
            return CompletableFuture.completedStage(new Loan(first));
        }
        ChunkBuffers buffers = store.buffers();
        return buffers.take(capacityBytes).whenComplete((buffer, failure) -> noMemory = failure != null);
    }

    private void answered(NodeChunks node, ChunkPart part, Throwable failure) {
        if (failure != null) {
            Throwable cause = Failures.cause(failure);
            if (noMemory) {
                result.completeExceptionally(cause);
                return;
            }
            LOG.debug("chunk {} was not read from node {}: {}", id, node.node(), cause.toString());
            next();
            return;
        }
        int skipped = offset - part.offset();
        ByteBuffer bytes = part.buffer().bytes();
        boolean whole = part.chunkBytes() == chunkBytes && skipped >= 0 && bytes.remaining() >= skipped + wantedBytes
                && (store.isOwn(node) || Slices.match(bytes, part.checksums(), 0));
        if (!whole) {
            part.buffer().release();
            LOG.warn("chunk {} came damaged from node {}", id, node.node());
            next();
            return;
        }
        if (!holders.contains(node)) {
            store.foundElsewhere(id, node.node());
        }
        if (skipped == 0) {
            bytes.limit(bytes.position() + wantedBytes);
        }
        ChunkBuffer cut = skipped == 0 ? part.buffer() : new Cut(part.buffer(), bytes.slice(bytes.position() + skipped, wantedBytes));
        if (!result.complete(cut)) {
            cut.release();
        }
    }
}
