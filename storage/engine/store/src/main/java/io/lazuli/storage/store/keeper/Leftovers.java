package io.lazuli.storage.store.keeper;

import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.keeper.StoreKeeper.GroupDescription;
import io.lazuli.storage.store.local.StoreNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds the replicas of this node that are no voters any more, because their group has moved, so that they can be
 * deleted. With a replica go its votes, so the group's leader must say that it is no voter and is not becoming one. For
 * the keeper's thread.
 *
 * <pre>
 * kept --others are the voters, as heard--> asked --the leader says so, too--> going --> gone
 *                                             |--asked to open it, or any other answer--> kept
 * </pre>
 */
final class Leftovers {

    private static final long LOOK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final StoreNode node;
    private final LeaderBoard board;
    private final Set<Integer> asked = new HashSet<>();
    private final Set<Integer> going = new HashSet<>();
    private Optional<Long> lookedAtNanos = Optional.empty();

    Leftovers(StoreNode node, LeaderBoard board) {
        this.node = node;
        this.board = board;
    }

    /** Groups whose leaders have to be asked now. */
    List<Integer> due(long nowNanos) {
        if (lookedAtNanos.isPresent() && nowNanos - lookedAtNanos.get() < LOOK_INTERVAL_NANOS) {
            return List.of();
        }
        lookedAtNanos = Optional.of(nowNanos);
        List<Integer> due = node.kept().stream().filter(group -> !going.contains(group) && isElsewhere(group)).toList();
        asked.addAll(due);
        return due;
    }

    /** @param leader what the leader says of the group, if it does */
    boolean mayGo(int group, Optional<GroupDescription> leader) {
        boolean wasKept = !asked.remove(group);
        if (wasKept || node.leads(group) || node.raft(group).isEmpty() || leader.isEmpty()) {
            return false;
        }
        GroupDescription told = leader.get();
        // A leader that was deposed may not know that this node is a voter again. Then this replica has heard of the newer one.
        boolean current = told.term() >= node.raft(group).get().status().term();
        boolean voter = told.peers().isEmpty()
                || told.peers().stream().anyMatch(peer -> peer.address().equals(node.self().address()));
        return current && !voter && !told.changing() && going.add(group);
    }

    /** Somebody needs the replica. False if it is too late: ask again when it is gone. */
    boolean keep(int group) {
        asked.remove(group);
        return !going.contains(group);
    }

    void gone(int group) {
        going.remove(group);
    }

    private boolean isElsewhere(int group) {
        return board.replicasOf(group)
                .filter(known -> known.nodes().size() == known.voters() && !known.nodes().contains(node.node()))
                .isPresent();
    }
}
