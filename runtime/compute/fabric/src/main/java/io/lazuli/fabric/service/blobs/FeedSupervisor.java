package io.lazuli.fabric.service.blobs;

import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.fabric.api.BlobFeeds.Wanted;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.periodic.PeriodicActor;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Runs one reader for each reading feed, and starts a sweep after each change of the feeds. */
final class FeedSupervisor {

    /** A reader paces its own rounds. */
    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(1);
    /** The reader and the instances of a role that has gone end meanwhile. They would create its queue again. */
    private static final Duration SWEEP_DELAY = Duration.ofSeconds(1);

    private final ActorContext<Wanted> context;
    private final FeedSweep sweep;
    private final PeriodicActor.Needs periodic;
    private final Map<BlobFeed, ActorRef<?>> readers = new HashMap<>();
    /** What the next sweep keeps; null if none is due. */
    private final AtomicReference<Map<FeedId, BlobFeed>> toKeep = new AtomicReference<>();
    /** Null until the controller has sent the feeds. */
    private Map<FeedId, BlobFeed> feeds;
    /** Null unless a sweep is due, or was at the controller's last message. */
    private ActorRef<?> sweeper;

    private FeedSupervisor(ActorContext<Wanted> context, FeedSweep sweep, PeriodicActor.Needs periodic) {
        this.context = context;
        this.sweep = sweep;
        this.periodic = periodic;
    }

    static Behavior<Wanted> create(FeedSweep sweep, PeriodicActor.Needs periodic) {
        return Behaviors.supervise(Behaviors.<Wanted>setup(context -> {
            FeedSupervisor supervisor = new FeedSupervisor(context, sweep, periodic);
            return Behaviors.receiveMessage(supervisor::onWanted);
        })).onFailure(SupervisorStrategy.restart());
    }

    private Behavior<Wanted> onWanted(Wanted wanted) {
        if (wanted.superseded()) {
            readers.values().forEach(context::stop);
            readers.clear();
            feeds = null;
            toKeep.set(null);
        } else if (!wanted.feeds().isEmpty() || periodic.level().hasReached(FormatLevel.SYNC)) {
            Map<FeedId, BlobFeed> next = wanted.feeds().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            feed -> FeedId.of(feed, sweep.feedContext().homeAccount()), feed -> feed));
            if (!next.equals(feeds)) {
                change(next);
            }
        }
        if (sweeper != null && toKeep.get() == null) {
            context.stop(sweeper);
            sweeper = null;
        }
        return Behaviors.same();
    }

    private void change(Map<FeedId, BlobFeed> next) {
        feeds = next;
        readers.keySet().stream().filter(feed -> !next.containsValue(feed)).toList()
                .forEach(feed -> context.stop(readers.remove(feed)));
        next.values().stream().filter(BlobFeed::reading).forEach(one -> readers.computeIfAbsent(one, feed -> repeat(
                "reading the blobs of " + feed.deployment() + "/" + feed.role(), BETWEEN_ROUNDS,
                new FeedReader(sweep.feedContext(), feed))));
        if (sweeper != null) {
            context.stop(sweeper);
        }
        toKeep.set(next);
        sweeper = repeat("sweeping the queues of roles that took blobs", SWEEP_DELAY, () -> {
            if (next.equals(toKeep.get())) {
                sweep.keepOnly(next);
                toKeep.compareAndSet(next, null);
            }
        });
    }

    private ActorRef<?> repeat(String name, Duration interval, Runnable work) {
        return context.spawnAnonymous(PeriodicActor.create(new Periodic.OnEveryNode(name, interval, work), periodic));
    }
}
