package io.lazuli.fabric.service.blobs;

import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.kernel.Blocking;
import io.lazuli.role.BlobChange;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.directory.queues.AccountRows;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.queue.QueueBacklog;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The queue that the cloud keeps for a feed. It is looked at in the store's rows, which wakes nothing and is not metered. */
record FeedQueue(QueueService queues, RowStore store, FeedId id) {

    private static final int PUTS_AT_ONCE = 50;
    private static final long NEVER_EXPIRES = -1;

    /** Empty if there is no such queue or it has no mark. Blocks. */
    Optional<String> mark() {
        return Blocking.await(entry()).map(entry -> entry.metadata().get(BlobFeed.QUEUE_MARK));
    }

    /** Creates the queue, unless an instance has been quicker. Blocks. */
    void createWith(String mark) {
        Map<String, String> metadata = Map.of(BlobFeed.QUEUE_MARK, mark);
        if (isRefused(queues.createQueue(id.account(), id.queue(), metadata), StorageErrorCode.QUEUE_ALREADY_EXISTS)) {
            Blocking.await(queues.setMetadata(id.account(), id.queue(), metadata));
        }
    }

    CompletionStage<Long> length(long nowMillis) {
        return entry().thenCompose(found -> found.map(entry -> QueueBacklog.countLive(store, entry.partition(), nowMillis))
                .orElseGet(() -> CompletableFuture.completedStage(0L)));
    }

    /** Returns when all are durable. */
    void put(List<BlobChange> messages) {
        for (int from = 0; from < messages.size(); from += PUTS_AT_ONCE) {
            Blocking.await(CompletableFuture.allOf(messages.stream().skip(from).limit(PUTS_AT_ONCE)
                    .map(one -> new QueueService.MessageDraft(one.toText().getBytes(StandardCharsets.UTF_8), NEVER_EXPIRES, 0))
                    .map(draft -> queues.put(id.account(), id.queue(), draft).toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new)));
        }
    }

    /** With its poison queue. Blocks. */
    void delete() {
        for (String name : List.of(id.queue(), id.queue() + QueueOptions.POISON_SUFFIX)) {
            isRefused(queues.deleteQueue(id.account(), name), StorageErrorCode.QUEUE_NOT_FOUND);
        }
    }

    private CompletionStage<Optional<DirectoryEntry>> entry() {
        PartitionId directory = new PartitionId(0, PartitionKind.ACCOUNT, id.account());
        return store.get(directory, AccountRows.queueKey(id.queue()), ReadPoint.latest())
                .thenApply(row -> row.map(AccountRows::entryOf).filter(DirectoryEntry::exists));
    }

    private static boolean isRefused(CompletionStage<?> call, StorageErrorCode expected) {
        try {
            Blocking.await(call);
            return false;
        } catch (StorageException e) {
            if (e.error() != expected) {
                throw e;
            }
            return true;
        }
    }
}
