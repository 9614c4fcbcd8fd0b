package io.lazuli.storage.partition.placement;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.store.LeaderBoard;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.sharding.ShardCoordinator;
import org.apache.pekko.dispatch.Futures;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;

/**
 * Places shard <em>k</em> on the node that leads Raft group <em>k</em>, so that a partition's commits start in-process, and
 * moves it after the leadership. Where the leader is unknown or hosts no shards, the shard goes to (or stays at) any node:
 * the store reaches the leader from everywhere, only slower.
 *
 * <p>A shard follows its leader only after the leadership has been elsewhere for {@link #SETTLE_MILLIS}, and only while the cluster is settled. To hand a
 * shard over takes an answer from every node that sends requests: one that is gone, leaves or has just come would hold up all requests to the shard.
 * Misplaced shards are looked for every {@code rebalance-interval} of cluster sharding, which should be about a second.
 */
public final class LeaderAllocation extends ShardCoordinator.AbstractShardAllocationStrategy {

    static final long SETTLE_MILLIS = 3_000;

    private final LeaderBoard leaders;
    private final Address self;
    private final BooleanSupplier settled;
    private final Clock clock;
    /** Since when a shard has been seen elsewhere than at its leader; touched by the coordinator alone. */
    private final Map<String, Long> misplacedSinceMillis = new HashMap<>();

    /**
     * @param self this node's address, which region references of this node leave out
     * @param settled whether all members are up and reachable
     */
    public LeaderAllocation(LeaderBoard leaders, Address self, BooleanSupplier settled, Clock clock) {
        this.leaders = leaders;
        this.self = self;
        this.settled = settled;
        this.clock = clock;
    }

    @Override
    public Future<ActorRef> allocateShard(ActorRef requester, String shardId, Map<ActorRef, IndexedSeq<String>> shardsByRegion) {
        ActorRef region = leaderRegion(shardId, shardsByRegion.keySet()).orElseGet(() -> shardsByRegion.entrySet().stream()
                .min(Comparator.comparingInt(entry -> entry.getValue().size()))
                .map(Map.Entry::getKey).orElse(requester));
        return Futures.successful(region);
    }

    @Override
    public Future<Set<String>> rebalance(Map<ActorRef, IndexedSeq<String>> shardsByRegion, Set<String> rebalanceInProgress) {
        if (!settled.getAsBoolean()) {
            misplacedSinceMillis.clear();
            return Futures.successful(Set.of());
        }
        Set<String> misplaced = new HashSet<>();
        shardsByRegion.forEach((region, shards) -> {
            for (int i = 0; i < shards.size(); i++) {
                String shardId = shards.apply(i);
                boolean elsewhere = leaderRegion(shardId, shardsByRegion.keySet()).filter(leader -> !leader.equals(region)).isPresent();
                if (elsewhere && !rebalanceInProgress.contains(shardId)) {
                    misplaced.add(shardId);
                }
            }
        });
        long nowMillis = clock.nanos() / 1_000_000;
        misplacedSinceMillis.keySet().retainAll(misplaced);
        misplaced.forEach(shardId -> misplacedSinceMillis.putIfAbsent(shardId, nowMillis));
        misplaced.removeIf(shardId -> nowMillis - misplacedSinceMillis.get(shardId) < SETTLE_MILLIS);
        return Futures.successful(misplaced);
    }

    private Optional<ActorRef> leaderRegion(String shardId, Set<ActorRef> regions) {
        return leaders.leaderOf(Integer.parseInt(shardId)).flatMap(leader -> regions.stream()
                .filter(region -> addressOf(region).equals(leader.member().address()))
                .findAny());
    }

    private Address addressOf(ActorRef region) {
        Address address = region.path().address();
        return address.hasLocalScope() ? self : address;
    }
}
