package io.lazuli.storage.chunk.disks;

import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkMissingException;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.DropReport;
import io.lazuli.storage.chunk.LocalStatus;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.model.ChunkRun;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** One disk that serves chunks. This class calls it directly, as suits the data directory. Any thread may use it. */
sealed class OpenDisk permits GuardedDisk {

    private final LocalChunks chunks;
    private volatile LocalStatus status;
    private volatile DiskStatus diskStatus;
    private volatile boolean damageReported;

    OpenDisk(LocalChunks chunks) {
        this.chunks = chunks;
    }

    final void onFault(LocalChunks.FaultListener listener) {
        chunks.onFault(new LocalChunks.FaultListener() {
            @Override
            public void damaged(ChunkId id) {
                damageReported = true;
                listener.damaged(id);
            }

            @Override
            public void lost(int group) {
                damageReported = true;
                listener.lost(group);
            }
        });
    }

    /** Renews {@link #status} and {@link #diskStatus}. It may wait for a lock that a thread holds while the disk hangs. */
    final synchronized void sample() {
        boolean reportedBefore = damageReported;
        status = chunks.status();
        diskStatus = chunks.disks().getFirst();
        if (reportedBefore) {
            damageReported = false;
        }
    }

    final LocalStatus status() {
        return status;
    }

    final DiskStatus diskStatus() {
        return diskStatus;
    }

    final boolean mayHaveDamage() {
        return damageReported || status.scrub().damagedNow() > 0;
    }

    /** Returns the chunks, for calls that are answered from memory. */
    final LocalChunks chunks() {
        return chunks;
    }

    /** Whether chunks may be stored and removed here. */
    boolean isChangeable() {
        return true;
    }

    boolean isEmptying() {
        return false;
    }

    /** Whether a call has been waiting for long. */
    boolean isStalled() {
        return false;
    }

    final boolean isFailing() {
        return !diskStatus.state().serves();
    }

    /** Whether the disk is slow or failing. */
    final boolean hasProblem() {
        return !diskStatus.problem().isEmpty();
    }

    final boolean takesChunks() {
        return isChangeable() && !isEmptying();
    }

    /** Whether an append is likely to succeed soon. */
    final boolean isReadyForChunks() {
        return takesChunks() && status.writable() && !isStalled();
    }

    /** Makes a call that uses only the index. A disk that goes offline answers with {@code ifOffline}. */
    <T> CompletableFuture<T> ask(Function<LocalChunks, CompletionStage<T>> call, T ifOffline) {
        return call.apply(chunks).toCompletableFuture();
    }

    /** @param hasAlternative whether the append may fail as soon as the disk stalls */
    CompletableFuture<Void> append(ChunkId id, int[] checksums, ByteBuffer bytes, boolean hasAlternative) {
        return chunks.append(id, checksums, bytes).toCompletableFuture();
    }

    CompletableFuture<ChunkPart> read(ChunkId id, int offset, int maxBytes, ChunkBuffers buffers) {
        return chunks.read(id, offset, maxBytes, buffers).toCompletableFuture();
    }

    /** See {@link LocalChunks#readDurable}. */
    final CompletableFuture<ChunkPart> readDurable(ChunkId id, ChunkBuffers buffers) {
        return isFailing()
                ? CompletableFuture.failedFuture(new ChunkMissingException(id)) : read(id, 0, ChunkRun.CHUNK_BYTES, buffers);
    }

    CompletableFuture<DropReport> drop(int group, NamedRuns named, long begunBeforeMillis) {
        return chunks.drop(group, named, begunBeforeMillis).toCompletableFuture();
    }

    final CompletableFuture<Boolean> holds(ChunkId id) {
        return ask(disk -> disk.holds(id), false);
    }

    final CompletableFuture<Void> forget(ChunkId id) {
        return ask(disk -> disk.forget(id), null);
    }
}
