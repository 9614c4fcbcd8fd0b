package io.lazuli.storage.partition.queue;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** How long a queue is, read from its rows and without its actor. */
public final class QueueLength {

    private static final int SAMPLE_MESSAGES = 1_000;
    /** Further back, a busy queue has little but traces of deleted rows, which are slow to pass. */
    private static final int NEAR_HEAD_MESSAGES = 10_000;

    private QueueLength() {}

    /**
     * Whether a queue has so many messages that it surely stays in its group. One that has fewer may yet have too many rows or
     * bytes: only its actor knows. Linearizable; fails as the store does.
     */
    public static CompletionStage<Boolean> isTooLongToMove(RowStore store, PartitionId queue) {
        return store.get(queue, QueueRows.progressKey(), ReadPoint.latest())
                .thenApply(row -> Progress.of(row).messageCount() > QueueMove.MAX_ROWS);
    }

    /** The bytes of the messages' rows. Of a long queue, the messages near its head stand for all. */
    public static CompletionStage<Long> bytes(RowStore store, PartitionId queue) {
        return store.get(queue, QueueRows.progressKey(), ReadPoint.latest()).thenCompose(row -> {
            Progress progress = Progress.of(row);
            if (progress.messageCount() == 0) {
                return CompletableFuture.completedStage(0L);
            }
            return estimate(store, queue, progress, Math.max(0, progress.headSequence() - NEAR_HEAD_MESSAGES));
        });
    }

    private static CompletionStage<Long> estimate(RowStore store, PartitionId queue, Progress progress, long from) {
        RowRange sample =
                RowRange.ascending(QueueRows.messageKey(from), QueueRows.messageKey(progress.nextSequence()), SAMPLE_MESSAGES);
        return store.scan(queue, sample, ReadPoint.latest()).thenCompose(page -> page.rows().isEmpty() && from > 0
                ? estimate(store, queue, progress, 0)
                : CompletableFuture.completedStage(page.bytes() * progress.messageCount() / Math.max(1, page.rows().size())));
    }
}
