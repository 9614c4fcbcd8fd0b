package io.lazuli.storage.store.upgrade;

import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatRange;
import io.lazuli.kernel.FormatWatch;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.storage.store.GroupRow;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.storage.store.local.StoreNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.ClusterEvent.MemberUp;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cloud's {@link FormatLevel} as {@link FormatPlan} decides; nothing else does. It acts on the storage node that
 * leads group 0. It broadcasts the level periodically, so that a lost message costs little.
 *
 * <pre>
 * row (only while this node leads group 0):  none --claim, read--> known --write failed, leadership lost--> none
 * </pre>
 *
 * <p>What survives a crash: {@link FormatRow}. A {@link FormatHold} keeps the level where it is.
 */
public final class FormatUpgrader extends AbstractBehavior<FormatUpgrader.Command> {

    private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrader.class);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    sealed interface Command {}

    private enum Signal implements Command { TICK, RETRY }

    /** @param held null if the row could not be read or written */
    private record Settled(Held held, Throwable failure) implements Command {}

    /** The row, as read or written under one claim while this node led group 0 in one term. */
    private record Held(long term, long epoch, FormatRow row) {}

    private final StoreNode node;
    private final RowStore store;
    private final Supplier<CompletionStage<StoreStatus>> status;
    private final Supplier<Optional<Set<String>>> chunkHolders;
    private final Cluster cluster;
    private final BroadcastPace pace = new BroadcastPace();
    private Optional<Held> held = Optional.empty();
    /** While something is read, decided or written, and for a moment after a failure. */
    private boolean busy;

    /**
     * @param status the groups of the cloud, as their leaders describe them now
     * @param chunkHolders the Raft addresses of further nodes that count as voters do; empty while they are unknown
     */
    public static Behavior<Command> create(
            StoreNode node, RowStore store, Supplier<CompletionStage<StoreStatus>> status,
            Supplier<Optional<Set<String>>> chunkHolders, StoreSettings settings) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Signal.TICK, Duration.ofMillis(settings.announceIntervalMillis()));
            // A new node is not ready before it knows the level.
            Cluster.get(context.getSystem()).subscriptions()
                    .tell(Subscribe.create(context.messageAdapter(MemberUp.class, event -> Signal.TICK), MemberUp.class));
            return new FormatUpgrader(context, node, store, status, chunkHolders);
        }));
    }

    private FormatUpgrader(
            ActorContext<Command> context, StoreNode node, RowStore store,
            Supplier<CompletionStage<StoreStatus>> status,
            Supplier<Optional<Set<String>>> chunkHolders) {
        super(context);
        this.node = node;
        this.store = store;
        this.status = status;
        this.chunkHolders = chunkHolders;
        this.cluster = Cluster.get(context.getSystem());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Signal.TICK, this::onTick)
                .onMessageEquals(Signal.RETRY, this::onRetry)
                .onMessage(Settled.class, this::onSettled)
                .build();
    }

    private Behavior<Command> onTick() {
        Long term = node.led().get(0);
        held = held.filter(known -> term != null && known.term() == term);
        held.ifPresent(known -> tellMembers(known.row().level()));
        if (term == null || busy) {
            return this;
        }
        if (held.isEmpty()) {
            settle(read(term));
        } else {
            FormatPlan.Members members = members();
            if (FormatPlan.isDue(held.get().row(), members)) {
                settle(decide(held.get(), members));
            }
        }
        return this;
    }

    /** Goes on at once, because a new cloud is ready within a second and would write its first data in the oldest forms. */
    private Behavior<Command> onSettled(Settled settled) {
        boolean wasRead = held.isEmpty();
        held = Optional.ofNullable(settled.held());
        busy = held.isEmpty();
        if (busy) {
            LOG.info("the format level cannot be looked after now: {}", Failures.cause(settled.failure()).toString());
            getContext().scheduleOnce(RETRY_AFTER, getContext().getSelf(), Signal.RETRY);
            return this;
        }
        if (wasRead) {
            return onTick();
        }
        tellMembers(settled.held().row().level());
        return this;
    }

    private Behavior<Command> onRetry() {
        busy = false;
        return this;
    }

    private void settle(CompletionStage<Held> work) {
        busy = true;
        getContext().pipeToSelf(work, Settled::new);
    }

    private CompletionStage<Held> read(long term) {
        return store.claim(FormatRow.PARTITION).thenCompose(claim -> store
                .get(FormatRow.PARTITION, FormatRow.KEY, claim.at())
                .thenApply(value -> value.map(FormatRow::decode).orElse(new FormatRow(store.formatLevel().current(), Map.of())))
                .thenApply(row -> new Held(term, claim.epoch(), row)));
    }

    private CompletionStage<Held> decide(Held known, FormatPlan.Members members) {
        CompletionStage<Optional<byte[]>> hold = store.get(FormatRow.PARTITION, FormatHold.KEY, ReadPoint.latest());
        return voters().thenCombine(hold, (voters, holdRow) -> {
            FormatRow planned = FormatPlan.next(known.row(), members, voters);
            return holdRow.isPresent() ? new FormatRow(known.row().level(), planned.storageNodes()) : planned;
        }).thenCompose(next -> {
            if (next.equals(known.row())) {
                return CompletableFuture.completedStage(known);
            }
            LOG.info("format level {}, storage nodes understand {}", next.level(), next.storageNodes());
            RowBatch batch = new RowBatch(
                    FormatRow.PARTITION, known.epoch(), List.of(new RowOp.Put(FormatRow.KEY, next.encode())));
            return store.commit(batch).thenApply(at -> new Held(known.term(), known.epoch(), next));
        });
    }

    /** Returns the voters of all groups and the holders of chunks, or empty if some of them are unknown now. */
    private CompletionStage<Optional<Set<String>>> voters() {
        RowRange table = RowRange.ascending(new byte[0], null, GroupRow.MAX_ROWS);
        CompletionStage<Set<Integer>> groups =
                store.scan(GroupRow.PARTITION, table, ReadPoint.latest()).thenApply(page -> {
                    Set<Integer> all = new HashSet<>(Set.of(0));
                    page.rows().forEach(row -> all.add(GroupRow.decode(row).group()));
                    return all;
                });
        return groups.thenCombine(status.get(), (expected, seen) -> {
            Set<String> voters = new HashSet<>();
            for (StoreStatus.GroupStatus group : seen.groups()) {
                group.replicas().forEach(replica -> voters.add(replica.address()));
                if (!group.replicas().isEmpty()) {
                    expected.remove(group.group());
                }
            }
            Optional<Set<String>> holders = chunkHolders.get();
            holders.ifPresent(voters::addAll);
            return expected.isEmpty() && holders.isPresent() ? Optional.of(voters) : Optional.empty();
        });
    }

    private FormatPlan.Members members() {
        Map<String, FormatRange> storage = new HashMap<>();
        List<FormatRange> others = new ArrayList<>();
        for (Member member : cluster.state().getMembers()) {
            FormatRange range = FormatRange.ofClusterRoles(member.getRoles());
            MemberFacts.ofClusterRoles(member.getRoles()).raftAddress()
                    .ifPresentOrElse(address -> storage.put(address, range), () -> others.add(range));
        }
        return new FormatPlan.Members(storage, others);
    }

    private void tellMembers(int level) {
        Set<Member> members = new HashSet<>();
        cluster.state().getMembers().forEach(members::add);
        if (!pace.isDue(level, members, Clock.system().nanos())) {
            return;
        }
        for (Member member : members) {
            Adapter.toClassic(getContext().getSystem())
                    .actorSelection(member.address() + "/user/" + FormatWatch.NAME)
                    .tell(new FormatWatch.Reached(level), ActorRef.noSender());
        }
    }
}
