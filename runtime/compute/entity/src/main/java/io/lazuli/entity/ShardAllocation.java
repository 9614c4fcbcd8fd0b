package io.lazuli.entity;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.journal.RoleJournals;
import io.lazuli.storage.store.LeaderBoard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ShardCoordinator;
import org.apache.pekko.dispatch.Futures;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/** Gives the decisions of {@link ShardPlacement} to the coordinator of cluster sharding, on that one's thread. */
final class ShardAllocation extends ShardCoordinator.AbstractShardAllocationStrategy {

    /** So often the shards of removed roles are given up. */
    private static final long SWEEP_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Cluster cluster;
    private final Function<Address, HostReport> reports;
    private final LeaderBoard leaders;
    private final Clock clock;
    private long sweptNanos;

    ShardAllocation(Cluster cluster, Function<Address, HostReport> reports, LeaderBoard leaders, Clock clock) {
        this.leaders = leaders;
        this.cluster = cluster;
        this.reports = reports;
        this.clock = clock;
        this.sweptNanos = clock.nanos();
    }

    /**
     * Without a Ready instance a shard waits at the region that asks, which would otherwise keep its messages forever. After a
     * hand-off the coordinator asks by itself. Then it gets no answer, which leaves the shard nowhere.
     */
    @Override
    public Future<ActorRef> allocateShard(ActorRef requester, String shard, Map<ActorRef, IndexedSeq<String>> shardsByRegion) {
        return placement(shardsByRegion).home(ShardId.parse(shard))
                .or(() -> Optional.of(requester).filter(shardsByRegion::containsKey))
                .map(Futures::successful).orElseGet(() -> Futures.<ActorRef>promise().future());
    }

    /** A hand-off needs an answer of every region. */
    @Override
    public Future<Set<String>> rebalance(Map<ActorRef, IndexedSeq<String>> shardsByRegion, Set<String> moving) {
        if (cluster.state().unreachable().nonEmpty()) {
            return Futures.successful(Set.of());
        }
        ShardPlacement<ActorRef> placement = placement(shardsByRegion);
        Set<ShardId> moves = placement.toMove(moving.stream().map(ShardId::parse).collect(Collectors.toSet()));
        if (clock.nanos() - sweptNanos >= SWEEP_INTERVAL_NANOS) {
            sweptNanos = clock.nanos();
            moves.addAll(placement.homeless());
        }
        return Futures.successful(moves.stream().map(ShardId::toString).collect(Collectors.toSet()));
    }

    private ShardPlacement<ActorRef> placement(Map<ActorRef, IndexedSeq<String>> shardsByRegion) {
        Map<ActorRef, List<ShardId>> shards = new HashMap<>();
        Map<ActorRef, HostReport> reported = new HashMap<>();
        Map<Address, ActorRef> regions = new HashMap<>();
        shardsByRegion.forEach((region, held) -> {
            Address address = region.path().address().hasLocalScope() ? cluster.selfAddress() : region.path().address();
            shards.put(region, CollectionConverters.asJava(held).stream().map(ShardId::parse).toList());
            reported.put(region, reports.apply(address));
            regions.put(address, region);
        });
        return new ShardPlacement<>(shards, reported::get, id -> likelyLeader(id).map(regions::get));
    }

    /** It is right for shards that were made while the cloud had its present groups. A wrong guess only costs messages. */
    private Optional<Address> likelyLeader(ShardId id) {
        List<Integer> groups = List.copyOf(leaders.groups());
        return groups.isEmpty() ? Optional.empty()
                : leaders.leaderOf(RoleJournals.groupAt(id.position(), groups)).map(leader -> leader.member().address());
    }
}
