package io.lazuli.entity;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.support.entity.Call;
import io.lazuli.support.link.Reply;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Sends the calls of one node. Cluster sharding only finds a shard. Calls go to it directly, because a region drops or holds
 * messages without telling their sender, and could not say which of them a moving shard has taken.
 */
final class ShardRouter extends AbstractBehavior<ShardRouter.Command> {

    private static final Duration TICK = Duration.ofMillis(50);
    private static final int TICKS_PER_SEARCH = 2;
    /** A shard that is in use is looked up again so often, in case the news of its end was lost. */
    private static final int TICKS_PER_CHECK = 40;

    sealed interface Command {}

    record Send(ShardId id, Call call) implements Command {}

    /** The shard serves. */
    record Located(ShardId id, ActorRef<ShardActor.Command> shard, long epoch) implements Command, WireMessage {}

    record Answered(ShardId id, long number, Reply.Result result) implements Command, WireMessage {}

    record Closed(ShardId id, ActorRef<ShardActor.Command> shard, long lastTaken) implements Command, WireMessage {}

    private record Lost(ShardId id, ActorRef<ShardActor.Command> shard) implements Command {}

    private record Tick() implements Command {}

    private final TimerScheduler<Command> timers;
    private final Consumer<ShardActor.Addressed> region;
    private final Predicate<ActorRef<?>> reachable;
    private final Clock clock;
    private final Map<ShardId, ShardRoute<ActorRef<ShardActor.Command>>> routes = new HashMap<>();
    private long numbers;
    private long ticks;

    static Behavior<Command> create(Consumer<ShardActor.Addressed> region, Predicate<ActorRef<?>> reachable, Clock clock) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new ShardRouter(context, timers, region, reachable, clock)));
    }

    private ShardRouter(
            ActorContext<Command> context, TimerScheduler<Command> timers, Consumer<ShardActor.Addressed> region,
            Predicate<ActorRef<?>> reachable, Clock clock) {
        super(context);
        this.timers = timers;
        this.region = region;
        this.reachable = reachable;
        this.clock = clock;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Send send -> change(send.id(), route -> {
                if (route.shard().isEmpty() && route.isIdle()) {
                    locate(send.id());
                }
                route.add(send.call());
            });
            case Located located -> {
                getContext().watchWith(located.shard(), new Lost(located.id(), located.shard()));
                change(located.id(), route -> route.located(located.shard(), located.epoch()));
            }
            case Answered answered -> change(answered.id(), route -> route.answered(answered.number(), answered.result()));
            case Closed closed -> {
                // The news of its end could overtake its last answers.
                getContext().unwatch(closed.shard());
                change(closed.id(), route -> route.closed(closed.shard(), closed.lastTaken()));
            }
            case Lost lost -> change(lost.id(), route -> route.lost(lost.shard()));
            case Tick tick -> {
                ticks++;
                List.copyOf(routes.keySet()).forEach(id -> change(id, route -> review(id, route)));
            }
        }
        return this;
    }

    private void review(ShardId id, ShardRoute<?> route) {
        route.expire(clock.nanos());
        if (!route.isIdle() && ticks % (route.shard().isEmpty() ? TICKS_PER_SEARCH : TICKS_PER_CHECK) == 0) {
            locate(id);
        }
    }

    /** Calls wait while the shard's node is unreachable. Sent there, their outcome would be unknown. */
    private void change(ShardId id, Consumer<ShardRoute<ActorRef<ShardActor.Command>>> change) {
        ShardRoute<ActorRef<ShardActor.Command>> route = routes.computeIfAbsent(id, absent -> new ShardRoute<>(() -> ++numbers));
        change.accept(route);
        if (route.shard().filter(reachable).isPresent()) {
            route.send().forEach(sent -> sent.shard().tell(new ShardActor.Invoke(id, getContext().getSelf(), sent.number(),
                    sent.call().key(), sent.call().command(), sent.call().leftMillis(clock.nanos()))));
        }
        if (!route.isIdle() && !timers.isTimerActive(Tick.class)) {
            timers.startSingleTimer(Tick.class, new Tick(), TICK);
        } else if (route.isIdle() && route.shard().isEmpty()) {
            routes.remove(id);
        }
    }

    private void locate(ShardId id) {
        region.accept(new ShardActor.Locate(id, Optional.of(getContext().getSelf())));
    }
}
