package io.lazuli.storage.partition.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueueMendingTest {

    private static final PartitionId QUEUE = new PartitionId(0, PartitionKind.QUEUE, "acme-1");
    private static final MessageRow MESSAGE = MessageRow.of(false, 1, 2, 3, MessageRow.NEVER_EXPIRES_MILLIS, new byte[1]);

    @Test
    void eachMessageThatIsLeftIsInLineOrHasOneLeaseAndNoLeaseLacksItsMessage(@TempDir Path root) throws IOException {
        try (RecoveredStore store = RecoveredStore.open(root, StoreSettings.of(ConfigFactory.load()), List.of(), 0, true)) {
            store.write(QUEUE, List.of(new RowOp.Put(QueueRows.progressKey(), new Progress(5, 4, 9, 50, 60, 60).value()),
                    message(1), message(2), lease(2, 70), lease(2, 80), lease(3, 90), message(7)));
            new QueueMending(store, QUEUE).run();

            List<Lease.LeaseKey> leases = new ArrayList<>();
            store.scan(QUEUE, QueueRows.leaseKey(0, 0), null, row -> leases.add(Lease.of(row.key(), row.value()).place()));
            assertEquals(List.of(new Lease.LeaseKey(50, 1), new Lease.LeaseKey(80, 2)), leases);
            assertEquals(new Progress(8, 4, 3, 50, 60, 60), Progress.of(store.get(QUEUE, QueueRows.progressKey())));
        }
    }

    private static RowOp message(long sequence) {
        return new RowOp.Put(QueueRows.messageKey(sequence), MESSAGE.value());
    }

    private static RowOp lease(long sequence, long visibleAtMillis) {
        Lease lease = Lease.first(sequence, MESSAGE, visibleAtMillis, 1, 0);
        return new RowOp.Put(lease.key(), lease.value());
    }
}
