package io.lazuli.storage.partition.queue;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What waits in a queue, read from its rows. Its actor is not woken, and nothing is written.
 *
 * @param messages visible or not; expired ones until they are purged
 * @param puts since the queue was created
 * @param oldestAgeMillis 0 if there is no message. One that was put with a delay waits from the end of the delay
 */
public record QueueBacklog(long messages, long puts, long oldestAgeMillis) {

    private static final int MAX_FRESH_ROWS = 32;
    private static final int MAX_LEASE_ROWS = 1_000;
    private static final int MAX_CHECKED_MESSAGES = 256;
    private static final int MAX_PAGE_BYTES = 64 << 10;

    /** The age is that of the oldest among the messages that are next to be received. Fails as the store does. */
    public static CompletionStage<QueueBacklog> read(RowStore store, PartitionId queue, long nowMillis) {
        return store.get(queue, QueueRows.progressKey(), ReadPoint.latest()).thenApply(Progress::of).thenCompose(progress -> {
            long puts = progress.nextSequence() - 1;
            if (progress.messageCount() == 0) {
                return CompletableFuture.completedStage(new QueueBacklog(0, puts, 0));
            }
            // Both begin behind the traces of deleted rows.
            RowRange fresh = new RowRange(QueueRows.messageKey(progress.headSequence()), QueueRows.messageKey(Long.MAX_VALUE),
                    MAX_FRESH_ROWS, MAX_PAGE_BYTES, false);
            RowRange leased = new RowRange(QueueRows.leaseKey(progress.leaseFloorMillis(), 0), QueueRows.leasesEnd(),
                    MAX_LEASE_ROWS, MAX_PAGE_BYTES, false);
            return store.scan(queue, fresh, ReadPoint.latest()).thenCombine(store.scan(queue, leased, ReadPoint.latest()),
                    (rows, leases) -> new QueueBacklog(progress.messageCount(), puts, age(progress, rows, leases, nowMillis)));
        });
    }

    /**
     * Counts the messages, visible or not. Expired ones are left out as far as one page of a short queue shows them. The others
     * count until a receiver meets and removes them. A long or an empty queue costs the read of one row.
     */
    public static CompletionStage<Long> countLive(RowStore store, PartitionId queue, long nowMillis) {
        return store.get(queue, QueueRows.progressKey(), ReadPoint.latest()).thenApply(Progress::of).thenCompose(progress -> {
            long count = progress.messageCount();
            if (count == 0 || count > MAX_CHECKED_MESSAGES) {
                return CompletableFuture.completedStage(count);
            }
            RowRange fresh = new RowRange(QueueRows.messageKey(progress.headSequence()),
                    QueueRows.messageKey(progress.nextSequence()), MAX_CHECKED_MESSAGES, MAX_PAGE_BYTES, false);
            RowRange leased = new RowRange(QueueRows.leaseKey(progress.leaseFloorMillis(), 0), QueueRows.leasesEnd(),
                    MAX_CHECKED_MESSAGES, MAX_PAGE_BYTES, false);
            CompletionStage<Long> expiredFresh = progress.headSequence() >= progress.nextSequence()
                    ? CompletableFuture.completedStage(0L)
                    : store.scan(queue, fresh, ReadPoint.latest()).thenApply(page -> page.rows().stream()
                            .map(row -> new MessageRow(row.value()))
                            .filter(message -> !message.leased() && message.expiresAtMillis() <= nowMillis).count());
            return store.scan(queue, leased, ReadPoint.latest())
                    .thenApply(page -> page.rows().stream()
                            .filter(row -> Lease.of(row.key(), row.value()).expiresAtMillis() <= nowMillis).count())
                    .thenCombine(expiredFresh, (some, others) -> Math.max(0, count - some - others));
        });
    }

    private static long age(Progress progress, RowPage fresh, RowPage leases, long nowMillis) {
        long sinceMillis = nowMillis;
        for (Row row : fresh.rows()) {
            MessageRow message = new MessageRow(row.value());
            if (!message.leased() && message.expiresAtMillis() > nowMillis) {
                sinceMillis = Math.min(sinceMillis, message.insertedAtMillis());
            }
        }
        for (Row row : leases.rows()) {
            Lease lease = Lease.of(row.key(), row.value());
            if (lease.expiresAtMillis() > nowMillis) {
                long visibleDateMillis = lease.visibleAtMillis() - progress.timeMillis() + progress.dateMillis();
                sinceMillis = Math.min(sinceMillis, lease.dequeueCount() == 0 ? visibleDateMillis : lease.insertedAtMillis());
            }
        }
        return nowMillis - sinceMillis;
    }
}
