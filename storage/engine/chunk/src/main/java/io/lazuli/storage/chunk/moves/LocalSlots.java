package io.lazuli.storage.chunk.moves;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.pacing.ByteRate;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.replication.ReplicationSettings;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's slots as all nodes call them, and the state that it shares with its {@link SlotReconciler}. */
public final class LocalSlots implements SlotPeer {

    private static final Logger LOG = LoggerFactory.getLogger(LocalSlots.class);

    private final NodeId node;
    private final LocalChunks chunks;
    private final ChunkBuffers buffers;
    private final Clock clock;
    private final DropFence fence;
    private final MoveProgress progress;
    private final SendLimiter sending;
    private final ByteRate verifying;
    private final AtomicBoolean passRequested = new AtomicBoolean();
    private volatile LongSupplier reserveBytes = () -> 0;

    /** @param buffers for the chunks that are verified or fetched */
    public LocalSlots(NodeId node, LocalChunks chunks, ChunkBuffers buffers, ReplicationSettings settings, Clock clock) {
        this.node = node;
        this.chunks = chunks;
        this.buffers = buffers;
        this.clock = clock;
        fence = new DropFence(chunks);
        progress = new MoveProgress(fence, settings);
        sending = new SendLimiter(settings.fetchBytesPerSecond(), settings.rebalanceBytesPerSecond(), clock.nanos());
        verifying = ByteRate.full(settings.fetchBytesPerSecond(), clock.nanos());
    }

    /**
     * Follows a table, unless a newer one is known. It must come from a linearizable read that began after this node's start, so
     * that the node's version never falls.
     */
    public synchronized void learn(SlotTable table) {
        if (fence.table().isEmpty()) {
            chunks.joinCloud(table.cloudId());
        }
        fence.advance(table);
    }

    /** @param bytes the free space that others need in the data directory; it must not block */
    public void respectReserve(LongSupplier bytes) {
        reserveBytes = bytes;
    }

    public DropFence fence() {
        return fence;
    }

    public MoveProgress progress() {
        return progress;
    }

    /** Whether this node leaves, and so must refuse the chunk from a writer with an older table. */
    public boolean refuses(ChunkId id) {
        return fence.table().filter(table -> table.isRetiredFrom(node, Slots.of(id))).isPresent();
    }

    /** Whether a table is known, and names other holders for the chunk. */
    public boolean belongsElsewhere(ChunkId id) {
        return fence.table().filter(table -> !table.holdersOf(Slots.of(id)).contains(node)).isPresent();
    }

    @Override
    public NodeId node() {
        return node;
    }

    @Override
    public CompletionStage<Inventory> inventory() {
        return DiskStatus.anyOpening(chunks.disks())
                ? busy()
                : CompletableFuture.completedStage(new Inventory(takesMoves(), chunks.slotDigests()));
    }

    @Override
    public CompletionStage<SlotDigest> digest(int slot, long beforeMillis) {
        return chunks.slotDigest(slot, beforeMillis);
    }

    @Override
    public CompletionStage<List<ChunkId>> ids(int slot, long fromMillis, ChunkId after) {
        return chunks.slotIds(slot, fromMillis, after);
    }

    @Override
    public CompletionStage<List<ChunkId>> heldAmong(List<ChunkId> ids) {
        return DiskStatus.anyOpening(chunks.disks()) ? busy() : chunks.heldAmong(ids);
    }

    @Override
    public CompletionStage<ChunkPart> copy(ChunkId id, boolean repair, ChunkBuffers into) {
        if (!sending.admits(repair, clock.nanos())) {
            return busy();
        }
        return chunks.read(id, 0, ChunkRun.CHUNK_BYTES, into).thenApply(part -> {
            sending.sent(repair, part.chunkBytes());
            return part;
        });
    }

    @Override
    public CompletionStage<List<ChunkId>> confirm(UUID cloudId, long tableVersion, List<ChunkId> ids) {
        if (verifying.waitNanos(clock.nanos()) > 0) {
            return busy();
        }
        return chunks.heldAmong(fence.confirmable(cloudId, tableVersion, ids)).thenCompose(held -> {
            CompletionStage<List<ChunkId>> verified = CompletableFuture.completedStage(new ArrayList<>());
            for (ChunkId id : held) {
                verified = verified.thenCompose(sound -> addIfSound(id, sound));
            }
            return verified;
        });
    }

    @Override
    public CompletionStage<SlotStatus> status() {
        return CompletableFuture.completedStage(progress.status(disksForMoves(), clock.nanos()));
    }

    @Override
    public void compareSoon() {
        passRequested.set(true);
    }

    boolean takesMoves() {
        return chunks.status().writable() && !wouldUseReserve();
    }

    /** A node with further disks keeps all chunks out of that reserve by itself. */
    boolean wouldUseReserve() {
        long neededBytes = reserveBytes.getAsLong();
        return neededBytes > 0 && chunks.disks().size() == 1 && chunks.disks().getFirst().freeBytes() < neededBytes;
    }

    /** Plans must not count on room that moves leave alone. */
    private List<DiskStatus> disksForMoves() {
        List<DiskStatus> disks = new ArrayList<>(chunks.disks());
        disks.set(0, disks.getFirst().reserving(reserveBytes.getAsLong()));
        return disks;
    }

    boolean takePassRequest() {
        return passRequested.getAndSet(false);
    }

    LocalChunks chunks() {
        return chunks;
    }

    ChunkBuffers buffers() {
        return buffers;
    }

    static boolean isBusy(Throwable failure) {
        return Failures.cause(failure) instanceof StorageException refused && refused.error() == StorageErrorCode.SERVER_BUSY;
    }

    private CompletionStage<List<ChunkId>> addIfSound(ChunkId id, List<ChunkId> sound) {
        return chunks.readDurable(id, buffers).handle((part, failure) -> {
            if (failure == null) {
                part.buffer().release();
                verifying.spend(part.chunkBytes());
                sound.add(id);
            } else {
                LOG.debug("chunk {} is not confirmed: {}", id, failure.toString());
            }
            return sound;
        });
    }

    private static <T> CompletionStage<T> busy() {
        return CompletableFuture.failedStage(new StorageException(StorageErrorCode.SERVER_BUSY));
    }
}
