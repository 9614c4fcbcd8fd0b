package io.lazuli.storage.store.keeper;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.MalformedEntryException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What {@code max-groups = auto} means in this cloud. The founding node writes this row of group 0 once. A cloud without it
 * keeps {@link StoreSettings#LEGACY_MAX_GROUPS}, so that no upgrade adds groups. Older nodes never read the row, so it needs
 * no format level. Value: {@code version(1)=1 limit(1)}.
 */
final class GroupLimitRow {

    private static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "group-limit");
    private static final byte[] KEY = {1};
    private static final byte VERSION = 1;

    private GroupLimitRow() {}

    /** @param isFounder whether this node has founded the cloud; only then a missing row is written */
    static CompletionStage<Integer> readOrCreate(RowStore store, boolean isFounder) {
        return store.get(PARTITION, KEY, ReadPoint.latest()).thenCompose(value -> value.isEmpty() && isFounder
                ? create(store)
                : CompletableFuture.completedStage(value.map(GroupLimitRow::decode).orElse(StoreSettings.LEGACY_MAX_GROUPS)));
    }

    private static CompletionStage<Integer> create(RowStore store) {
        byte[] value = {VERSION, StoreSettings.MAX_GROUPS};
        return store.claim(PARTITION)
                .thenCompose(claim -> store.commit(new RowBatch(PARTITION, claim.epoch(), List.of(new RowOp.Put(KEY, value)))))
                .thenApply(at -> decode(value));
    }

    private static int decode(byte[] value) {
        if (value[0] != VERSION) {
            throw new MalformedEntryException("a group limit of version " + value[0]);
        }
        return Byte.toUnsignedInt(value[1]);
    }
}
