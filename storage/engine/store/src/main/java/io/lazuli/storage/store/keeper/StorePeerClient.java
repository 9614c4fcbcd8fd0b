package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.keeper.StoreKeeper.Command;
import io.lazuli.storage.store.keeper.StoreKeeper.Describe;
import io.lazuli.storage.store.keeper.StoreKeeper.OpenReplica;
import io.lazuli.storage.store.keeper.StoreKeeper.Opened;
import io.lazuli.storage.store.keeper.StoreKeeper.Reply;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The client by which a {@link StoreKeeper} calls its peers on all storage nodes. Thread-safe. */
final class StorePeerClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(1);

    private final LiveLeaderBoard board;
    private final ActorSystem<?> system;

    StorePeerClient(LiveLeaderBoard board, ActorSystem<?> system) {
        this.board = board;
        this.system = system;
    }

    /** What the leader of the group says of the groups that it leads; empty if none is known. */
    Optional<CompletionStage<Reply>> askLeader(int group) {
        return board.leaderOf(group)
                .flatMap(leader -> board.keeperOf(leader.node()))
                .map(keeper -> Asking.<Command, Reply>ask(keeper, Describe::new, TIMEOUT, system));
    }

    /** Fails unless the node answers within {@link #PING_TIMEOUT}. */
    CompletionStage<Reply> ping(NodeId target) {
        return ask(target, Describe::new, PING_TIMEOUT);
    }

    /** Has a node open an empty replica that will be added to its group. */
    CompletionStage<Opened> open(NodeId target, int group) {
        return open(target, group, List.of(), newIncarnation());
    }

    /**
     * Has the first voters of a new group open their replicas.
     *
     * @param nodes of the voters, as far as they are here
     */
    CompletionStage<Void> openFirst(int group, List<RaftPeer> voters, List<NodeId> nodes) {
        List<String> addresses = voters.stream().map(RaftPeer::address).toList();
        CompletableFuture<?>[] opened = nodes.stream()
                .map(target -> open(target, group, addresses, 0).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(opened);
    }

    /** Before this level there were versions that take every voter for one without an incarnation. */
    private int newIncarnation() {
        return FormatLevels.of(system).hasReached(FormatLevel.SELF_HEALING)
                ? 1 + ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) : 0;
    }

    private CompletionStage<Opened> open(NodeId target, int group, List<String> initialPeers, int incarnation) {
        return ask(target, replyTo -> new OpenReplica(group, initialPeers, replyTo, incarnation), TIMEOUT)
                .thenApply(reply -> {
                    if (!(reply instanceof Opened opened) || !opened.problem().isEmpty()) {
                        throw new IllegalStateException("node " + target + " cannot open its replica: " + reply);
                    }
                    return opened;
                });
    }

    private CompletionStage<Reply> ask(NodeId target, Function<ActorRef<Reply>, Command> request, Duration timeout) {
        Optional<ActorRef<Command>> keeper = board.keeperOf(target);
        if (keeper.isEmpty()) {
            return CompletableFuture.failedStage(new IllegalStateException("node " + target + " has not been heard of"));
        }
        return Asking.ask(keeper.get(), request, timeout, system);
    }
}
