package io.lazuli.storage.store.wiring;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RetirementRefusedException;
import io.lazuli.storage.store.RowCheckpoint;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.access.GroupAccess;
import io.lazuli.storage.store.checkpoint.CloudCheckpoint;
import io.lazuli.storage.store.integrity.ScrubScheduler;
import io.lazuli.storage.store.keeper.LeaderBoardActor;
import io.lazuli.storage.store.keeper.LiveLeaderBoard;
import io.lazuli.storage.store.keeper.Retirement;
import io.lazuli.storage.store.keeper.Retirements;
import io.lazuli.storage.store.keeper.StoreKeeper;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.replica.Replica;
import io.lazuli.storage.store.routing.RoutedRowStore;
import io.lazuli.storage.store.routing.StoreGate;
import io.lazuli.storage.store.upgrade.FormatUpgrader;
import java.security.SecureRandom;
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
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * The store on one node of the cluster, whatever its roles: start it once the actor system exists, on every node. It owns
 * the node's {@link RowStore}, its {@link LeaderBoard} and, on a storage node, the actors by which others reach the replicas.
 */
public final class Stores implements AutoCloseable {

    private static final Duration DESCRIBE_TIMEOUT = Duration.ofMillis(1_500);
    private static final Duration RESTART_AFTER = Duration.ofMillis(200);
    private static final Duration MAX_RESTART_AFTER = Duration.ofSeconds(5);
    private static final StoreKeeper.Description NO_ANSWER = new StoreKeeper.Description(List.of(), 0);

    private final ActorSystem<?> system;
    private final LiveLeaderBoard board;
    private final RoutedRowStore rowStore;

    private Stores(ActorSystem<?> system, LiveLeaderBoard board, RoutedRowStore rowStore) {
        this.system = system;
        this.board = board;
        this.rowStore = rowStore;
    }

    /**
     * @param storeNode this node's replicas, empty on a node that is not a storage node
     * @param whole what this node says of the bytes that it keeps for groups beside their rows: by group of which it has all, the nodes that it has
     *     compared with. A group's lost voters are replaced only while all others have all
     */
    public static Stores start(
            ActorSystem<?> system, StoreSettings settings, Optional<StoreNode> storeNode, Supplier<Map<Integer, Set<NodeId>>> whole) {
        LiveLeaderBoard board = new LiveLeaderBoard();
        RoutedRowStore rowStore = new RoutedRowStore(routes(board, storeNode), settings, FormatLevels.of(system));
        Optional<LeaderBoardActor.Announcer> announcer = storeNode.map(node -> new LeaderBoardActor.Announcer(
                node,
                spawn(system, StoreGate.create(node), "lazuli-store-gate"),
                spawn(system, StoreKeeper.create(node, rowStore, board, settings, Clock.system()), "lazuli-store-keeper"),
                () -> withoutDamaged(node, whole.get())));
        ActorRef<LeaderBoardActor.Command> boardActor =
                spawn(system, LeaderBoardActor.create(board, announcer, settings), LeaderBoardActor.NAME);
        announcer.ifPresent(own -> {
            Runnable look = () -> {
                boardActor.tell(LeaderBoardActor.announceNow());
                own.keeper().tell(StoreKeeper.lookNow());
            };
            own.node().onLeadershipChange(look);
            own.node().leadershipBan().onChange(look);
            own.node().room().onChange(look);
        });
        Stores stores = new Stores(system, board, rowStore);
        storeNode.ifPresent(node -> spawn(
                system, FormatUpgrader.create(node, rowStore, stores::status, board::chunkHolders, settings), "lazuli-format-keeper"));
        storeNode.ifPresent(node -> spawn(
                system, ScrubScheduler.create(node, rowStore, settings, Clock.system()), "lazuli-integrity-keeper"));
        return stores;
    }

    /** A replica with damaged rows is no whole copy, so no other voter is removed on the strength of it. */
    private static Map<Integer, Set<NodeId>> withoutDamaged(StoreNode node, Map<Integer, Set<NodeId>> whole) {
        Map<Integer, Set<NodeId>> sound = new HashMap<>(whole);
        sound.keySet().removeIf(group -> node.rowDamage(group).isPresent());
        return sound;
    }

    /**
     * Tells which nodes may hold chunks, by their Raft addresses. Such a node stays given up, and holds back the format level, as a
     * voter does. The source must not block, and is empty while it does not know.
     */
    public void trackChunkHolders(Supplier<Optional<Set<String>>> source) {
        board.trackChunkHolders(source);
    }

    public RowStore rowStore() {
        return rowStore;
    }

    public LeaderBoard leaderBoard() {
        return board;
    }

    /**
     * Freezes all that was acknowledged before this call. Fails with {@link StoreUnavailableException} if a group does not answer
     * or has too many checkpoints, and below {@link FormatLevel#BACKUPS}.
     */
    public CompletionStage<RowCheckpoint> checkpoint() {
        if (!rowStore.formatLevel().hasReached(FormatLevel.BACKUPS)) {
            return CompletableFuture.failedFuture(new StoreUnavailableException(
                    "not all nodes run this version of Lazuli yet, or the cloud has just started", true));
        }
        return CloudCheckpoint.take(rowStore, new SecureRandom().nextLong(), board::groups);
    }

    /** Asks the leaders; never fails, completes within about two seconds. */
    public CompletionStage<StoreStatus> status() {
        Map<NodeId, CompletableFuture<StoreKeeper.Description>> answers = new HashMap<>();
        for (int group : board.groups()) {
            board.leaderOf(group).ifPresent(leader -> answers.computeIfAbsent(leader.node(), this::describe));
        }
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new)).thenApply(all -> {
            Map<String, NodeId> nodes = nodesByRaftAddress();
            List<StoreStatus.GroupStatus> groups = new ArrayList<>();
            for (int group : board.groups()) {
                groups.add(board.leaderOf(group)
                        .flatMap(leader -> Optional.ofNullable(answers.get(leader.node()))
                                .flatMap(answer -> status(group, leader.node(), answer.join(), nodes)))
                        .orElse(new StoreStatus.GroupStatus(group, Optional.empty(), 0, 0, List.of())));
            }
            int maxGroups = groups.stream().filter(group -> group.group() == 0).flatMap(group -> group.leader().stream())
                    .mapToInt(leader -> answers.get(leader).join().maxGroups()).findFirst().orElse(0);
            return new StoreStatus(groups, board.plan().leaving(), maxGroups);
        });
    }

    /**
     * Gives up a storage node. Completes when group 0 remembers it; the replicas then move, or are rebuilt, by and by.
     * Fails with {@link RetirementRefusedException} if that would lose data or leave a group without a majority.
     */
    public CompletionStage<Void> retire(Retirement wish) {
        if (!rowStore.formatLevel().hasReached(FormatLevel.SELF_HEALING)) {
            return refused("not all nodes run this version of Lazuli yet, or the cloud has just started. Upgrade all, then try again");
        }
        Retirements retirements = new Retirements(rowStore);
        return status().thenCombine(retirements.read(), (status, known) -> {
            Set<String> present = new HashSet<>(nodesByRaftAddress().keySet());
            Cluster.get(system).state().getUnreachable().forEach(member ->
                    MemberFacts.ofClusterRoles(member.getRoles()).raftAddress().ifPresent(present::remove));
            return known.size() >= Retirements.MAX_ROWS
                    ? Optional.of("so many nodes are being removed that no other can be; wait until some are done")
                    : Retirements.refusal(wish, present, status);
        }).thenCompose(refusal -> refusal.isPresent()
                ? refused(refusal.get())
                : retirements.add(wish).thenApply(at -> null));
    }

    private static CompletionStage<Void> refused(String reason) {
        return CompletableFuture.failedStage(new RetirementRefusedException(reason));
    }

    /** Fails what is still waiting. Call before the actor system and the {@link StoreNode} end. */
    @Override
    public void close() {
        rowStore.close();
    }

    private static RoutedRowStore.Routes routes(LiveLeaderBoard board, Optional<StoreNode> storeNode) {
        return new RoutedRowStore.Routes() {
            @Override
            public Optional<GroupAccess> leader(int group) {
                if (storeNode.isPresent() && storeNode.get().leads(group)) {
                    return storeNode.get().replica(group).map(replica -> replica);
                }
                return board.entryOf(group)
                        .filter(entry -> storeNode.isEmpty() || !entry.leader().node().equals(storeNode.get().node()))
                        .map(LiveLeaderBoard.Entry::access);
            }

            @Override
            public Optional<Replica> local(int group) {
                return storeNode.flatMap(node -> node.replica(group));
            }
        };
    }

    private static <T> ActorRef<T> spawn(ActorSystem<?> system, Behavior<T> behavior, String name) {
        Behavior<T> supervised = Behaviors.supervise(behavior)
                .onFailure(SupervisorStrategy.restartWithBackoff(RESTART_AFTER, MAX_RESTART_AFTER, 0.1));
        return system.systemActorOf(supervised, name, Props.empty());
    }

    private CompletableFuture<StoreKeeper.Description> describe(NodeId node) {
        Optional<ActorRef<StoreKeeper.Command>> keeper = board.keeperOf(node);
        if (keeper.isEmpty()) {
            return CompletableFuture.completedFuture(NO_ANSWER);
        }
        return Asking.<StoreKeeper.Command, StoreKeeper.Reply>ask(keeper.get(), StoreKeeper.Describe::new, DESCRIBE_TIMEOUT, system)
                .handle((reply, failure) -> reply instanceof StoreKeeper.Description description ? description : NO_ANSWER);
    }

    private static Optional<StoreStatus.GroupStatus> status(
            int group, NodeId leader, StoreKeeper.Description description, Map<String, NodeId> nodes) {
        return description.led().stream().filter(led -> led.group() == group).findFirst().map(led -> new StoreStatus.GroupStatus(
                group, Optional.of(leader), led.term(), led.appliedIndex(), led.peers().stream()
                        .map(peer -> new StoreStatus.ReplicaStatus(
                                Optional.ofNullable(nodes.get(peer.address())), peer.address(), peer.alive(), peer.lagEntries()))
                        .toList()));
    }

    private Map<String, NodeId> nodesByRaftAddress() {
        Map<String, NodeId> nodes = new HashMap<>();
        for (Member member : Cluster.get(system).state().getMembers()) {
            MemberFacts facts = MemberFacts.ofClusterRoles(member.getRoles());
            facts.raftAddress().ifPresent(address -> nodes.put(address, facts.node()));
        }
        return nodes;
    }
}
