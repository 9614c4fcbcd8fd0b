package io.lazuli.storage.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.storage.chunk.local.DiskChunks;
import io.lazuli.storage.chunk.node.ChunkNode;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.chunk.node.Chunks;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftHost;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import io.lazuli.storage.store.wiring.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;

/** The real storage layers of one node, in this process. */
public final class StorageStack implements AutoCloseable {

    private static final int LEVEL = FormatLevel.UNDERSTOOD.highest();
    public static final String HOST = "127.0.0.1";
    /** Nothing is given up because the machine is slow. */
    public static final Config CONFIG = ConfigFactory.parseString("""
            pekko.actor.provider = cluster
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            pekko.remote.artery.advanced.maximum-frame-size = 4 MiB
            pekko.cluster { jmx.enabled = off, gossip-interval = 200ms, leader-actions-interval = 200ms }
            pekko.cluster.failure-detector.acceptable-heartbeat-pause = 60s
            pekko.coordinated-shutdown.run-by-actor-system-terminate = off
            pekko.persistence { journal.plugin = lazuli.journal.events, snapshot-store.plugin = lazuli.journal.snapshots }
            lazuli.host.package-sweep-interval = 100ms
            lazuli.store { request-timeout = 50s, max-groups = 1 }
            lazuli.partition { request-timeout = 50s, blob-upkeep.interval = 200ms }
            """).withFallback(ConfigFactory.load());

    public final ActorTestKit kit;
    public final Stores stores;
    public final Partitions.Services services;
    public final QueueService queues;
    public Optional<StoreNode> replicas = Optional.empty();
    public Optional<ChunkNode> chunkNode = Optional.empty();
    public final Chunks chunks;
    public final BlobService blobs;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /** @param founder the storage node that this one joins as a mere compute node; empty to be that storage node */
    public StorageStack(Path directory, Clock clock, Optional<StorageStack> founder) throws IOException {
        NodeId id = new NodeId(directory.getFileName().toString());
        StoreSettings storeSettings = StoreSettings.of(CONFIG);
        ChunkSettings chunkSettings = ChunkSettings.of(CONFIG);
        Optional<String> raftAddress = Optional.empty();
        if (founder.isEmpty()) {
            RaftHost raft = own(RaftHost.start(RaftSettings.of(CONFIG, "test", HOST, 0)));
            raftAddress = Optional.of(raft.self().address());
            Path store = Files.createDirectories(directory.resolve("store"));
            replicas = Optional.of(own(StoreNode.start(storeSettings, id, raftAddress.get(), store, true, raft::open)));
            chunkNode = Optional.of(own(ChunkNode.start(chunkSettings, "test", FormatLevel.at(LEVEL), id, HOST, 0,
                    DiskChunks.open(directory.resolve("chunks"), chunkSettings.local(), clock), clock)));
        }
        MemberFacts facts = new MemberFacts(id, Set.of(founder.isEmpty() ? MemberFacts.STORAGE : MemberFacts.COMPUTE),
                raftAddress, chunkNode.map(node -> HOST + ":" + node.port()), id.value());
        kit = ActorTestKit.create(
                "lazuli", CONFIG.withValue("pekko.cluster.roles", ConfigValueFactory.fromIterable(facts.toClusterRoles())));
        started.push(kit::shutdownTestKit);
        FormatLevels.of(kit.system()).learn(LEVEL);
        stores = own(Stores.start(kit.system(), storeSettings, replicas, Map::of));
        chunks = own(Chunks.start(
                kit.system(), chunkSettings, "test", id, stores.leaderBoard(), chunkNode, PeerRoutes.DIRECT, clock));
        services = Partitions.start(
                kit.system(), stores.rowStore(), stores.leaderBoard(), chunks.store(),
                (url, etag, offset) -> CompletableFuture.failedStage(new UnsupportedOperationException()),
                PartitionSettings.of(CONFIG), clock);
        services.blobUpkeep().start(chunks.upkeep());
        blobs = services.blobs();
        queues = services.queues();
        cluster().manager().tell(Join.create(founder.orElse(this).cluster().selfMember().address()));
        kit.createTestProbe().awaitAssert(Duration.ofMinutes(2), () -> {
            assertEquals(MemberStatus.up(), cluster().selfMember().status());
            return stores.leaderBoard().leaderOf(0).orElseThrow();
        });
    }

    private Cluster cluster() {
        return Cluster.get(kit.system());
    }

    /** Closes the part before the layers. */
    public <T extends AutoCloseable> T own(T part) {
        started.push(part);
        return part;
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable part : started) {
            part.close();
        }
    }
}
