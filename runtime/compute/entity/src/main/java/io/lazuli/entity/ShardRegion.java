package io.lazuli.entity;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.storage.store.LeaderBoard;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** This node's region of the one sharding type for all entity and actor roles. Safe for any thread. */
final class ShardRegion {

    private static final EntityTypeKey<ShardActor.Command> TYPE = EntityTypeKey.create(ShardActor.Command.class, "role-shard");
    /** Commands wait while a shard lies on a node whose instance has stopped. */
    private static final int QUICKER_REBALANCE = 4;

    private final ActorSystem<?> system;
    private final LeaderBoard leaders;
    private final ShardActor.Needs needs;
    private volatile Optional<ActorRef<ShardActor.Addressed>> region = Optional.empty();
    private volatile Map<Address, HostReport> reports = Map.of();
    private volatile boolean leaving;

    ShardRegion(ActorSystem<?> system, LeaderBoard leaders, ShardActor.Needs needs) {
        this.leaders = leaders;
        this.system = system;
        this.needs = needs;
        // A region that still holds messages delays the end of its node.
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceStop(), TYPE.name(), () -> {
            leaving = true;
            return CompletableFuture.completedFuture(Done.getInstance());
        });
    }

    /**
     * Starts the region unless a node of an earlier version could be the oldest, which would have no coordinator. Blocks. One
     * caller at a time.
     *
     * @return whether it runs
     */
    boolean start() {
        if (region.isEmpty() && !leaving && FormatLevels.of(system).hasReached(FormatLevel.ROLE_STATE)) {
            Config usual = system.settings().config().getConfig("pekko.cluster.sharding");
            String key = "rebalance-interval";
            Config own = usual.withValue(key, ConfigValueFactory.fromAnyRef(usual.getDuration(key).dividedBy(QUICKER_REBALANCE)));
            region = Optional.of(ClusterSharding.get(system).init(Entity
                    .of(TYPE, entity -> ShardActor.create(ShardId.parse(entity.getEntityId()), needs))
                    .withMessageExtractor(new OneEntityPerShard()).withStopMessage(new ShardActor.Drain())
                    .withSettings(ClusterShardingSettings.fromConfig(own).withNoPassivationStrategy())
                    .withAllocationStrategy(new ShardAllocation(Cluster.get(system),
                            node -> reports.getOrDefault(node, HostReport.EMPTY), leaders, needs.rows().clock()))));
        }
        return region.isPresent();
    }

    void setReports(Map<Address, HostReport> now) {
        reports = now;
    }

    /** Empty while the region does not run. */
    Optional<ActorRef<ShardActor.Addressed>> ref() {
        return region.filter(running -> !leaving);
    }

    void tell(ShardActor.Addressed message) {
        ref().ifPresent(running -> running.tell(message));
    }

    private static final class OneEntityPerShard extends ShardingMessageExtractor<ShardActor.Addressed, ShardActor.Command> {

        @Override
        public String entityId(ShardActor.Addressed message) {
            return message.id().toString();
        }

        @Override
        public String shardId(String entityId) {
            return entityId;
        }

        @Override
        public ShardActor.Command unwrapMessage(ShardActor.Addressed message) {
            return message;
        }
    }
}
