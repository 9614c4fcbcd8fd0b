package io.lazuli.storage.store.access;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.format.ItemResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One try to have a group's leader do something, here or on another node. All stages complete, in time for another try.
 * Failures: {@link StoreUnavailableException}, {@link FencedException} from {@link #confirm}.
 */
public interface GroupAccess {

    /** @param item encoded by {@link EntryFormat} */
    CompletionStage<ItemResult> submit(byte[] item);

    CompletionStage<ReadPoint> confirm(PartitionId partition, long epoch);

    CompletionStage<Optional<byte[]>> get(PartitionId partition, byte[] key, ReadPoint at);

    CompletionStage<RowsRead> read(PartitionId partition, RowsWanted wanted, ReadPoint at);

    CompletionStage<RowPage> scan(PartitionId partition, RowRange range, ReadPoint at);

    /** Freezes all that the group has acknowledged. A replica that has a checkpoint of this number answers with that one. */
    CompletionStage<? extends GroupCheckpoint> checkpoint(long number);

    /** Another node leads the group now: what waits for an answer fails at once, to be tried there. */
    default void superseded() {}

    /** Names, as of {@link RowStore#partitions}. */
    CompletionStage<List<String>> partitions(PartitionKind kind, String afterName, int max);
}
