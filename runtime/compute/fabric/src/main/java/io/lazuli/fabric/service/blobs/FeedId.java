package io.lazuli.fabric.service.blobs;

import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.storage.model.PartitionId;

/** Names the queue and the rows of a feed. A deployment that moves to another project gets new ones. */
record FeedId(String account, String deployment, String role) {

    /** @param homeAccount that of the default project */
    static FeedId of(BlobFeed feed, String homeAccount) {
        return new FeedId(feed.account().isEmpty() ? homeAccount : feed.account(), feed.deployment(), feed.role());
    }

    static FeedId of(PartitionId rows) {
        String[] parts = rows.name().substring(CloudBlobFeeds.ROWS.prefix().length()).split("/", 3);
        return new FeedId(parts[0], parts[1], parts[2]);
    }

    PartitionId rows() {
        return CloudBlobFeeds.ROWS.partition(0, account + "/" + deployment + "/" + role);
    }

    String queue() {
        return QueueOptions.nameForBlobs(deployment, role);
    }
}
