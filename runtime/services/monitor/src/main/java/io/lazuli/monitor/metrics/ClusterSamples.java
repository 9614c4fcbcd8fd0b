package io.lazuli.monitor.metrics;

import io.lazuli.service.Samples;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.storage.partition.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;

/** What the cluster's own parts know on this node. */
final class ClusterSamples {

    private ClusterSamples() {}

    static void members(Samples samples, ActorSystem<?> system, NodeWarnings warnings) {
        Cluster cluster = Cluster.get(system);
        samples.flag("lazuli.cluster.joined", "Whether this node is a full member of the cluster",
                cluster.selfMember().status().equals(MemberStatus.up()));
        samples.gauge("lazuli.cluster.members", "Members that this node knows", cluster.state().members().size());
        samples.gauge("lazuli.cluster.unreachable.members", "Members that are silent", cluster.state().getUnreachable().size());
        samples.gauge("lazuli.node.warnings", "Warnings that 'lazuli status' shows for this node", warnings.current().size());
    }

    /** Blocks. */
    static void partitions(Samples samples, ActorSystem<?> system, Duration timeout) {
        for (EntityTypeKey<?> kind : List.of(Partitions.QUEUES, Partitions.ACCOUNTS, Partitions.TABLE_RANGES,
                Partitions.TABLE_DIRECTORIES, Partitions.BLOB_RANGES, Partitions.CONTAINER_DIRECTORIES)) {
            CompletableFuture<CurrentShardRegionState> state = Asking.ask(
                    ClusterSharding.get(system).shardState(), replyTo -> new GetShardRegionState(kind, replyTo), timeout, system);
            samples.gauge("lazuli.partitions.active", "Partitions whose writer runs on this node",
                    state.join().getShards().stream().mapToInt(shard -> shard.getEntityIds().size()).sum(), "kind", kind.name());
        }
    }
}
