package io.lazuli.storage.chunk.local;

import io.lazuli.storage.chunk.BucketDigest;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.DropReport;
import io.lazuli.storage.chunk.LocalStatus;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.model.ChunkRun;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * The chunks on the disk of one storage node, whatever other nodes hold. Any thread may call; none is blocked: all work is done on the
 * node's own few threads, behind bounded queues, and results come on these.
 *
 * <p>Too much under way is {@link io.lazuli.storage.model.StorageException} ServerBusy; no room InsufficientStorage; a failing disk or
 * closing InternalError.
 */
public interface LocalChunks extends AutoCloseable {

    /** Ids in one page at most. */
    int MAX_PAGE_IDS = 4096;

    /** Hears of trouble, on a thread of the node's disk: must return at once. */
    interface FaultListener {

        /** This chunk was just found damaged or unreadable; it waits for {@link #append} to bring it again. */
        void damaged(ChunkId id);

        /** Chunks of this group were lost with a file and are held no more. */
        void lost(int group);
    }

    /**
     * Stores a chunk: the bytes from position to limit, a direct buffer that must not change until this completes; it completes when they
     * are on disk. A chunk that is held already is not written again; one that is damaged is replaced. Fails with
     * {@link io.lazuli.storage.chunk.ChunkDamagedException} if the bytes do not have the checksums.
     *
     * @param checksums of all slices of the chunk ({@link io.lazuli.storage.chunk.Slices})
     */
    CompletionStage<Void> append(ChunkId id, int[] checksums, ByteBuffer bytes);

    /**
     * Reads the slices that hold the bytes from {@code offset} on, {@code maxBytes} of them or up to the end of the chunk. Fails with
     * {@link io.lazuli.storage.chunk.ChunkMissingException}, {@link io.lazuli.storage.chunk.ChunkDamagedException} (if one of these slices
     * is; good ones of a damaged chunk are given), or IllegalArgumentException beyond the end.
     */
    CompletionStage<ChunkPart> read(ChunkId id, int offset, int maxBytes, ChunkBuffers buffers);

    /** Reads a whole chunk so that another copy may go. On a failing disk it is missing, as it may be only in the page cache. */
    default CompletionStage<ChunkPart> readDurable(ChunkId id, ChunkBuffers buffers) {
        return read(id, 0, ChunkRun.CHUNK_BYTES, buffers);
    }

    /** Whether a good copy is held, as far as is known. */
    CompletionStage<Boolean> holds(ChunkId id);

    /** As {@link #holds}, for up to {@link #MAX_PAGE_IDS} ids. Returns those that are held. */
    CompletionStage<List<ChunkId>> heldAmong(List<ChunkId> ids);

    /** Returns the digests of the slots that have sound chunks, from memory. */
    Map<Integer, SlotDigest> slotDigests();

    /** Returns the digest of the slot's chunks with {@code createdMillis < beforeMillis}. The cost grows with the newer ones. */
    CompletionStage<SlotDigest> slotDigest(int slot, long beforeMillis);

    /**
     * Returns the sound chunks of a slot with {@code fromMillis <= createdMillis}, each once, in {@link Slots#ORDER}. The page begins
     * behind {@code after}, unless that is null. It is the last one if it has fewer than {@link #MAX_PAGE_IDS}.
     */
    CompletionStage<List<ChunkId>> slotIds(int slot, long fromMillis, ChunkId after);

    /** Returns the disks from memory. The first is that of the data directory. */
    List<DiskStatus> disks();

    /** Of a single disk: a file that could not be read at the opening, and may hold chunks that no listing has. */
    default Optional<Path> unreadExtent() {
        return Optional.empty();
    }

    /** Of a single disk: how many syncs of chunks and probes have succeeded. */
    default long completedSyncs() {
        return 0;
    }

    /**
     * Tells the id of the cloud, when the node has read its first slot table. Further disks that have waited for it are
     * {@link DiskStatus.State#OPENING} when this returns. It does not block.
     */
    default void joinCloud(UUID cloudId) {}

    /** What is held of a group, oldest first; from memory. Damaged chunks do not count: whoever compares finds them lacking. */
    List<BucketDigest> digests(int group);

    /**
     * The good chunks of a group with {@code fromMillis <= createdMillis < toMillis}, in order, from the first one behind {@code after}
     * (null: from the first). Fewer than {@code maxIds} (1 to {@link #MAX_PAGE_IDS}): there are no more.
     */
    CompletionStage<List<ChunkId>> ids(int group, long fromMillis, long toMillis, ChunkId after, int maxIds);

    /** Chunks of any group that are damaged or were lost and wait for {@link #append} to bring them again, in order, as {@link #ids}. */
    CompletionStage<List<ChunkId>> damaged(ChunkId after, int maxIds);

    /**
     * Holds the chunk no more. It is no error if it is not there. Once this has completed, well or not, it removes no copy that a
     * later call has seen or stored.
     */
    CompletionStage<Void> forget(ChunkId id);

    /**
     * Drops the chunks of a group whose runs were begun before a time and are not named. With an empty {@code named} and
     * {@link Long#MAX_VALUE}: the whole group. The room comes back as extents are compacted.
     */
    CompletionStage<DropReport> drop(int group, NamedRuns named, long begunBeforeMillis);

    /** Whether a drop since the start has found this chunk to be garbage, so that it need not be fetched from who has not dropped it yet. */
    boolean knownGarbage(ChunkId id);

    /** One at a time; a later one replaces it. */
    void onFault(FaultListener listener);

    LocalStatus status();

    /** Waits for what is under way. */
    @Override
    void close();
}
