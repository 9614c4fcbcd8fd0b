package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.writer.CallRows;
import io.lazuli.storage.partition.writer.Calls;
import io.lazuli.storage.partition.writer.PartitionOpening;
import io.lazuli.storage.partition.writer.Turns;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The single writer of one hub: an entity of cluster sharding, placed where its Raft group is led. It opens as every partition
 * does, and then serves as {@link ServingHub}. If the directory does not name its partition, it says so and ends.
 */
public final class Hub implements PartitionOpening.Kind<HubCommand, HubRequest, Hub.Opened> {

    /** The word for workflows in bills. */
    public static final String METERED_RESOURCE = "workflow";
    /** After so long a wait is answered as unchanged. */
    public static final long MAX_WAIT_MILLIS = Waiters.MAX_WAIT_MILLIS;

    static final int MAX_PENDING_REQUESTS = 8_192;
    static final HubReply BUSY = new HubReply.Refused(StorageErrorCode.SERVER_BUSY, false);
    static final HubReply ENDING = new HubReply.Refused(StorageErrorCode.SERVER_BUSY, true);

    private static final PartitionOpening.Limits LIMITS = new PartitionOpening.Limits(MAX_PENDING_REQUESTS, 100, 2_000);
    private static final PartitionOpening.Messages<HubCommand, HubRequest, Opened> MESSAGES =
            new PartitionOpening.Messages<>(HubCommand.class, HubRequest.class, Opened.class, HubCommand.Stop.STOP);

    /** What the actor tells itself. */
    sealed interface Internal extends HubCommand {}

    /** All is null if the hub does not exist, and all but the error if it could not be opened. */
    record Opened(Claim claim, HubState state, CallRows.Found calls, Throwable error) implements Internal {}

    /** The end of something that the incarnation with this epoch has begun. A later one drops it. */
    sealed interface Result extends Internal {

        long epoch();
    }

    record TurnSettled(long epoch, Turns.Turn<HubReply> turn, ReadPoint at, Throwable error) implements Result {}

    /** @param take uses the rows, within the actor */
    record ReadEnded(long epoch, Runnable take, Throwable error) implements Result {}

    /** @param named also if the directory could not be read */
    record Checked(long epoch, boolean named) implements Result {}

    record RolesRead(long epoch, List<String> roles, Throwable error) implements Result {}

    enum Tick implements Internal { TICK }

    /**
     * @param takesGrowth whether a group has room for more data
     * @param random gives a generator for one actor
     * @param roles gives the workflow roles of a deployment
     */
    public record Needs(RowStore store, HubDirectory directory, Clock clock, IntPredicate takesGrowth, Executor executor,
            Supplier<RandomGenerator> random, Function<String, CompletionStage<List<String>>> roles) {}

    private final HubLocation location;
    private final Needs needs;
    private final Consumer<ActorRef<HubCommand>> passivate;

    private Hub(HubLocation location, Needs needs, Consumer<ActorRef<HubCommand>> passivate) {
        this.location = location;
        this.needs = needs;
        this.passivate = passivate;
    }

    /** @param passivate has {@link HubCommand.Stop} sent to the actor */
    public static Behavior<HubCommand> create(HubLocation location, Needs needs, Consumer<ActorRef<HubCommand>> passivate) {
        return PartitionOpening.create(location.partition(), LIMITS, MESSAGES, new Hub(location, needs, passivate));
    }

    /** The first look at the directory only keeps a deleted hub from being claimed. The second one counts. */
    @Override
    public CompletionStage<Opened> open() {
        return ifNamed(() -> needs.store().claim(location.partition()).thenCompose(claim -> ifNamed(() -> read(claim))));
    }

    private CompletionStage<Opened> ifNamed(Supplier<CompletionStage<Opened>> next) {
        return needs.directory().names(location)
                .thenCompose(named -> named ? next.get() : CompletableFuture.completedStage(new Opened(null, null, null, null)));
    }

    private CompletionStage<Opened> read(Claim claim) {
        HubReader rows = new HubReader(needs.store(), location.partition(), claim.at(), needs.executor());
        return HubState.read(rows, new Backlog(location.number(), claim.epoch()), needs.random().get()).thenCombine(
                Calls.read(needs.store(), location.partition(), HubRows.CALLS, claim.at()),
                (state, calls) -> new Opened(claim, state, calls, null));
    }

    @Override
    public Opened failed(Throwable error) {
        return new Opened(null, null, null, error);
    }

    @Override
    public Throwable error(Opened opened) {
        return opened.error;
    }

    @Override
    public void refuse(HubRequest request) {
        if (request instanceof HubRequest.Asked asked) {
            asked.replyTo().tell(ENDING);
        }
    }

    @Override
    public Behavior<HubCommand> serve(ActorContext<HubCommand> context, Opened opened) {
        if (opened.claim == null) {
            passivate.accept(context.getSelf());
            return gone();
        }
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.TICK, Duration.ofMillis(Backlog.TICK_MILLIS));
            return new ServingHub(context, location, needs, () -> passivate.accept(context.getSelf()), opened).behavior();
        });
    }

    private Behavior<HubCommand> gone() {
        return Behaviors.receiveMessage(command -> {
            if (command instanceof HubRequest.Asked asked) {
                asked.replyTo().tell(new HubReply.Gone());
            } else if (command instanceof HubRequest.Sync sync) {
                sync.session().tell(new SessionNews.Dismissed(Reason.NO_HUB, "the hub " + location.name() + " was deleted"));
            }
            return command == HubCommand.Stop.STOP ? Behaviors.stopped() : Behaviors.same();
        });
    }
}
