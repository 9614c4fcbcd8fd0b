package io.lazuli.storage.journal;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The rows of a partition, or those below a prefix, under one epoch. It never claims anew. After a failed commit, whose
 * outcome may be unknown, it refuses everything. Safe for any thread; dependents run on the given executor.
 */
public final class ClaimedRows implements JournalRows {

    /** What all views of a claim share. */
    private record Shared(
            RowStore store, PartitionId partition, long epoch, Executor executor, AtomicReference<ReadPoint> at,
            AtomicInteger saves, CompletableFuture<Throwable> lost, AtomicLong begunProofs, AtomicLong newestProof) {}

    private final Shared claim;
    private final byte[] prefix;

    private ClaimedRows(Shared claim, byte[] prefix) {
        this.claim = claim;
        this.prefix = prefix;
    }

    /** Fences every earlier writer. */
    public static CompletionStage<ClaimedRows> claim(RowStore store, PartitionId partition, Executor executor) {
        return store.claim(partition).thenApplyAsync(claim -> new ClaimedRows(new Shared(store, partition, claim.epoch(),
                executor, new AtomicReference<>(claim.at()), new AtomicInteger(), new CompletableFuture<>(), new AtomicLong(),
                new AtomicLong()), new byte[0]), executor);
    }

    /** The rows whose keys begin so, without that part. Ranges in such a view need an end. */
    public ClaimedRows below(byte[] more) {
        return new ClaimedRows(claim, whole(more));
    }

    public int group() {
        return claim.partition().group();
    }

    public long epoch() {
        return claim.epoch();
    }

    /** Completes with the first failure of a commit or a confirmation. */
    public CompletionStage<Throwable> lost() {
        return claim.lost();
    }

    public CompletionStage<Optional<byte[]>> get(byte[] key) {
        return whileHeld(() -> claim.store().get(claim.partition(), whole(key), claim.at().get()));
    }

    @Override
    public CompletionStage<RowPage> scan(RowRange range) {
        RowRange wholeRange = new RowRange(
                whole(range.fromInclusive()), whole(range.toExclusive()), range.maxRows(), range.maxBytes(), range.reverse());
        return whileHeld(() -> claim.store().scan(claim.partition(), wholeRange, claim.at().get())).thenApply(page -> new RowPage(
                page.rows().stream()
                        .map(row -> new Row(Arrays.copyOfRange(row.key(), prefix.length, row.key().length), row.value()))
                        .toList(),
                page.more()));
    }

    @Override
    public CompletionStage<Void> commit(List<RowOp> ops) {
        List<RowOp> wholeOps = ops.stream().<RowOp>map(op -> switch (op) {
            case RowOp.Put put -> new RowOp.Put(whole(put.key()), put.value());
            case RowOp.Delete delete -> new RowOp.Delete(whole(delete.key()));
            case RowOp.DeleteRange range -> new RowOp.DeleteRange(whole(range.fromInclusive()), whole(range.toExclusive()));
        }).toList();
        return proof(() -> claim.store().commit(new RowBatch(claim.partition(), claim.epoch(), wholeOps)))
                .thenAccept(at -> claim.at().accumulateAndGet(at, ReadPoint::later));
    }

    /** Proves that nobody had claimed the partition when this was called. */
    public CompletionStage<?> confirm() {
        return proof(() -> claim.store().confirm(claim.partition(), claim.epoch()));
    }

    /** How many commits and confirmations have begun. Each that succeeds is a proof, and has the next number. */
    public long begunProofs() {
        return claim.begunProofs().get();
    }

    /** The highest number of a proof. Nobody had claimed the partition while {@link #begunProofs} was lower. */
    public long newestProof() {
        return claim.newestProof().get();
    }

    JournalKeys.Save nextSave(long sequenceNr) {
        return new JournalKeys.Save(sequenceNr, claim.epoch(), claim.saves().getAndIncrement());
    }

    private CompletionStage<ReadPoint> proof(Supplier<CompletionStage<ReadPoint>> call) {
        long number = claim.begunProofs().incrementAndGet();
        return whileHeld(call).whenComplete((at, failure) -> {
            if (failure == null) {
                claim.newestProof().accumulateAndGet(number, Math::max);
            } else {
                claim.lost().complete(Failures.cause(failure));
            }
        });
    }

    private <T> CompletionStage<T> whileHeld(Supplier<CompletionStage<T>> call) {
        return claim.lost().isDone() ? CompletableFuture.failedFuture(claim.lost().join())
                : call.get().whenCompleteAsync((value, failure) -> {}, claim.executor());
    }

    private byte[] whole(byte[] key) {
        if (prefix.length == 0) {
            return key;
        }
        byte[] whole = Arrays.copyOf(prefix, prefix.length + key.length);
        System.arraycopy(key, 0, whole, prefix.length, key.length);
        return whole;
    }
}
