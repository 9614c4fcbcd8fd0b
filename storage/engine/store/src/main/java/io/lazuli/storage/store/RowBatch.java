package io.lazuli.storage.store;

import io.lazuli.storage.model.PartitionId;
import java.util.List;

/**
 * Changes to one partition's rows that happen together or not at all, in list order.
 *
 * @param epoch the writer's {@linkplain Claim claim}
 * @param ops at least one unless there are increments; the whole batch is at most {@link StoreLimits#MAX_BATCH_BYTES} when encoded
 * @param increments applied with the ops, and exactly as often; none below {@link Counters#FORMAT_LEVEL}
 */
public record RowBatch(PartitionId partition, long epoch, List<RowOp> ops, List<Increment> increments) {

    public RowBatch {
        ops = List.copyOf(ops);
        increments = List.copyOf(increments);
        if (ops.isEmpty() && increments.isEmpty()) {
            throw new IllegalArgumentException("an empty batch");
        }
    }

    public RowBatch(PartitionId partition, long epoch, List<RowOp> ops) {
        this(partition, epoch, ops, List.of());
    }
}
