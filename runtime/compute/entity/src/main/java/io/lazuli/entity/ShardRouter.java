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
 * Sends the calls of one node to the shards of its lane. Cluster sharding only finds a shard. Calls go to it directly or
 * through its {@link ShardRelay}, because a region drops or holds messages without telling their sender, and could not say which
 * of them a moving shard has taken.
 */
final class ShardRouter extends AbstractBehavior<ShardRouter.Command> {

    private static final Duration TICK = Duration.ofMillis(50);
    private static final int TICKS_PER_SEARCH = 2;
    /** A shard that is in use is looked up again so often, in case the news of its end was lost. */
    private static final int TICKS_PER_CHECK = 40;

    sealed interface Command {}

    record Send(ShardId id, Call call) implements Command {}

    /**
     * The shard serves. An earlier version leaves the last two components empty.
     *
     * @param instance such as {@code cart/1}
     */
    record Located(
            ShardId id, ActorRef<ShardActor.Command> shard, long epoch, Optional<ActorRef<ShardRelay.Command>> relay,
            String instance) implements Command, WireMessage {}

    record Answered(ShardId id, long number, Reply.Result result) implements Command, WireMessage {}

    record Answers(List<Answered> answers) implements Command, WireMessage {}

    record Closed(ShardId id, ActorRef<ShardActor.Command> shard, long lastTaken) implements Command, WireMessage {}

    private record Lost(ShardId id, ActorRef<ShardActor.Command> shard) implements Command {}

    private record Tick() implements Command {}

    private record Flush() implements Command {}

    /** @param located by shard, the start of it to which calls go; shared by all lanes, and read by others */
    record Needs(
            Consumer<ShardActor.Addressed> region, Predicate<ActorRef<?>> reachable, Map<ShardId, Located> located,
            Clock clock) {}

    private final TimerScheduler<Command> timers;
    private final Needs needs;
    private final Clock clock;
    private final Map<ShardId, ShardRoute<ActorRef<ShardActor.Command>>> routes = new HashMap<>();
    private final Outbox<ActorRef<ShardRelay.Command>, ShardRelay.Item> outbox;
    private long numbers;
    private long ticks;

    static Behavior<Command> create(Needs needs) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new ShardRouter(context, timers, needs)));
    }

    private ShardRouter(ActorContext<Command> context, TimerScheduler<Command> timers, Needs needs) {
        super(context);
        this.timers = timers;
        this.needs = needs;
        this.clock = needs.clock();
        this.outbox = new Outbox<>(() -> context.getSelf().tell(new Flush()),
                (relay, items) -> relay.tell(new ShardRelay.Invokes(context.getSelf(), items)));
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
                change(located.id(), route -> {
                    route.located(located.shard(), located.epoch());
                    if (route.shard().equals(Optional.of(located.shard()))) {
                        needs.located().put(located.id(), located);
                    }
                });
            }
            case Answered answered -> onAnswered(answered);
            case Answers batch -> batch.answers().forEach(this::onAnswered);
            case Flush flush -> outbox.flush();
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

    private void onAnswered(Answered answered) {
        change(answered.id(), route -> route.answered(answered.number(), answered.result()));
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
        if (route.shard().filter(needs.reachable()).isPresent()) {
            route.send().forEach(sent -> invoke(id, sent));
        }
        if (!route.isIdle() && !timers.isTimerActive(Tick.class)) {
            timers.startSingleTimer(Tick.class, new Tick(), TICK);
        } else if (route.isIdle() && route.shard().isEmpty()) {
            routes.remove(id);
            needs.located().remove(id);
        }
    }

    /** All calls to one start of a shard take the same way, which keeps their order. */
    private void invoke(ShardId id, ShardRoute.Sent<ActorRef<ShardActor.Command>> sent) {
        Call call = sent.call();
        ShardRelay.Item item =
                new ShardRelay.Item(sent.shard(), id, sent.number(), call.key(), call.command(), call.leftMillis(clock.nanos()));
        needs.located().get(id).relay().filter(relay -> relay.path().address().hasGlobalScope()).ifPresentOrElse(
                relay -> outbox.add(relay, item, call.command().length),
                () -> sent.shard().tell(item.from(getContext().getSelf())));
    }

    private void locate(ShardId id) {
        needs.region().accept(new ShardActor.Locate(id, Optional.of(getContext().getSelf())));
    }
}
