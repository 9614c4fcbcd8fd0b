package io.lazuli.storage.store.replica;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CheckpointGoneException;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.access.GroupCheckpoint;
import io.lazuli.storage.store.format.PartitionPrefix;
import io.lazuli.storage.store.rows.RowDatabase;
import io.lazuli.storage.store.rows.RowStateMachine;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A group's checkpoint in a database of this node.
 *
 * @param number of the {@link RowCheckpoint}
 * @param snapshot as {@link RowDatabase#checkpoint} gave it
 */
public record LocalCheckpoint(int group, RowDatabase database, ReadPool readPool, long number, long snapshot)
        implements GroupCheckpoint {

    @Override
    public CompletionStage<RowsRead> read(PartitionId partition, RowsWanted wanted) {
        return with(rows -> RowStateMachine.read(rows, PartitionPrefix.of(partition), wanted));
    }

    @Override
    public CompletionStage<List<String>> partitions(PartitionKind kind, String afterName, int max) {
        return with(rows -> RowStateMachine.partitions(rows, kind, afterName, max));
    }

    @Override
    public CompletionStage<Void> renew() {
        return with(rows -> true).thenApply(kept -> null);
    }

    @Override
    public CompletionStage<Void> release() {
        return readPool.read(() -> {
            database.releaseCheckpoint(number);
            return null;
        });
    }

    public static CheckpointGoneException gone(int group) {
        return new CheckpointGoneException("the checkpoint of group " + group
                + " has ended: it was not renewed, its disk is full, or its replica was moved or opened again");
    }

    private <T> CompletionStage<T> with(Function<RowDatabase.View, T> reading) {
        return readPool.read(() -> database.atCheckpoint(number, snapshot, reading).orElseThrow(() -> gone(group)));
    }
}
