package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.range.RangeReply;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until a range of a container commits. This is a hint to read again, so an early or late end loses nothing. All who
 * wait on this node for the same range share one request. Any thread.
 */
final class ChangeWaits {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeWaits.class);
    /** A range that cannot be waited for is polled at this interval. */
    private static final long RETRY_PAUSE_MILLIS = 250;

    private record Seen(PartitionId range, String high, long latestTicks) {}

    private final RangeWaiter waiter;
    private final Map<Seen, CompletableFuture<Void>> underWay = new ConcurrentHashMap<>();

    ChangeWaits(RangeWaiter waiter) {
        this.waiter = waiter;
    }

    /** Completes when something may be other than in the view, and never fails. The caller may complete it earlier. */
    CompletableFuture<Object> next(ChangeLogs.View view) {
        return CompletableFuture.anyOf(view.ranges().stream()
                .map(range -> next(new Seen(range.partition(), range.high(), range.size().latestTicks())))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> next(Seen seen) {
        CompletableFuture<Void> mine = new CompletableFuture<>();
        CompletableFuture<Void> shared = underWay.putIfAbsent(seen, mine);
        if (shared != null) {
            return shared;
        }
        waiter.await(seen.range, seen.high.getBytes(StandardCharsets.UTF_8), seen.latestTicks).whenComplete((reply, failure) -> {
            underWay.remove(seen, mine);
            if (reply instanceof RangeReply.Done) {
                mine.complete(null);
            } else {
                LOG.debug("cannot wait for a change of {}: {}", seen.range, failure == null ? reply : failure);
                mine.completeOnTimeout(null, RETRY_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            }
        });
        return mine;
    }
}
