package io.lazuli.node;

import com.typesafe.config.Config;
import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.cluster.directory.NodeFormats;
import io.lazuli.cluster.joining.Arrival;
import io.lazuli.cluster.joining.JoinCheck;
import io.lazuli.cluster.joining.JoinTarget;
import io.lazuli.cluster.joining.Joining;
import io.lazuli.cluster.tls.ArteryTls;
import io.lazuli.cluster.voters.Replicas;
import io.lazuli.fabric.service.RoleEndpoints;
import io.lazuli.kernel.CloudClock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.net.client.SandboxEgress;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.NodeConfiguration;
import io.lazuli.service.NodeCore;
import io.lazuli.service.NodeGuardian;
import io.lazuli.service.NodePlace;
import io.lazuli.service.NodeStartException;
import io.lazuli.service.ServiceHost;
import io.lazuli.service.Steps;
import io.lazuli.storage.chunk.disks.DiskOwnership;
import io.lazuli.storage.chunk.disks.DiskSettings;
import io.lazuli.storage.chunk.disks.MultiDiskChunks;
import io.lazuli.storage.chunk.node.ChunkNode;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.journal.JournalStore;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.rows.RocksResources;
import io.lazuli.storage.store.wiring.Stores;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.BindException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts one life of a node: first what lies below all services, which is the data on its disk, its actor system and the store,
 * and then the services. What was started is ended again if a later part fails.
 */
final class NodeStart {

    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);
    private static final long VERTX_CLOSE_TIMEOUT_MILLIS = 10_000;

    private final Config config;
    private final NodeSettings settings;
    private final NodeSurroundings surroundings;
    private final CloudTls tls;
    private final NodeDirectory directory;
    private final Arrival planned;
    private final NodePlace place;
    private final ConfiguredAccounts accounts;
    private final DiskSettings disks;
    private final NodeWarnings warnings = new NodeWarnings();
    private final CloudClock clock;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private Optional<Node> life = Optional.empty();

    NodeStart(Config config, NodeSettings settings, NodeSurroundings surroundings, CloudTls tls, NodeDirectory directory,
            Joining joining, List<JoinTarget> named) {
        this.tls = tls;
        this.config = config;
        this.settings = settings;
        this.surroundings = surroundings;
        this.directory = directory;
        this.planned = Arrival.of(
                settings.clusterAddress(), joining, directory, settings.isStorage(), named, settings.stableAfterMillis());
        this.place = settings.place(directory.id(), directory.root());
        this.accounts = ConfiguredAccounts.of(config);
        this.disks = DiskSettings.of(config, directory.root());
        this.clock = new CloudClock(surroundings.clock(), planned.timeMemory(surroundings.clock().epochMillis()));
    }

    /** @throws NodeStartException if a port is in use or the node's data cannot be opened */
    Node run(NodeConfiguration origin) {
        try {
            return start(origin);
        } catch (RuntimeException e) {
            closeStarted();
            throw life.flatMap(Node::refusal).<RuntimeException>map(NodeStartException::new).orElse(e);
        }
    }

    private Node start(NodeConfiguration origin) {
        LOG.info("node {} of cloud {} starts in {}", directory.id(), settings.cloudName(), directory.root());
        FormatLevel level = NodeFormats.learn(directory.root());
        Optional<DiskOwnership> ownership = settings.isStorage() ? Optional.of(diskOwnership()) : Optional.empty();
        Optional<Replicas> replicas = settings.isStorage() ? Optional.of(openReplicas(level)) : Optional.empty();
        Arrival arrival = replicas.map(own -> planned.orAsking(own.voters().status().likelyMembers(settings.ports().cluster())))
                .orElse(planned);
        Optional<ChunkNode> chunks = ownership.map(own -> openChunks(level, own));
        ActorSystem<NodeGuardian.Spawn<?>> system = createSystem(level, arrival);
        Node node = new Node(system, warnings, this::closeStarted);
        life = Optional.of(node);
        JoinCheck.joins(system);
        started.push(() -> endActors(node));
        surroundings.onActorSystem().accept(system);

        Optional<StoreNode> store = replicas.map(Replicas::store);
        Stores stores =
                Stores.start(system, StoreSettings.of(config), store, () -> chunks.map(ChunkNode::wholeGroups).orElse(Map.of()));
        JournalStore.get(system).provide(stores.rowStore());
        NodeCore core = new NodeCore(config, place, clock, surroundings.clock(), warnings, system, stores,
                () -> store.filter(own -> own.leads(0)).isPresent());
        ServiceHost services = new ServiceHost(core, surroundings.services().get(), started::push);
        services.closeBeforeActors(stores);
        replicas.ifPresent(own -> services.provide(Replicas.class, own));
        chunks.ifPresent(own -> services.provide(ChunkNode.class, own));
        services.provide(Arrival.class, arrival);
        services.provide(NodeConfiguration.class, origin);
        services.provide(CloudClock.class, clock);
        services.provide(ConfiguredAccounts.class, accounts);
        services.provide(PeerRoutes.class, surroundings.routes());
        services.provide(RoleEndpoints.class, settings.roleEndpoints());
        Vertx vertx = startVertx();
        ClientPorts ports = new ClientPorts(config, tls);
        started.push(ports);
        services.provide(Vertx.class, vertx);
        services.provide(CloudTls.class, tls);
        services.provide(ClientPorts.class, ports);
        services.provide(OutsideClient.class, new OutsideClient(vertx, tls.trust(),
                sandbox -> services.all(SandboxEgress.class).stream().findAny().flatMap(egress -> egress.of(sandbox))));
        services.start();
        LOG.info("node {} has started; it joins by way of {}", directory.id(), arrival.joining().seeds());
        return node;
    }

    private Replicas openReplicas(FormatLevel level) {
        Replicas.Needs needs = new Replicas.Needs(config, place, directory, settings.voterName(), settings.moved(), level,
                surroundings.routes(), tls.nodes(), warnings, planned.joining().founds(), planned.others().isEmpty());
        return Replicas.open(needs, settings.ports().raft(), started::push);
    }

    /** It must see the directory before the store creates replicas there. */
    private DiskOwnership diskOwnership() {
        try {
            return new DiskOwnership(directory.root(), directory.id(), settings.voterName().name(), !directory.hasReplicas());
        } catch (IOException e) {
            throw new NodeStartException("cannot delete the outdated inventory of disks in " + directory.root() + ": " + e);
        }
    }

    private ChunkNode openChunks(FormatLevel level, DiskOwnership ownership) {
        ChunkSettings chunkSettings = ChunkSettings.of(config, tls.nodes());
        RocksResources.addThreadsFor(disks.paths().size());
        try {
            ChunkNode chunks = ChunkNode.start(
                    chunkSettings, settings.cloudName(), level, directory.id(), settings.bindHost(), settings.ports().chunk(),
                    MultiDiskChunks.open(directory.chunks(), chunkSettings.local(), disks, ownership, clock, warnings), clock);
            started.push(chunks);
            return chunks;
        } catch (IOException e) {
            throw new NodeStartException("cannot open the chunks in " + directory.chunks() + " on port " + settings.ports().chunk()
                    + ": " + e.getMessage());
        }
    }

    private ActorSystem<NodeGuardian.Spawn<?>> createSystem(FormatLevel level, Arrival arrival) {
        try {
            int nodes = Math.max(settings.expectedNodes(), 1 + arrival.others().size());
            ActorSystemSetup setup = ActorSystemSetup.create(
                    BootstrapSetup.create(ClusterConfig.of(settings, place.facts(), nodes, config)), FormatLevels.setup(level));
            return ActorSystem.create(NodeGuardian.create(), "lazuli-" + settings.cloudName(),
                    tls.nodes().map(ArteryTls::setup).map(setup::withSetup).orElse(setup));
        } catch (RuntimeException e) {
            if (NodeStartException.rootOf(e) instanceof BindException bind) {
                throw new NodeStartException(
                        "cannot bind the cluster address " + settings.clusterAddress() + ": " + bind.getMessage());
            }
            throw e;
        }
    }

    /** The event loops of all services. */
    private Vertx startVertx() {
        Vertx vertx = Listeners.vertx();
        started.push(() -> vertx.close().await(VERTX_CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
        return vertx;
    }

    /** Actors that still run would take a closed replica for a damaged one. To leave it open equals a crash, which is safe. */
    private void endActors(Node node) {
        if (!node.leaveAndAwait()) {
            LOG.warn("the node's actors do not end, so its stores stay open until the process ends");
            started.clear();
        }
    }

    private void closeStarted() {
        while (!started.isEmpty()) {
            Steps.close(started.pop());
        }
    }
}
