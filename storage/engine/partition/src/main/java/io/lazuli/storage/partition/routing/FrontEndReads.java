package io.lazuli.storage.partition.routing;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The store as front ends use it: reads of rows are refused while too many wait for a group that is silent ({@link
 * SilentGroups}). Partitions have the store itself, because they give up what they do when it refuses.
 */
public final class FrontEndReads implements RowStore {

    private final RowStore store;
    private final SilentGroups silent = new SilentGroups();

    public FrontEndReads(RowStore store) {
        this.store = store;
    }

    @Override
    public CompletionStage<Optional<byte[]>> get(PartitionId partition, byte[] key, ReadPoint at) {
        return read(partition, () -> store.get(partition, key, at));
    }

    @Override
    public CompletionStage<RowsRead> read(PartitionId partition, RowsWanted wanted, ReadPoint at) {
        return read(partition, () -> store.read(partition, wanted, at));
    }

    @Override
    public CompletionStage<RowPage> scan(PartitionId partition, RowRange range, ReadPoint at) {
        return read(partition, () -> store.scan(partition, range, at));
    }

    private <T> CompletionStage<T> read(PartitionId partition, Supplier<CompletionStage<T>> reading) {
        int group = partition.group();
        if (!silent.begins(group, System.nanoTime())) {
            return CompletableFuture.failedStage(
                    new StoreUnavailableException("group " + group + " does not answer, and many wait for it", true));
        }
        CompletionStage<T> read;
        try {
            read = reading.get();
        } catch (RuntimeException e) {
            silent.ended(group, false, System.nanoTime());
            throw e;
        }
        return read.whenComplete((value, failure) -> {
            boolean answered = failure == null || !(Failures.cause(failure) instanceof StoreUnavailableException unavailable)
                    || unavailable.isDamaged();
            silent.ended(group, answered, System.nanoTime());
        });
    }

    @Override
    public FormatLevel formatLevel() {
        return store.formatLevel();
    }

    @Override
    public CompletionStage<Claim> claim(PartitionId partition) {
        return store.claim(partition);
    }

    @Override
    public CompletionStage<ReadPoint> commit(RowBatch batch) {
        return store.commit(batch);
    }

    @Override
    public CompletionStage<ReadPoint> confirm(PartitionId partition, long epoch) {
        return store.confirm(partition, epoch);
    }

    @Override
    public CompletionStage<List<PartitionId>> partitions(int group, PartitionKind kind, String afterName, int max) {
        return store.partitions(group, kind, afterName, max);
    }
}
