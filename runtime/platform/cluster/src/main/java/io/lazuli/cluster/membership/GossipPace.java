package io.lazuli.cluster.membership;

import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent.SeenChanged;
import org.apache.pekko.cluster.InternalClusterAction;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/**
 * Makes Pekko gossip quickly from a change of the membership until a while after all have seen it. Pekko has only one interval,
 * which is left for the times without news. It offers no way to ask for a round, so this sends it the messages of its own timers.
 */
public final class GossipPace {

    /** The interval while there is news. It is derived from {@code pekko.cluster.gossip-interval} as the owner has set that. */
    public static final String QUICK_INTERVAL = "pekko.cluster.quick-gossip-interval";
    static final String DAEMON_PATH = "/system/cluster/core/daemon";
    /** The others have yet to learn that all have seen the change. */
    static final int ROUNDS_AFTER_CONVERGENCE = 30;
    /** Pekko gossips so many times in a round while a member is down, or fewer than half have seen a change. */
    static final int STEPS_PER_ROUND = 3;

    public sealed interface Command {}

    record Seen(boolean byAll) implements Command {}

    enum Step implements Command { NOW }

    private final TimerScheduler<Command> timers;
    private final Duration interval;
    private final Consumer<Object> daemon;
    private boolean converged;
    private long steps;
    private int stepsLeft;

    private GossipPace(TimerScheduler<Command> timers, Duration interval, Consumer<Object> daemon) {
        this.timers = timers;
        this.interval = interval;
        this.daemon = daemon;
    }

    public static Behavior<Command> create() {
        return Behaviors.setup(context -> {
            Duration interval = context.getSystem().settings().config().getDuration(QUICK_INTERVAL);
            if (interval.compareTo(context.getSystem().settings().config().getDuration("pekko.cluster.gossip-interval")) >= 0) {
                return Behaviors.empty();
            }
            ActorSelection daemon = context.getSystem().classicSystem().actorSelection(DAEMON_PATH);
            Cluster.get(context.getSystem()).subscriptions().tell(Subscribe.create(
                    context.messageAdapter(SeenChanged.class, change -> new Seen(change.convergence())), SeenChanged.class));
            return create(interval, tick -> daemon.tell(tick, ActorRef.noSender()));
        });
    }

    static Behavior<Command> create(Duration interval, Consumer<Object> daemon) {
        return Behaviors.withTimers(timers -> Behaviors.receiveMessage(new GossipPace(timers, interval, daemon)::onCommand));
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Seen seen -> {
                converged = seen.byAll();
                stepsLeft = ROUNDS_AFTER_CONVERGENCE * STEPS_PER_ROUND;
                if (!timers.isTimerActive(Step.NOW)) {
                    steps = 0;
                    step();
                }
            }
            case Step due -> step();
        }
        return Behaviors.same();
    }

    private void step() {
        daemon.accept(steps++ % STEPS_PER_ROUND == 0 ? InternalClusterAction.GossipTick$.MODULE$
                : InternalClusterAction.GossipSpeedupTick$.MODULE$);
        if (!converged || --stepsLeft > 0) {
            timers.startSingleTimer(Step.NOW, interval.dividedBy(STEPS_PER_ROUND));
        }
    }
}
