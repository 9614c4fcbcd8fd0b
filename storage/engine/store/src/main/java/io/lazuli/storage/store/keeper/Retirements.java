package io.lazuli.storage.store.keeper;

import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.storage.store.StoreStatus.GroupStatus;
import io.lazuli.storage.store.keeper.Retirement.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Which nodes are given up: what may be, and the rows about it in group 0. Any node writes them, its leader acts on them. */
public final class Retirements {

    /** Beyond so many at one time, none is added. */
    public static final int MAX_ROWS = 64;

    private final RowStore store;

    public Retirements(RowStore store) {
        this.store = store;
    }

    public CompletionStage<List<Retirement>> read() {
        return store.scan(Retirement.PARTITION, RowRange.ascending(new byte[0], null, MAX_ROWS), ReadPoint.latest())
                .thenApply(page -> page.rows().stream().map(Retirement::decode).toList());
    }

    public CompletionStage<ReadPoint> add(Retirement retirement) {
        return write(List.of(retirement.put()));
    }

    CompletionStage<ReadPoint> end(List<Retirement> done) {
        return write(done.stream().<RowOp>map(retirement -> new RowOp.Delete(retirement.key())).toList());
    }

    private CompletionStage<ReadPoint> write(List<RowOp> ops) {
        return store.claim(Retirement.PARTITION)
                .thenCompose(claim -> store.commit(new RowBatch(Retirement.PARTITION, claim.epoch(), ops)));
    }

    /**
     * Why the node cannot be given up now, as a sentence; empty if it can.
     *
     * @param present Raft addresses of the storage nodes that are there
     */
    public static Optional<String> refusal(Retirement wish, Set<String> present, StoreStatus status) {
        String name = wish.name();
        if (wish.kind() == Kind.REPLACED && present.contains(wish.address())) {
            return Optional.of(name + " is running and has its copies. To take it out of the cloud: lazuli node remove " + name);
        }
        Set<String> others = new HashSet<>(present);
        others.removeAll(status.leaving());
        others.remove(wish.address());
        if (others.isEmpty()) {
            return Optional.of("there is no other storage node, so all data would be lost with " + name);
        }
        return status.groups().stream().flatMap(group -> refusal(wish, others.size(), group).stream()).findFirst();
    }

    private static Optional<String> refusal(Retirement wish, int otherNodes, GroupStatus group) {
        if (group.leader().isEmpty()) {
            return Optional.of("group " + group.group() + " has no leader, and the copy on " + wish.name()
                    + " may be needed to serve its data again. Start the other nodes first");
        }
        if (group.replicas().stream().noneMatch(replica -> replica.address().equals(wish.address()))) {
            return Optional.empty();
        }
        int left = group.replicas().size() - 1;
        long alive = group.replicas().stream()
                .filter(replica -> replica.alive() && !replica.address().equals(wish.address()))
                .count();
        if (alive < left / 2 + 1) {
            return Optional.of("group " + group.group() + " would be left without a majority: only " + alive + " of its " + left
                    + " other copies can be reached. Start the other nodes first");
        }
        boolean fewer = otherNodes < Math.min(left + 1, StoreStatus.wantedReplicas(group.group(), otherNodes));
        return fewer && wish.kind() == Kind.REMOVED && !wish.fewerCopies()
                ? Optional.of("there is no other storage node to take the copies of " + wish.name()
                        + ". Start another one first, or accept fewer copies with --fewer-copies")
                : Optional.empty();
    }
}
