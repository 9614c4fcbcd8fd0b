package io.lazuli.fabric.service.blobs;

import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.StoreLimits;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the queues and the rows of the feeds that no deployment has. The rows go last, so a crash leaves nothing behind.
 *
 * @param entities asks a deployment itself for its feeds, because the controller may have missed a change
 */
record FeedSweep(FeedContext feedContext, Function<String, CompletionStage<List<BlobFeed>>> entities) {

    private static final Logger LOG = LoggerFactory.getLogger(FeedSweep.class);

    /** Blocks. */
    void keepOnly(Map<FeedId, BlobFeed> wanted) {
        Set<FeedId> stored = stored();
        // A restore brings a stopped deployment with its queue, but without rows.
        wanted.forEach((id, feed) -> {
            if (!feed.reading() && !stored.contains(id)) {
                FeedRows.claim(feedContext.store(), id).register();
            }
        });
        for (FeedId id : stored) {
            if (!wanted.containsKey(id) && Blocking.await(entities.apply(id.deployment())).stream()
                    .noneMatch(feed -> FeedId.of(feed, feedContext.homeAccount()).equals(id))) {
                FeedRows rows = FeedRows.claim(feedContext.store(), id);
                feedContext.queueOf(id).delete();
                rows.deleteAll();
                LOG.info("{}/{} takes no blobs of {} any more; its queue is deleted", id.deployment(), id.role(), id.account());
            }
        }
    }

    private Set<FeedId> stored() {
        Set<FeedId> found = new HashSet<>();
        for (String after = CloudBlobFeeds.ROWS.prefix(); ;) {
            List<PartitionId> page = Blocking.await(feedContext.store().partitions(
                    0, PartitionKind.MAP, after, StoreLimits.MAX_PAGE_PARTITIONS)).stream()
                    .takeWhile(CloudBlobFeeds.ROWS::covers).toList();
            page.forEach(rows -> found.add(FeedId.of(rows)));
            if (page.size() < StoreLimits.MAX_PAGE_PARTITIONS) {
                return found;
            }
            after = page.getLast().name();
        }
    }
}
