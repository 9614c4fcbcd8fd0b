package io.lazuli.storage.store.access;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CheckpointGoneException;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * One group's part of a {@link RowCheckpoint}, at the replica that took it, here or on another node. Each call is one try.
 * Failures: {@link CheckpointGoneException}, {@link StoreUnavailableException}.
 */
public interface GroupCheckpoint {

    CompletionStage<RowsRead> read(PartitionId partition, RowsWanted wanted);

    /** Names, as of {@link RowStore#partitions}. */
    CompletionStage<List<String>> partitions(PartitionKind kind, String afterName, int max);

    CompletionStage<Void> renew();

    CompletionStage<Void> release();

    /** Whether the cluster has given up its node, or cannot reach it. */
    default boolean isNodeLost() {
        return false;
    }

    static CheckpointGoneException lost(int group) {
        return new CheckpointGoneException("the node that keeps the checkpoint of group " + group + " is lost");
    }
}
