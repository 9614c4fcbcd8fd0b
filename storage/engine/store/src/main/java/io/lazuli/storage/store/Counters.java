package io.lazuli.storage.store;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Each group has counters to which any of its partitions can add, atomically with a {@link RowBatch}. They are the rows of one
 * partition, and are read and deleted like other rows. Value: version(1)=1 sum(8), big-endian.
 */
public final class Counters {

    /** Below this level a batch must have no increments: older replicas would stop. */
    public static final int FORMAT_LEVEL = FormatLevel.ROLE_STATE;

    private static final byte VERSION = 1;
    private static final int VALUE_BYTES = 1 + Long.BYTES;

    private Counters() {}

    public static PartitionId partition(int group) {
        return new PartitionId(group, PartitionKind.MAP, "counters");
    }

    /** Of all groups. Linearizable, whereas a node's {@link LeaderBoard} may not know all groups yet. */
    public static CompletionStage<List<PartitionId>> partitions(RowStore store) {
        RowRange all = RowRange.ascending(new byte[0], null, GroupRow.MAX_ROWS);
        return store.scan(GroupRow.PARTITION, all, ReadPoint.latest()).thenApply(page -> Stream
                .concat(Stream.of(0), page.rows().stream().map(GroupRow::decode).filter(GroupRow::open).map(GroupRow::group))
                .map(Counters::partition).toList());
    }

    /** 0 for null, and for a row that is no counter: no value may stop a replica. */
    public static long sum(byte[] value) {
        return value == null || value.length != VALUE_BYTES || value[0] != VERSION ? 0 : ByteBuffer.wrap(value).getLong(1);
    }

    public static byte[] value(long sum) {
        return ByteBuffer.allocate(VALUE_BYTES).put(VERSION).putLong(sum).array();
    }
}
