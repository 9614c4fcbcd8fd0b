package io.lazuli.storage.store.checkpoint;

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
import io.lazuli.storage.store.routing.RoutedRowStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@link RowCheckpoint#rows}. */
final class CheckpointRows implements RowStore {

    /** For readers that ask for a snapshot: all reads of a group are of one. */
    private static final long THE_SNAPSHOT = 1;

    private final CloudCheckpoint checkpoint;

    CheckpointRows(CloudCheckpoint checkpoint) {
        this.checkpoint = checkpoint;
    }

    @Override
    public FormatLevel formatLevel() {
        return checkpoint.formatLevel();
    }

    @Override
    public CompletionStage<Claim> claim(PartitionId partition) {
        throw onlyRead();
    }

    @Override
    public CompletionStage<ReadPoint> commit(RowBatch batch) {
        throw onlyRead();
    }

    @Override
    public CompletionStage<ReadPoint> confirm(PartitionId partition, long epoch) {
        throw onlyRead();
    }

    @Override
    public CompletionStage<Optional<byte[]>> get(PartitionId partition, byte[] key, ReadPoint at) {
        return read(partition, new RowsWanted(Optional.empty(), List.of(key)), at).thenApply(read -> read.values().getFirst());
    }

    @Override
    public CompletionStage<RowsRead> read(PartitionId partition, RowsWanted wanted, ReadPoint at) {
        return checkpoint.call(partition.group(), part -> part.read(partition, wanted))
                .thenApply(read -> wanted.snapshot() == RowsWanted.NO_SNAPSHOT ? read : read.ofSnapshot(THE_SNAPSHOT));
    }

    @Override
    public CompletionStage<RowPage> scan(PartitionId partition, RowRange range, ReadPoint at) {
        return read(partition, new RowsWanted(Optional.of(range), List.of()), at).thenApply(RowsRead::page);
    }

    @Override
    public CompletionStage<List<PartitionId>> partitions(int group, PartitionKind kind, String afterName, int max) {
        RoutedRowStore.checkListing(kind, max);
        return checkpoint.call(group, part -> part.partitions(kind, afterName, max))
                .thenApply(names -> names.stream().map(name -> new PartitionId(group, kind, name)).toList());
    }

    private static UnsupportedOperationException onlyRead() {
        return new UnsupportedOperationException("a checkpoint can only be read");
    }
}
