package io.lazuli.entity;

import io.lazuli.kernel.Bounceable;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.support.entity.Call;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * One start of a shard: the only entity of its shard in cluster sharding. It never serves again after it has closed, so the
 * calls that it did not take are exactly those after the last that it took.
 *
 * <pre>
 *           an instance is here,       the shard or its instance              drained, or at once if
 *  WAITING ─ the epoch claimed ─▶ SERVING ─── is to stop ───▶ DRAINING ─ the epoch or instance is lost ─▶ ended
 * </pre>
 */
final class ShardActor extends AbstractBehavior<ShardActor.Command> {

    private static final Duration TICK = Duration.ofSeconds(1);
    /** Cluster sharding ends a shard 5 s after its hand-off has begun. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(4);
    /** A waiting shard for which nobody asks ends after so many ticks. */
    private static final int MAX_UNASKED_TICKS = 10;

    record Needs(LocalHosts hosts, ShardRows.Needs rows, NodeId node, Lanes<ActorRef<ShardRelay.Command>> relays) {}

    sealed interface Command {}

    /** What goes through cluster sharding. */
    sealed interface Addressed extends Command, WireMessage {
        ShardId id();
    }

    /** Starts the shard. The router is answered when it serves. */
    record Locate(ShardId id, Optional<ActorRef<ShardRouter.Command>> router) implements Addressed {}

    record Describe(ShardId id, String key, ActorRef<Described> replyTo) implements Addressed {}

    record Described(EntityOperations.Listing listing) implements WireMessage {}

    record Invoke(ShardId id, ActorRef<ShardRouter.Command> router, long number, String key, byte[] command, long timeoutMillis)
            implements Command, WireMessage, Bounceable {

        @Override
        public void bounce() {
            answer(Reply.Result.failed(Reason.UNAVAILABLE, "the node of this key cannot be reached"));
        }

        private void answer(Reply.Result result) {
            router.tell(new ShardRouter.Answered(id, number, result));
        }
    }

    /** Its answer goes back through the relay. */
    record Relayed(Invoke invoke) implements Command {}

    record Drain() implements Command {}

    private record Abort(String why) implements Command {}

    private record Claimed(ShardRows rows) implements Command {}

    private record Opened(Shard shard) implements Command {}

    /** What the {@link Shard} does with a reply of the store or the role. */
    private record Continue(Runnable task) implements Command {}

    private record Tick() implements Command {}

    private record Tenant(ActorRef<Command> self) implements HostedInstance.Tenant {
        @Override
        public void drain() {
            self.tell(new Drain());
        }

        @Override
        public void abort(String why) {
            self.tell(new Abort(why));
        }
    }

    private final TimerScheduler<Command> timers;
    private final ShardId id;
    private final Needs needs;
    private final Clock clock;
    private final ActorRef<ShardRelay.Command> relay;
    private final Tenant tenant;
    private final Executor self;
    /** The number of the last call that was taken from each. One entry for each start of a node. */
    private final Map<ActorRef<ShardRouter.Command>, Long> routers = new HashMap<>();
    private boolean claiming;
    private Optional<ShardRows> rows = Optional.empty();
    private Optional<HostedInstance> instance = Optional.empty();
    private Optional<Shard> shard = Optional.empty();
    private boolean closed;
    private int unaskedTicks;
    private String endedBecause = "the key has moved before it answered";

    static Behavior<Command> create(ShardId id, Needs needs) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new ShardActor(context, timers, id, needs)));
    }

    private ShardActor(ActorContext<Command> context, TimerScheduler<Command> timers, ShardId id, Needs needs) {
        super(context);
        this.timers = timers;
        this.id = id;
        this.needs = needs;
        this.clock = needs.rows().clock();
        this.relay = needs.relays().of(id);
        this.tenant = new Tenant(context.getSelf());
        this.self = task -> tenant.self().tell(new Continue(task));
        timers.startTimerWithFixedDelay(new Tick(), TICK);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).onSignal(PostStop.class, signal -> {
            close();
            shard.ifPresent(serving -> serving.close(endedBecause));
            instance.ifPresent(host -> host.detach(tenant));
            needs.hosts().ended(id);
            return this;
        }).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Locate locate -> onLocate(locate);
            case Describe describe -> describe.replyTo().tell(new Described(shard
                    .map(serving -> serving.describe(describe.key(), needs.node().value()))
                    .orElse(EntityOperations.Listing.UNSERVED)));
            case Invoke invoke -> onInvoke(invoke, invoke::answer);
            case Relayed(Invoke invoke) -> onInvoke(invoke, result ->
                    relay.tell(new ShardRelay.Return(invoke.router(), new ShardRouter.Answered(id, invoke.number(), result))));
            case Claimed claimed -> {
                rows = Optional.of(claimed.rows());
                claimed.rows().claim().lost().thenAccept(failure -> tenant.self().tell(storeFailed(failure)));
                open();
            }
            case Opened opened -> {
                shard = Optional.of(opened.shard());
                needs.hosts().serves(id);
                routers.keySet().forEach(this::tellLocated);
            }
            case Continue next -> next.task().run();
            case Tick tick -> {
                shard.ifPresent(Shard::tick);
                closed |= shard.isEmpty() && ++unaskedTicks > MAX_UNASKED_TICKS;
            }
            case Drain drain -> {
                if (!closed) {
                    close();
                    shard.ifPresent(Shard::drain);
                    timers.startSingleTimer(new Abort(endedBecause), DRAIN_TIMEOUT);
                }
            }
            case Abort abort -> {
                getContext().getLog().info("shard {} ends: {}", id, abort.why());
                endedBecause = abort.why();
                return Behaviors.stopped();
            }
        }
        return closed && shard.map(Shard::isDrained).orElse(true) ? Behaviors.stopped() : this;
    }

    private void onLocate(Locate locate) {
        unaskedTicks = 0;
        if (!closed) {
            locate.router().ifPresent(router -> {
                routers.putIfAbsent(router, 0L);
                tellLocated(router);
            });
            open();
        }
    }

    private void onInvoke(Invoke invoke, Consumer<Reply.Result> answer) {
        if (!closed && shard.isPresent() && invoke.number() > routers.getOrDefault(invoke.router(), 0L)) {
            routers.put(invoke.router(), invoke.number());
            Call call = Call.of(invoke.key(), invoke.command(), invoke.timeoutMillis(), clock.nanos());
            call.result().thenAccept(answer);
            shard.get().call(call);
        }
    }

    /** The next step towards serving, if one is possible. Whoever waits for the shard keeps asking. */
    private void open() {
        if (instance.isPresent()) {
            return;
        }
        List<HostedInstance> candidates = needs.hosts().candidates(id);
        if (candidates.isEmpty()) {
            // A claim must not outlast the instances: their deployment may be removed.
            closed = claiming;
        } else if (candidates.getFirst().spec().kind() == RoleKind.ACTOR) {
            attach(candidates.stream().limit(1))
                    .ifPresent(host -> tenant.self().tell(new Opened(new ActorShard(host.code(), self, clock))));
        } else if (!claiming) {
            claiming = true;
            getContext().pipeToSelf(ShardRows.claim(id, needs.rows()),
                    (claimed, failure) -> failure == null ? new Claimed(claimed) : storeFailed(failure));
        } else {
            rows.ifPresent(claimed -> serve(claimed, candidates));
        }
    }

    private void serve(ShardRows claimed, List<HostedInstance> candidates) {
        Optional<CallableRole> role = needs.hosts().role(id.deployment(), id.role());
        attach(candidates.stream().filter(host -> host.spec().kind() == RoleKind.ENTITY
                && role.filter(known -> known.mayServe(host.spec().roleGeneration(), claimed.servedBy())).isPresent()))
                .ifPresentOrElse(
                        host -> getContext().pipeToSelf(claimed.serveBy(host.spec().roleGeneration()), (done, failure) ->
                                failure == null ? new Opened(new EntityShard(host, claimed, self, clock)) : storeFailed(failure)),
                        () -> needs.hosts().strands(id));
    }

    private Optional<HostedInstance> attach(Stream<HostedInstance> candidates) {
        instance = candidates.filter(host -> host.attach(tenant)).findFirst();
        return instance;
    }

    private void tellLocated(ActorRef<ShardRouter.Command> router) {
        shard.ifPresent(serving -> router.tell(new ShardRouter.Located(id, tenant.self(), serving.epoch(), Optional.of(relay),
                id.role() + "/" + instance.orElseThrow().spec().key().index())));
    }

    private void close() {
        if (!closed) {
            closed = true;
            routers.forEach((router, last) -> router.tell(new ShardRouter.Closed(id, tenant.self(), last)));
        }
    }

    private static Command storeFailed(Throwable failure) {
        return new Abort("the key has lost the store: " + RequestException.messageOf(failure));
    }
}
