package io.lazuli.host.agent;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Answers one order to stop all programs of a node. It gets {@link Done} when they have ended, which their own stop timeouts
 * limit. Then it waits a limited time for the last snapshots of their volumes. A child of the {@link NodeAgent}.
 */
final class ProgramStopWaiter extends AbstractBehavior<Object> {

    /** Longer than the last requests may take, and shorter than {@code lazuli down} waits for the answer. */
    private static final Duration SLOW_AFTER = Duration.ofSeconds(4);
    /** It is short, because the store may have no majority any more. The writes then stay on the disk. */
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(9);
    /** The snapshots of quick programs have had the time of the hand-over too. */
    private static final Duration SNAPSHOT_TIMEOUT_AFTER_SLOW_STOP = Duration.ofSeconds(30);

    private enum Event { SLOW, FLUSHED, SNAPSHOTS_LATE }

    private final TimerScheduler<Object> timers;
    private final Supplier<CompletionStage<Void>> flush;
    private final SlowStops slowStops;
    private final ActorRef<Done> replyTo;
    private boolean slow;

    private ProgramStopWaiter(ActorContext<Object> context, TimerScheduler<Object> timers, Supplier<CompletionStage<Void>> flush,
            SlowStops slowStops, ActorRef<Done> replyTo) {
        super(context);
        this.timers = timers;
        this.flush = flush;
        this.slowStops = slowStops;
        this.replyTo = replyTo;
        timers.startSingleTimer(Event.SLOW, SLOW_AFTER);
    }

    static Behavior<Done> create(Supplier<CompletionStage<Void>> flush, SlowStops slowStops, ActorRef<Done> replyTo) {
        return Behaviors.<Object>setup(context -> Behaviors.withTimers(
                timers -> new ProgramStopWaiter(context, timers, flush, slowStops, replyTo))).narrow();
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(Done.class, ended -> onProgramsEnded())
                .onMessage(Event.class, this::onEvent)
                .onSignal(PostStop.class, signal -> {
                    if (slow) {
                        slowStops.end();
                    }
                    return this;
                })
                .build();
    }

    private Behavior<Object> onProgramsEnded() {
        timers.cancel(Event.SLOW);
        timers.startSingleTimer(Event.SNAPSHOTS_LATE, slow ? SNAPSHOT_TIMEOUT_AFTER_SLOW_STOP : SNAPSHOT_TIMEOUT);
        getContext().pipeToSelf(flush.get(), (done, failure) -> Event.FLUSHED);
        return this;
    }

    private Behavior<Object> onEvent(Event event) {
        return switch (event) {
            case SLOW -> {
                slow = true;
                slowStops.begin();
                yield this;
            }
            case FLUSHED -> answer();
            case SNAPSHOTS_LATE -> {
                getContext().getLog().warn("The last snapshots of volumes are late; their writes stay on this node's disk");
                yield answer();
            }
        };
    }

    private Behavior<Object> answer() {
        replyTo.tell(Done.getInstance());
        return Behaviors.stopped();
    }
}
