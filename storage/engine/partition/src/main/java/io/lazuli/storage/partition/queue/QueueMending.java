package io.lazuli.storage.partition.queue;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes the rows of a queue agree again after damage has taken some, or brought older ones back. Afterwards each message that
 * is left is delivered, and the count is right. Holds the leases of the queue.
 */
final class QueueMending {

    private final RecoveredStore store;
    private final PartitionId partition;
    private final Progress found;
    private final Map<Long, Lease> leases = new HashMap<>();
    private long nextSequence;
    private long leaseFloorMillis;
    private long messages;

    QueueMending(RecoveredStore store, PartitionId partition) {
        this.store = store;
        this.partition = partition;
        this.found = Progress.of(store.get(partition, QueueRows.progressKey()));
        this.nextSequence = found.nextSequence();
        this.leaseFloorMillis = found.leaseFloorMillis();
    }

    /** Returns how many messages are left. */
    long run() {
        store.scan(partition, QueueRows.leaseKey(0, 0), QueueRows.leasesEnd(), row -> {
            Lease lease = Lease.of(row.key(), row.value());
            Lease earlier = leases.put(lease.sequence(), lease);
            if (earlier != null) {
                write(new RowOp.Delete(earlier.key()));
            }
        });
        store.scan(partition, QueueRows.messageKey(0), QueueRows.messageKey(Long.MAX_VALUE), this::message);
        leases.values().forEach(withoutMessage -> write(new RowOp.Delete(withoutMessage.key())));
        write(new RowOp.Put(QueueRows.progressKey(), new Progress(
                nextSequence, found.headSequence(), messages, leaseFloorMillis, found.timeMillis(), found.dateMillis()).value()));
        return messages;
    }

    private void message(Row row) {
        long sequence = QueueRows.sequenceOfMessageKey(row.key());
        MessageRow message = new MessageRow(row.value());
        Lease lease = leases.remove(sequence);
        boolean inLine = sequence >= found.headSequence() && !message.leased();
        if (lease != null) {
            leaseFloorMillis = Math.min(leaseFloorMillis, lease.visibleAtMillis());
            if (inLine) {
                write(new RowOp.Put(row.key(), message.asLeased().value()));
            }
        } else if (!inLine) {
            Lease due = Lease.first(sequence, message, leaseFloorMillis, 0, message.nonce());
            write(new RowOp.Put(due.key(), due.value()));
        }
        nextSequence = Math.max(nextSequence, sequence + 1);
        messages++;
    }

    private void write(RowOp op) {
        store.write(partition, List.of(op));
    }
}
