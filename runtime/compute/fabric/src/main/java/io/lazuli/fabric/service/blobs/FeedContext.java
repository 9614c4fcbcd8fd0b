package io.lazuli.fabric.service.blobs;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.store.RowStore;

/**
 * The dependencies that all feeds of a node share.
 *
 * @param homeAccount that of the default project
 */
record FeedContext(
        FeedSettings settings, RowStore store, BlobService blobs, QueueService queues, String homeAccount, Clock clock) {

    FeedQueue queueOf(FeedId id) {
        return new FeedQueue(queues, store, id);
    }
}
