package io.lazuli.storage.partition.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.partition.ReleasedRows;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Queues that released versions stored are read for ever. */
class ReleasedQueueRowsTest {

    @Test
    void aQueueOfFormat1IsRead() {
        ReleasedRows rows = new ReleasedRows("format-1-rows.txt", "qdevstoreaccount1-1");
        assertEquals(QueueHeader.LIVE, QueueHeader.of(rows.find(QueueRows.headerKey())));
        Progress progress = Progress.of(rows.find(QueueRows.progressKey()));
        assertEquals(41, progress.nextSequence());
        assertEquals(6, progress.headSequence());
        assertEquals(38, progress.messageCount());

        MessageRow message = new MessageRow(rows.get(QueueRows.messageKey(3)));
        assertEquals("order 2 <&> ü", new String(message.text(), StandardCharsets.UTF_8));
        assertEquals(MessageRow.NEVER_EXPIRES_MILLIS, message.expiresAtMillis());

        List<Lease> leases = rows.all().subMap(QueueRows.leaseKey(0, 0), QueueRows.leasesEnd()).entrySet().stream()
                .map(row -> Lease.of(row.getKey(), row.getValue())).toList();
        assertEquals(List.of(3L, 4L, 5L), leases.stream().map(Lease::sequence).toList());
        Lease lease = leases.getFirst();
        assertEquals(1, lease.dequeueCount());
        assertEquals(message.tag(), lease.tag());
        assertEquals(message.insertedAtMillis(), lease.insertedAtMillis());
        assertEquals(MessageRow.NEVER_EXPIRES_MILLIS, lease.expiresAtMillis());
        assertEquals(1_797_610_471_734L, lease.visibleAtMillis());
    }
}
