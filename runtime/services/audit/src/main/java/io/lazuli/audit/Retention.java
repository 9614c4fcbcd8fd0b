package io.lazuli.audit;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.util.Arrays;
import java.util.List;

/**
 * Deletes old entries and surplus refusals, in the partitions of all nodes. It fences a node's writer, which claims its partition
 * again. Two that run side by side do no harm. Blocks.
 */
record Retention(RowStore store, Clock clock, long retentionMillis, int maxRefusals) {

    void sweep() {
        // A date that has jumped ahead deletes nothing until it has settled.
        long oldestMillis = Math.min(clock.settledMillis(), clock.epochMillis()) - retentionMillis;
        for (PartitionId partition : Lane.partitions(store, List.of(Lane.values()))) {
            deleteBefore(partition, EntryKey.first(oldestMillis - Lane.timeInBackup(partition).toMillis()));
        }
        List<PartitionId> refusals = Lane.partitions(store, List.of(Lane.REFUSALS));
        MergedRows.of(store, refusals, EntryKey.first(0), EntryKey.first(Long.MAX_VALUE), true).skip(maxRefusals - 1L).findFirst()
                .ifPresent(oldestKept -> refusals.forEach(partition -> deleteBefore(partition, oldestKept.key())));
    }

    private void deleteBefore(PartitionId partition, byte[] key) {
        byte[] start = EntryKey.first(0);
        if (Arrays.equals(start, key)) {
            return;
        }
        if (!Blocking.await(store.scan(partition, RowRange.ascending(start, key, 1), ReadPoint.latest())).rows().isEmpty()) {
            new PartitionWriter(store, partition).commit(List.of(new RowOp.DeleteRange(start, key)));
        }
    }
}
