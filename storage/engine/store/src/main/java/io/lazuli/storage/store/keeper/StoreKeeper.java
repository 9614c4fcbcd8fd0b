package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.store.GroupRow;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftGroup.RaftStatus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.typed.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the groups that this storage node leads complete: replicas where they are missing, leaderships spread, and, where
 * it leads group 0, as many groups as the cloud is to have ({@link GroupTable}, {@link CloudPlanner}). Opens replicas here
 * when another node's keeper asks for it. What is to be done is decided by {@link KeeperPlan}, anew at each tick, from what
 * its {@link Surroundings} are; one step at a time for each group.
 *
 * <p>What survives a crash: the groups' own configurations, and the group table in rows of group 0 ({@link GroupRow}).
 */
public final class StoreKeeper extends AbstractBehavior<StoreKeeper.Command> {

    private static final Logger LOG = LoggerFactory.getLogger(StoreKeeper.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    /** A recovered node leads all groups. Each new replica may take a snapshot's bandwidth, and a thread of its target. */
    private static final int MAX_CONCURRENT_ADDITIONS = 4;

    public sealed interface Command {}

    /**
     * @param initialPeers of a new group, empty for a replica that will be added
     * @param incarnation for the replica if it has to be made
     */
    public record OpenReplica(int group, List<String> initialPeers, ActorRef<Reply> replyTo, int incarnation)
            implements Command, WireMessage {}

    public record Describe(ActorRef<Reply> replyTo) implements Command, WireMessage {}

    private enum Tick implements Command { NOW }

    /** @param failure null if the step succeeded */
    private record StepDone(KeeperPlan.Step step, Throwable failure) implements Command {}

    private record Retry(int group) implements Command {}

    /** @param table null if it could not be read */
    private record TableRead(GroupTable.Known table, Throwable failure) implements Command {}

    /** @param failure null if the row is written */
    private record RowWritten(GroupRow row, Throwable failure) implements Command {}

    /** @param leader what the leader of the group says, or something else if it did not answer */
    private record LeaderAsked(int group, Object leader) implements Command {}

    /** @param found null if they could not be read */
    private record RetirementsRead(List<Retirement> found, Throwable failure) implements Command {}

    private record Dropped(int group, Throwable failure) implements Command {}

    public sealed interface Reply extends WireMessage {}

    /**
     * @param problem why the replica could not be opened, empty if it is open
     * @param incarnation of the replica
     */
    public record Opened(String problem, int incarnation) implements Reply {}

    /** @param maxGroups the limit by which the node creates groups while it leads group 0; 0 from an older version */
    public record Description(List<GroupDescription> led, int maxGroups) implements Reply {}

    /** @param changing whether its voters are being changed */
    public record GroupDescription(int group, long term, long appliedIndex, List<PeerDescription> peers, boolean changing)
            implements WireMessage {}

    public record PeerDescription(String address, boolean alive, long lagEntries) implements WireMessage {}

    private final StoreNode node;
    private final LiveLeaderBoard board;
    private final Clock clock;
    private final TimerScheduler<Command> timers;
    private final Surroundings surroundings;
    private final StorePeerClient peerClient;
    private final OwnReplicas replicas;
    private final GroupTable table;
    private final CloudPlanner planner;
    private final LeadershipPace leadershipPace;
    private final Set<Integer> busyGroups = new HashSet<>();
    /** Groups whose voters this node changes now. */
    private final Set<Integer> changing = new HashSet<>();
    private List<KeeperPlan.Waiting> waiting = List.of();

    /** To be told when this node's leaderships or its ban have changed. */
    public static Command lookNow() {
        return Tick.NOW;
    }

    public static Behavior<Command> create(
            StoreNode node, RowStore store, LiveLeaderBoard board, StoreSettings settings, Clock clock) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new StoreKeeper(context, timers, node, store, board, settings, clock)));
    }

    private StoreKeeper(
            ActorContext<Command> context, TimerScheduler<Command> timers, StoreNode node, RowStore store, LiveLeaderBoard board,
            StoreSettings settings, Clock clock) {
        super(context);
        this.node = node;
        this.board = board;
        this.clock = clock;
        this.timers = timers;
        this.surroundings = new Surroundings(node, board, settings, clock, Cluster.get(context.getSystem()));
        this.peerClient = new StorePeerClient(board, context.getSystem());
        this.replicas = new OwnReplicas(node, board, context.getSystem().dispatchers().lookup(DispatcherSelector.blocking()));
        this.table = new GroupTable(store, board, node.isFounder());
        this.planner = new CloudPlanner(board, new Retirements(store), store.formatLevel());
        this.leadershipPace = new LeadershipPace(clock.nanos());
        // A keeper before this one may have failed amid a change.
        board.changeHere(changing);
        timers.startTimerWithFixedDelay(Tick.NOW, Duration.ofMillis(settings.keepIntervalMillis()));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(OpenReplica.class, this::onOpenReplica)
                .onMessage(Describe.class, this::onDescribe)
                .onMessage(Tick.class, this::onTick)
                .onMessage(StepDone.class, this::onStepDone)
                .onMessage(Retry.class, this::onRetry)
                .onMessage(TableRead.class, this::onTableRead)
                .onMessage(RowWritten.class, this::onRowWritten)
                .onMessage(LeaderAsked.class, this::onLeaderAsked)
                .onMessage(Dropped.class, this::onDropped)
                .onMessage(RetirementsRead.class, this::onRetirementsRead)
                .build();
    }

    private Behavior<Command> onOpenReplica(OpenReplica request) {
        replicas.open(request);
        return this;
    }

    private Behavior<Command> onDescribe(Describe request) {
        request.replyTo().tell(new Description(
                replicas.led().stream().map(this::describe).toList(), surroundings.maxGroups(table.known())));
        return this;
    }

    private Behavior<Command> onTick(Tick tick) {
        if (FormatLevels.of(getContext().getSystem()).hasReached(FormatLevel.SELF_HEALING)) {
            replicas.doubtful(clock.nanos()).forEach(this::askLeader);
        }
        List<RaftStatus> led = replicas.led();
        if (led.isEmpty()) {
            table.forget();
            leadershipPace.reset();
            planner.rest();
            return this;
        }
        table.follow(Optional.ofNullable(node.led().get(0)))
                .ifPresent(reading -> getContext().pipeToSelf(reading, TableRead::new));
        KeeperPlan.View view = surroundings.view(led, table.known());
        tellWaiting(KeeperPlan.waiting(view));
        KeeperPlan.handOverSteps(view).forEach(this::takeUnlessBusy);
        KeeperPlan.replicaSteps(view).forEach(this::takeUnlessBusy);
        balance(view);
        planner.plan(table, view, clock.nanos())
                .ifPresent(reading -> getContext().pipeToSelf(reading, RetirementsRead::new));
        return this;
    }

    private Behavior<Command> onRetirementsRead(RetirementsRead read) {
        if (read.found() != null && table.known().isPresent()) {
            planner.learn(read.found(), table.known().get().groups().keySet(), surroundings.present());
        }
        return this;
    }

    private void askLeader(int group) {
        peerClient.askLeader(group).ifPresent(
                answer -> getContext().pipeToSelf(answer, (reply, failure) -> new LeaderAsked(group, reply)));
    }

    private Behavior<Command> onLeaderAsked(LeaderAsked asked) {
        replicas.dropUnlessNeeded(asked.group(), asked.leader()).ifPresent(
                dropping -> getContext().pipeToSelf(dropping, (done, failure) -> new Dropped(asked.group(), failure)));
        return this;
    }

    private Behavior<Command> onDropped(Dropped dropped) {
        replicas.dropped(dropped.group(), dropped.failure());
        return this;
    }

    private void takeUnlessBusy(KeeperPlan.Step step) {
        if (!mustWait(step) && busyGroups.add(step.group())) {
            take(step);
        }
    }

    private boolean mustWait(KeeperPlan.Step step) {
        return (step instanceof KeeperPlan.AddReplica && changing.size() >= MAX_CONCURRENT_ADDITIONS)
                || (step instanceof KeeperPlan.CreateGroup && !planner.knowsWhoLeaves(table));
    }

    private Behavior<Command> onStepDone(StepDone done) {
        if (changing.remove(done.step().group())) {
            board.changeHere(changing);
        }
        if (done.failure() == null) {
            LOG.info("done: {}", done.step());
            busyGroups.remove(done.step().group());
            getContext().getSelf().tell(Tick.NOW);
        } else {
            LOG.info("to be tried again: {} ({})", done.step(), Failures.cause(done.failure()).toString());
            timers.startSingleTimer(done.step().group(), new Retry(done.step().group()), RETRY_AFTER);
        }
        return this;
    }

    private Behavior<Command> onRetry(Retry retry) {
        busyGroups.remove(retry.group());
        return this;
    }

    private Behavior<Command> onTableRead(TableRead read) {
        if (read.table() == null) {
            table.readingFailed();
            LOG.info("the group table cannot be read yet: {}", Failures.cause(read.failure()).toString());
        } else {
            table.learn(read.table());
            getContext().getSelf().tell(Tick.NOW);
        }
        return this;
    }

    private Behavior<Command> onRowWritten(RowWritten written) {
        if (written.failure() == null) {
            table.written(written.row());
            busyGroups.remove(written.row().group());
            getContext().getSelf().tell(Tick.NOW);
        } else {
            LOG.info("group {} could not be written down: {}", written.row().group(),
                    Failures.cause(written.failure()).toString());
            table.forget();
            timers.startSingleTimer(written.row().group(), new Retry(written.row().group()), RETRY_AFTER);
        }
        return this;
    }

    private void tellWaiting(List<KeeperPlan.Waiting> now) {
        if (!now.equals(waiting)) {
            waiting = now;
            now.forEach(
                    one -> LOG.warn("group {}: the lost replica at {} is not replaced before one at {} has all bytes of blobs",
                    one.group(), one.lost().address(), one.lacking().stream().map(RaftPeer::address).toList()));
        }
    }

    private void take(KeeperPlan.Step step) {
        if (step instanceof KeeperPlan.AddReplica || step instanceof KeeperPlan.RemoveReplica) {
            changing.add(step.group());
            board.changeHere(changing);
        }
        switch (step) {
            case KeeperPlan.AddReplica add -> finish(add, peerClient.open(add.target().node(), add.group())
                    .thenCompose(opened -> replicas.with(
                            add.group(), raft -> raft.addPeer(add.target().peer(), opened.incarnation()))));
            case KeeperPlan.RemoveReplica remove -> finish(remove,
                    replicas.with(remove.group(), raft -> raft.removePeer(remove.peer())));
            case KeeperPlan.CreateGroup create -> {
                GroupRow row = new GroupRow(create.group(), false, create.initialPeers());
                finish(row, table.write(row));
            }
            case KeeperPlan.OpenGroup open -> openEverywhere(open);
            case KeeperPlan.MarkOpen mark -> finish(mark.opened(), table.write(mark.opened()));
            case KeeperPlan.MoveLeadership move -> finish(move, transfer(move));
        }
    }

    private CompletionStage<Void> transfer(KeeperPlan.MoveLeadership move) {
        return replicas.with(move.group(), raft -> raft.transferLeadership(move.target()));
    }

    private void finish(KeeperPlan.Step step, CompletionStage<?> work) {
        getContext().pipeToSelf(work, (done, failure) -> new StepDone(step, failure));
    }

    private void finish(GroupRow row, CompletionStage<ReadPoint> writing) {
        getContext().pipeToSelf(writing, (at, failure) -> new RowWritten(row, failure));
    }

    private void openEverywhere(KeeperPlan.OpenGroup open) {
        List<RaftPeer> voters = open.row().initialPeers();
        List<NodeId> nodes = surroundings.nodesOf(voters);
        CompletionStage<Void> opened = peerClient.openFirst(open.group(), voters, nodes);
        if (nodes.size() < voters.size()) {
            finish(open, CompletableFuture.failedStage(new IllegalStateException("not all of its nodes are here")));
        } else {
            GroupRow row = open.row().opened();
            finish(row, table.writeAfter(opened, row));
        }
    }

    /**
     * Moves a leadership away if they have been uneven for a while. The target must answer a ping first. On a slow machine,
     * a node that has just joined follows the log for many seconds before its actors keep up with their messages.
     */
    private void balance(KeeperPlan.View view) {
        long now = clock.nanos();
        Optional<KeeperPlan.MoveLeadership> step = node.leaving() ? Optional.empty() : KeeperPlan.leadershipStep(view);
        if (leadershipPace.isDue(step.isPresent(), now) && busyGroups.add(step.get().group())) {
            leadershipPace.moved(now);
            KeeperPlan.MoveLeadership move = step.get();
            NodeId target = view.memberAt(move.target()).orElseThrow().node();
            finish(move, peerClient.ping(target).thenCompose(answered -> transfer(move)));
        }
    }

    private GroupDescription describe(RaftStatus status) {
        return new GroupDescription(status.group(), status.term(), status.appliedIndex(), status.peerLags().stream()
                .map(lag -> new PeerDescription(lag.peer().address(), lag.alive(), lag.lagEntries()))
                .toList(), changing.contains(status.group()));
    }
}
