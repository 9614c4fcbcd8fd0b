package io.lazuli.storage.chunk.disks;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkMissingException;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.DropReport;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.chunk.PooledBuffers;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A further disk from one opening until it goes offline. Then all its calls end at once, and no later answer gets out. So a
 * {@code forget} that a hung disk carries out late removes nothing that anybody has seen since.
 *
 * <p>The disk touches only buffers of its own. Those of the callers are free again even if it never answers.
 */
final class GuardedDisk extends OpenDisk {

    /** The further disks of a node divide these two amounts of direct memory. */
    private static final long WRITE_BUFFER_BYTES = 64L << 20;
    private static final long READ_BUFFER_BYTES = 32L << 20;
    private static final long MAX_POOL_BYTES = 16L << 20;
    private static final int MAX_WAITING_FOR_BUFFERS = 4_096;

    /** What the disk needs from its node. No method blocks. */
    interface Supervisor {

        /** Whether the disk is known to be of the cloud that the node is in. */
        boolean isConfirmed();

        void indexFailed(Throwable cause);

        /** An append that was given up has stored its chunk after all. */
        void storedLate(ChunkId id);
    }

    private enum Kind { INDEX, APPEND, READ, SWEEP }

    /** A call that the disk has not answered. Its caller may have its result already. */
    private static final class PendingCall<T> {
        private final Kind kind;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private volatile boolean waitsForCaller;
        private long sequence;
        private long waitedMillis;
        /** The part of the wait since the disk last answered an earlier call. */
        private long stuckMillis;

        private PendingCall(Kind kind) {
            this.kind = kind;
        }
    }

    private final DiskSettings settings;
    private final Supervisor supervisor;
    private final PooledBuffers writeBuffers;
    private final PooledBuffers readBuffers;
    /** Its lock also guards the sequence numbers, and changes of {@link #offline}. */
    private final Set<PendingCall<?>> pending = new HashSet<>();
    private long nextSequence;
    /** The earliest call that the disk has answered since the last {@link #age}. */
    private long earliestAnsweredSequence = Long.MAX_VALUE;
    private volatile boolean offline;
    private volatile boolean emptying;
    private volatile boolean stalled;

    GuardedDisk(LocalChunks chunks, DiskSettings settings, Supervisor supervisor) {
        super(chunks);
        this.settings = settings;
        this.supervisor = supervisor;
        writeBuffers = pool(WRITE_BUFFER_BYTES, settings);
        readBuffers = pool(READ_BUFFER_BYTES, settings);
    }

    private static PooledBuffers pool(long sharedBytes, DiskSettings settings) {
        return new PooledBuffers(
                Math.min(MAX_POOL_BYTES, sharedBytes / settings.paths().size()), MAX_WAITING_FOR_BUFFERS,
                settings.timeoutMillis());
    }

    @Override
    boolean isChangeable() {
        return !offline && supervisor.isConfirmed();
    }

    @Override
    boolean isEmptying() {
        return emptying;
    }

    void setEmptying(boolean ordered) {
        emptying = ordered;
    }

    @Override
    boolean isStalled() {
        return stalled;
    }

    boolean isOffline() {
        return offline;
    }

    @Override
    <T> CompletableFuture<T> ask(Function<LocalChunks, CompletionStage<T>> question, T ifOffline) {
        return run(new PendingCall<T>(Kind.INDEX), () -> question.apply(chunks()), late -> { })
                .exceptionally(failure -> answerIfOffline(failure, () -> ifOffline));
    }

    @Override
    CompletableFuture<DropReport> drop(int group, NamedRuns named, long begunBeforeMillis) {
        return run(new PendingCall<DropReport>(Kind.SWEEP), () -> super.drop(group, named, begunBeforeMillis), late -> { })
                .exceptionally(failure -> answerIfOffline(failure, () -> new DropReport(group, 0, 0, 0)));
    }

    @Override
    CompletableFuture<Void> append(ChunkId id, int[] checksums, ByteBuffer bytes, boolean hasAlternative) {
        PendingCall<Void> call = new PendingCall<>(Kind.APPEND);
        ByteBuffer source = bytes.duplicate();
        if (hasAlternative) {
            call.result.orTimeout(settings.stallMillis(), TimeUnit.MILLISECONDS);
        }
        return run(call, () -> writeBuffers.take(source.remaining()).thenCompose(copy -> {
            copy.bytes().put(source).flip();
            // A caller that has its result may have reused its buffer before the copy was made.
            CompletionStage<Void> stored =
                    call.result.isDone() ? CompletableFuture.failedStage(busy()) : chunks().append(id, checksums, copy.bytes());
            return stored.whenComplete((done, failure) -> copy.release());
        }), late -> supervisor.storedLate(id));
    }

    @Override
    CompletableFuture<ChunkPart> read(ChunkId id, int offset, int maxBytes, ChunkBuffers buffers) {
        PendingCall<ChunkPart> call = new PendingCall<>(Kind.READ);
        CompletableFuture<ChunkBuffer> target = new CompletableFuture<>();
        // The caller's buffer is taken first, so that holders of the disk's buffers wait only for the disk.
        ChunkBuffers both = bytes -> {
            call.waitsForCaller = true;
            return buffers.take(bytes).thenCompose(taken -> {
                call.waitsForCaller = false;
                target.complete(taken);
                return readBuffers.take(bytes);
            });
        };
        return run(call, () -> super.read(id, offset, maxBytes, both), late -> late.buffer().release())
                .handle((part, failure) -> {
                    if (failure == null) {
                        return copyInto(target.join(), part);
                    }
                    target.thenAccept(ChunkBuffer::release);
                    return answerIfOffline(failure, () -> {
                        throw new ChunkMissingException(id);
                    });
                });
    }

    private static ChunkPart copyInto(ChunkBuffer target, ChunkPart part) {
        target.bytes().put(part.buffer().bytes()).flip();
        part.buffer().release();
        return new ChunkPart(part.offset(), target, part.checksums(), part.chunkBytes());
    }

    private <T> T answerIfOffline(Throwable failure, Supplier<T> answer) {
        if (!offline) {
            throw new CompletionException(Failures.cause(failure));
        }
        return answer.get();
    }

    /** @param onLateAnswer gets an answer that the caller does not get */
    private <T> CompletableFuture<T> run(PendingCall<T> call, Supplier<CompletionStage<T>> work, Consumer<T> onLateAnswer) {
        synchronized (pending) {
            if (offline || call.kind == Kind.APPEND && emptying) {
                return CompletableFuture.failedFuture(busy());
            }
            call.sequence = nextSequence++;
            pending.add(call);
        }
        CompletableFuture.completedFuture(work).thenCompose(Supplier::get).whenComplete((answer, failure) -> {
            if (failure != null) {
                Throwable cause = Failures.cause(failure);
                if (!offline && call.kind != Kind.APPEND && cause.getClass() == IllegalStateException.class
                        && !FileDescriptors.isShortage(cause)) {
                    supervisor.indexFailed(cause);
                }
                call.result.completeExceptionally(cause);
            } else if (offline || !call.result.complete(answer)) {
                call.result.completeExceptionally(busy());
                onLateAnswer.accept(answer);
            }
            synchronized (pending) {
                if (failure == null || Failures.cause(failure) instanceof ChunkMissingException) {
                    earliestAnsweredSequence = Math.min(earliestAnsweredSequence, call.sequence);
                }
                pending.remove(call);
                pending.notifyAll();
            }
        });
        return call.result;
    }

    /**
     * Adds to the waiting time of all calls, and returns the longest time that one has been stuck. A call is only queued while
     * earlier ones are answered. Answers to later ones do not count, since they may come from a cache.
     *
     * @param probeMillis how long the disk's own thread has been waiting
     */
    long age(long elapsedMillis, long probeMillis) {
        long longestMillis = probeMillis;
        long stuckMillis = probeMillis;
        synchronized (pending) {
            for (PendingCall<?> call : pending) {
                if (call.kind != Kind.SWEEP && !call.waitsForCaller) {
                    call.waitedMillis += elapsedMillis;
                    longestMillis = Math.max(longestMillis, call.waitedMillis);
                    call.stuckMillis = elapsedMillis + (earliestAnsweredSequence < call.sequence ? 0 : call.stuckMillis);
                    stuckMillis = Math.max(stuckMillis, call.stuckMillis);
                }
            }
            earliestAnsweredSequence = Long.MAX_VALUE;
        }
        stalled = longestMillis >= settings.stallMillis();
        return stuckMillis;
    }

    boolean hasPendingAppends() {
        synchronized (pending) {
            return pending.stream().anyMatch(call -> call.kind == Kind.APPEND);
        }
    }

    /** Ends all calls, and returns whether the disk was online. */
    boolean takeOffline() {
        List<PendingCall<?>> calls;
        synchronized (pending) {
            if (offline) {
                return false;
            }
            offline = true;
            calls = List.copyOf(pending);
        }
        calls.forEach(call -> call.result.completeExceptionally(busy()));
        return true;
    }

    /** Waits until the disk has answered all calls, however long it hangs. It follows {@link #takeOffline}. */
    void drain() throws InterruptedException {
        synchronized (pending) {
            while (!pending.isEmpty()) {
                pending.wait();
            }
        }
        writeBuffers.close();
        readBuffers.close();
    }

    private static StorageException busy() {
        return new StorageException(StorageErrorCode.SERVER_BUSY);
    }
}
