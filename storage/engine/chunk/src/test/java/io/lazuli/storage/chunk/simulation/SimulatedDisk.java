package io.lazuli.storage.chunk.simulation;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.MemoryChunks;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.Slots;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The chunks of a simulated node, which outlast its crashes. All changes reach the {@link CopyLedger}. */
final class SimulatedDisk {

    static final ChunkBuffers BUFFERS = bytes -> CompletableFuture.completedStage(new HeapBuffer(ByteBuffer.allocate(bytes)));

    private record HeapBuffer(ByteBuffer bytes) implements ChunkBuffer {
        @Override
        public void release() {}
    }

    final NodeId node;
    final MemoryChunks chunks = new MemoryChunks();
    private final CopyLedger ledger;
    private final Set<ChunkId> forgotten = new TreeSet<>();

    SimulatedDisk(NodeId node, CopyLedger ledger) {
        this.node = node;
        this.ledger = ledger;
    }

    static ByteBuffer contentOf(ChunkId id) {
        return ByteBuffer.allocate(Long.BYTES).putLong(0, Slots.hash(id));
    }

    /** A copy with unnoticed damage counts as held, and is not replaced. */
    CompletionStage<Void> append(ChunkId id, ByteBuffer bytes) {
        boolean held = Blocking.await(chunks.holds(id));
        return chunks.append(id, Slices.checksums(contentOf(id)), bytes).thenRun(() -> {
            if (!held) {
                ledger.stored(id, node);
            }
        });
    }

    CompletionStage<Void> forget(ChunkId id) {
        if (ledger.copiesOf(id).contains(node)) {
            forgotten.add(id);
        }
        return chunks.forget(id);
    }

    /** A drop is not synced, so a crash can undo it. */
    void undoDrops(Predicate<ChunkId> undone) {
        forgotten.stream().filter(undone).forEach(id -> append(id, contentOf(id)));
        forgotten.clear();
    }

    void damageSilently(ChunkId id) {
        chunks.flip(id);
        ledger.destroyed(id, node);
    }

    void wipe() {
        chunks.held().forEach(id -> ledger.destroyed(id, node));
        chunks.loseAll();
        forgotten.clear();
    }

    void scrub() {
        chunks.held().forEach(id -> chunks.read(id, 0, Long.BYTES, BUFFERS));
    }
}
