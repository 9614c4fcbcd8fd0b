package io.lazuli.fabric.service.blobs;

import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.kernel.Blocking;
import io.lazuli.spec.role.WatchedBlobs;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the changes of a role's containers into its queue. Each run is one round: it checks the queue, searches for containers,
 * and then moves what comes until the next round is due. After a failure it begins anew with what is stored.
 */
final class FeedReader implements Runnable {

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration PAUSE_WHILE_FULL = Duration.ofMillis(100);
    /** A step costs much the same for few changes as for many, here and in the role. So those of a stream gather for a moment. */
    private static final Duration PAUSE_IN_STREAM = Duration.ofMillis(100);
    private static final int SHORT_STEP_MESSAGES = 50;
    private static final Logger LOG = LoggerFactory.getLogger(FeedReader.class);

    private final FeedContext feedContext;
    private final BlobFeed feed;
    private final FeedId id;
    private final FeedQueue queue;
    private final ContainerSteps steps;
    /** Empty unless the last round has failed. */
    private String failure = "";
    private long failingSinceNanos;
    /** As it was stored last; null before. */
    private FeedRows.Status status;
    /** Null before the first round and after a failure. The fields below belong to it. */
    private Followers followers;
    private FeedRows rows;
    private String mark;

    FeedReader(FeedContext feedContext, BlobFeed feed) {
        this.feedContext = feedContext;
        this.feed = feed;
        this.id = FeedId.of(feed, feedContext.homeAccount());
        this.queue = feedContext.queueOf(id);
        this.steps = new ContainerSteps(feedContext.blobs(), id.account(), WatchedBlobs.parse(feed.source()));
    }

    @Override
    public void run() {
        try {
            try {
                round();
                failure = "";
            } catch (RuntimeException e) {
                close();
                Thread.sleep(PAUSE_AFTER_FAILURE);
                note(e);
                throw e;
            }
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    private void round() throws InterruptedException {
        if (followers == null || !queue.mark().equals(Optional.of(mark))) {
            close();
            open();
        }
        rows.forget(followers.follow(steps.containers()));
        report(followers.status().or(lastingFailure()));
        long endNanos = feedContext.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(feedContext.settings().roundMillis());
        long room = 0;
        do {
            Optional<Followers.Answer> answer = followers.next(endNanos - feedContext.clock().nanos());
            if (answer.isPresent() && !answer.get().step().messages().isEmpty() && room <= 0) {
                room = awaitRoom(endNanos);
                if (room <= 0) {
                    followers.postpone(answer.get());
                    return;
                }
            }
            room -= answer.isPresent() ? move(answer.get()) : 0;
        } while (feedContext.clock().nanos() - endNanos < 0);
    }

    /** The mark is read before any message is put. So all messages of stored positions have gone to a queue with that mark. */
    private void open() {
        rows = FeedRows.claim(feedContext.store(), id);
        mark = queue.mark().orElseGet(() -> {
            String fresh = UUID.randomUUID().toString();
            rows.register();
            queue.createWith(fresh);
            return fresh;
        });
        followers = new Followers(steps::after, feedContext.settings().maxContainers(), feedContext.clock(),
                rows.positions(mark + " " + feed.createdAtMillis() + " " + steps.watched().prefix()));
    }

    /** The next round may not come as far as its report, so a failure that lasts is stored here. */
    private void note(RuntimeException cause) {
        if (failure.isEmpty()) {
            failingSinceNanos = feedContext.clock().nanos();
        }
        failure = "they cannot be moved into its queue: " + cause.toString().lines().findFirst().orElse("?");
        if (!lastingFailure().isEmpty()) {
            try {
                rows = FeedRows.claim(feedContext.store(), id);
                report(Objects.requireNonNullElse(status, new FeedRows.Status(0, 0, "")).or(failure));
            } catch (RuntimeException unstored) {
                cause.addSuppressed(unstored);
            }
        }
    }

    private String lastingFailure() {
        return feedContext.clock().nanos() - failingSinceNanos >= Followers.PROBLEM_AFTER_NANOS ? failure : "";
    }

    private void report(FeedRows.Status now) {
        if (!now.problem().isEmpty() && (status == null || !now.problem().equals(status.problem()))) {
            LOG.warn("{}/{} does not get all changes of {}: {}", id.deployment(), id.role(), feed.source(), now.problem());
        }
        if (!now.equals(status)) {
            rows.put(now);
            status = now;
        }
    }

    private void close() {
        if (followers != null) {
            followers.close();
            followers = null;
        }
    }

    /** How many more messages the queue may take; none if it is full until the round ends. */
    private long awaitRoom(long endNanos) throws InterruptedException {
        while (true) {
            long room = feedContext.settings().maxBacklog() - Blocking.await(queue.length(feedContext.clock().epochMillis()));
            if (room > 0 || feedContext.clock().nanos() - endNanos >= 0) {
                return room;
            }
            Thread.sleep(PAUSE_WHILE_FULL);
        }
    }

    /** A position is stored only after its messages are durable. Returns their number. */
    private int move(Followers.Answer answer) throws InterruptedException {
        int count = answer.step().messages().size();
        queue.put(answer.step().messages());
        if (count > 1 && count < SHORT_STEP_MESSAGES && !followers.hasAnswer()) {
            Thread.sleep(PAUSE_IN_STREAM);
        }
        followers.advance(answer).ifPresent(position -> rows.put(answer.container(), position));
        return count;
    }
}
