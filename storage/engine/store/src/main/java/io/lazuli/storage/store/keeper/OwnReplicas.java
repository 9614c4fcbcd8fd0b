package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.keeper.StoreKeeper.Description;
import io.lazuli.storage.store.keeper.StoreKeeper.GroupDescription;
import io.lazuli.storage.store.keeper.StoreKeeper.OpenReplica;
import io.lazuli.storage.store.keeper.StoreKeeper.Opened;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.NotLeaderException;
import io.lazuli.storage.store.raft.RaftGroup;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftGroup.RaftStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's replicas, as its keeper handles them: opens one when it is asked to, and deletes those that their groups
 * have left behind ({@link Leftovers}). For the keeper's thread; the disk is used on another one.
 */
final class OwnReplicas {

    private static final Logger LOG = LoggerFactory.getLogger(OwnReplicas.class);

    private final StoreNode node;
    private final Leftovers leftovers;
    private final Executor blocking;

    OwnReplicas(StoreNode node, LeaderBoard board, Executor blocking) {
        this.node = node;
        this.leftovers = new Leftovers(node, board);
        this.blocking = blocking;
    }

    /** Of the groups that this node leads. */
    List<RaftStatus> led() {
        return node.led().keySet().stream()
                .flatMap(group -> node.replica(group).stream())
                .map(replica -> replica.raft().status())
                .filter(RaftStatus::leading)
                .toList();
    }

    /** Fails if the replica has been closed for a repair. Any thread. */
    CompletionStage<Void> with(int group, Function<RaftGroup, CompletionStage<Void>> call) {
        return node.raft(group).map(call).orElseGet(() -> CompletableFuture.failedStage(new NotLeaderException(group)));
    }

    /** Answers when the replica is open, or cannot be opened. */
    void open(OpenReplica request) {
        if (!leftovers.keep(request.group())) {
            request.replyTo().tell(new Opened("its former replica is being deleted", 0));
            return;
        }
        CompletableFuture.supplyAsync(() -> openNow(request), blocking).whenComplete((incarnation, failure) -> request.replyTo()
                .tell(failure == null ? new Opened("", incarnation) : new Opened(Failures.cause(failure).toString(), 0)));
    }

    private int openNow(OpenReplica request) {
        try {
            return node.open(
                    request.group(), request.initialPeers().stream().map(RaftPeer::new).toList(), request.incarnation());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Groups whose leaders have to be asked now whether they need the replica here. */
    List<Integer> doubtful(long nowNanos) {
        return leftovers.due(nowNanos);
    }

    /**
     * Deletes the replica if its group does not need it.
     *
     * @param leader what the group's leader says, or something else if it did not answer
     * @return a deletion that was begun; its end is to be told to {@link #dropped}
     */
    Optional<CompletionStage<Void>> dropUnlessNeeded(int group, Object leader) {
        Optional<GroupDescription> described = leader instanceof Description description
                ? description.led().stream().filter(led -> led.group() == group).findFirst()
                : Optional.empty();
        return leftovers.mayGo(group, described)
                ? Optional.of(CompletableFuture.runAsync(() -> dropNow(group), blocking))
                : Optional.empty();
    }

    private void dropNow(int group) {
        try {
            node.drop(group);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param failure null if the replica is gone */
    void dropped(int group, Throwable failure) {
        leftovers.gone(group);
        if (failure != null) {
            LOG.warn("the replica of group {}, which is not needed here, cannot be deleted: {}", group,
                    Failures.cause(failure).toString());
        }
    }
}
