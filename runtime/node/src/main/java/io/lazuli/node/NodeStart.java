package io.lazuli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.api.RouteTable;
import io.lazuli.backup.routes.TransferRoutes;
import io.lazuli.backup.service.NodeBackups;
import io.lazuli.cluster.ClusterView;
import io.lazuli.cluster.DeadLetterBouncer;
import io.lazuli.cluster.MemberMemory;
import io.lazuli.cluster.NodeRetirements;
import io.lazuli.cluster.NodeRoutes;
import io.lazuli.cluster.PeerPorts;
import io.lazuli.cluster.ReadyNotice;
import io.lazuli.cluster.Roster;
import io.lazuli.cluster.clock.ClockExchange;
import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.cluster.directory.NodeFormats;
import io.lazuli.cluster.joining.JoinCheck;
import io.lazuli.cluster.joining.JoinTarget;
import io.lazuli.cluster.joining.Joining;
import io.lazuli.cluster.membership.Downing;
import io.lazuli.cluster.membership.Entering;
import io.lazuli.cluster.membership.OtherClusters;
import io.lazuli.cluster.voters.DamageWarnings;
import io.lazuli.cluster.voters.DiskWarnings;
import io.lazuli.cluster.voters.VoterWatch;
import io.lazuli.entity.Entities;
import io.lazuli.entity.EntityRoutes;
import io.lazuli.fabric.Fabric;
import io.lazuli.fabric.account.AccountKeyCache;
import io.lazuli.fabric.account.AccountSettings;
import io.lazuli.fabric.account.Accounts;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.packages.StoredPackages;
import io.lazuli.fabric.routes.DeploymentRoutes;
import io.lazuli.fabric.routes.DrainRoutes;
import io.lazuli.fabric.routes.JobRoutes;
import io.lazuli.fabric.routes.PackageRoutes;
import io.lazuli.fabric.routes.UpdateRoutes;
import io.lazuli.fabric.service.InstanceShutdown;
import io.lazuli.fabric.state.RoleState;
import io.lazuli.gateway.routes.GatewayRoutes;
import io.lazuli.gateway.service.NodeGateway;
import io.lazuli.host.HostSettings;
import io.lazuli.host.NodeAgentProtocol;
import io.lazuli.host.RoleNetwork;
import io.lazuli.host.RunListener;
import io.lazuli.host.StorageAccess;
import io.lazuli.host.agent.NodeAgent;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.exit.NodeExits;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.packages.PackageSource;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.CloudClock;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.FormatWatch;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.TimeMemory;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.meter.routes.BillingRoutes;
import io.lazuli.meter.routes.BudgetRoutes;
import io.lazuli.meter.routes.KnownOwners;
import io.lazuli.meter.routes.QuotaRoutes;
import io.lazuli.meter.service.NodeBilling;
import io.lazuli.meter.usage.HourlyRows;
import io.lazuli.meter.usage.NodeUsage;
import io.lazuli.meter.usage.StoredQuotas;
import io.lazuli.monitor.diagnosis.DiagnosisRoutes;
import io.lazuli.monitor.diagnosis.Informant;
import io.lazuli.monitor.diagnosis.Informants;
import io.lazuli.monitor.diagnosis.NodeReport;
import io.lazuli.monitor.events.EventRecorder;
import io.lazuli.monitor.events.EventRoutes;
import io.lazuli.monitor.events.StoredEvents;
import io.lazuli.monitor.metrics.Monitoring;
import io.lazuli.monitor.status.StatusRoutes;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.ConnectionString;
import io.lazuli.service.NodeGuardian;
import io.lazuli.service.NodeStartException;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.storage.chunk.local.DiskChunks;
import io.lazuli.storage.chunk.node.ChunkNode;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.chunk.node.Chunks;
import io.lazuli.storage.journal.JournalStore;
import io.lazuli.storage.partition.PartitionSettings;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.protocol.analytics.AnalyticsLogs;
import io.lazuli.storage.protocol.analytics.LogContainers;
import io.lazuli.storage.service.LogExpiry;
import io.lazuli.storage.service.manage.AccountBlobSettings;
import io.lazuli.storage.service.manage.AccountQueues;
import io.lazuli.storage.service.manage.CloudAccounts;
import io.lazuli.storage.service.manage.CloudPartitions;
import io.lazuli.storage.service.manage.StoredAccountData;
import io.lazuli.storage.service.manage.StoredChunks;
import io.lazuli.storage.service.routes.AccountRoutes;
import io.lazuli.storage.service.routes.LinkRoutes;
import io.lazuli.storage.service.routes.PartitionRoutes;
import io.lazuli.storage.service.routes.QueueRoutes;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.StoreRoom;
import io.lazuli.storage.store.local.StoreDirectory;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftHost;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import io.lazuli.storage.store.raft.transport.Starts;
import io.lazuli.storage.store.wiring.Stores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a node's parts in the order in which they need each other: replicas, actor system and membership, store,
 * journal, partitions, fabric, accounts, node agent, front ends. What was started is ended again if a later part fails.
 */
public final class NodeStart {

    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);
    private static final String NO_DATA = "no-data";
    private static final String ALONE = "alone";
    private static final Duration ALONE_AFTER = Duration.ofSeconds(30);
    private static final Duration SPAWN_TIMEOUT = Duration.ofSeconds(60);

    private final Config config;
    private final NodeSettings settings;
    private final NodeSurroundings surroundings;
    private final NodeDirectory directory;
    private Joining joining;
    private FormatLevel level;
    /** What this node says while it has no data and is not among those that may have them. */
    private final Optional<String> waiting;
    private final MemberFacts facts;
    private final ConfiguredAccounts accounts;
    private final NodeWarnings warnings = new NodeWarnings();
    private final CloudClock clock;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private Optional<Node> life = Optional.empty();
    private Optional<RaftHost> raftHost = Optional.empty();
    private Optional<VoterWatch> voters = Optional.empty();

    NodeStart(Config config, NodeSettings settings, NodeSurroundings surroundings, NodeDirectory directory, Joining joining,
            List<JoinTarget> named) {
        this.surroundings = surroundings;
        this.config = config;
        this.settings = settings;
        this.directory = directory;
        this.joining = joining;
        List<HostPort> others = joining.seeds().stream().filter(seed -> !seed.equals(settings.clusterAddress())).toList();
        this.waiting = settings.isStorage() && !directory.hasReplicas() && !joining.founds() && !others.isEmpty()
                ? Optional.of(JoinTarget.waiting(directory.id().value(), others, named))
                : Optional.empty();
        this.facts = new MemberFacts(
                directory.id(), settings.roles(),
                settings.isStorage() ? Optional.of(settings.voterName().name()) : Optional.empty(),
                settings.isStorage() ? Optional.of(new HostPort(settings.host(), settings.ports().chunk()).toString()) : Optional.empty(),
                settings.configuredFaultDomain().isEmpty() ? directory.id().value() : settings.configuredFaultDomain());
        this.accounts = ConfiguredAccounts.of(config);
        this.clock = new CloudClock(surroundings.clock(), directory.time().orElseGet(this::firstMemory));
    }

    /** Who founds a cloud knows that nothing in it has ended yet. Who comes to one, or has data of a version without such a memory, knows nothing. */
    private TimeMemory firstMemory() {
        long nowMillis = surroundings.clock().epochMillis();
        boolean founds = joining.seeds().equals(List.of(settings.clusterAddress())) && !Files.exists(directory.store());
        return founds ? TimeMemory.ofFounder(nowMillis) : TimeMemory.unknown(nowMillis);
    }

    Node run() {
        try {
            return start();
        } catch (RuntimeException e) {
            closeStarted();
            throw life.flatMap(Node::refusal).<RuntimeException>map(NodeStartException::new).orElse(e);
        }
    }

    private Node start() {
        LOG.info("node {} of cloud {} starts in {}", directory.id(), settings.cloudName(), directory.root());
        level = NodeFormats.learn(directory.root());
        Optional<StoreNode> storeNode = settings.isStorage() ? Optional.of(openReplicas()) : Optional.empty();
        voters.ifPresent(watch -> joining = joining.orAsking(settings.clusterAddress(),
                watch.standing().likelyMembers(settings.ports().cluster())));
        ChunkSettings chunkSettings = ChunkSettings.of(config);
        Optional<ChunkNode> chunkNode = settings.isStorage() ? Optional.of(openChunks(chunkSettings)) : Optional.empty();
        ActorSystem<NodeGuardian.Spawn<?>> system = createSystem();
        Node node = new Node(system, this::closeStarted);
        life = Optional.of(node);
        JoinCheck.joins(system);
        started.push(node::leaveAndAwait);
        surroundings.onActorSystem().accept(system);
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());

        ActorRef<Roster.Command> roster = spawn(system, Roster.create(card(), warnings), "roster", DispatcherSelector.defaultDispatcher());
        spawn(system, MemberMemory.create(directory), "members", DispatcherSelector.blocking());
        spawn(system, DeadLetterBouncer.create(), "dead-letter-bouncer", DispatcherSelector.defaultDispatcher());
        voters.ifPresent(watch -> spawn(system, watch.behavior(warnings), "voters", DispatcherSelector.blocking()));
        waiting.ifPresentOrElse(text -> sayThatItWaits(system, text), () -> warnIfAlone(system));
        ClockExchange.Needs clockNeeds =
                new ClockExchange.Needs(facts.node(), clock, directory, warnings, storeNode.map(StoreNode::leadershipBan));
        spawn(system, ClockExchange.create(clockNeeds), ClockExchange.NAME, DispatcherSelector.blocking());
        spawn(system, NodeFormats.watch(directory.root(), system), FormatWatch.NAME, DispatcherSelector.blocking());
        StoreSettings storeSettings = StoreSettings.of(config);
        Stores stores = Stores.start(
                system, storeSettings, storeNode, () -> chunkNode.map(ChunkNode::wholeGroups).orElse(Map.of()));
        followMembership(system, stores, storeNode);
        JournalStore.get(system).provide(stores.rowStore());
        Chunks chunks = Chunks.start(system, chunkSettings, settings.cloudName(), facts.node(), stores.leaderBoard(), chunkNode,
                surroundings.routes(), clock);
        Web web = Web.start(config, settings, clock);
        started.push(web);
        Partitions.Services services = Partitions.start(
                system, stores.rowStore(), stores.leaderBoard(), chunks.store(), web.copySources(), PartitionSettings.of(config), clock);
        StoredPackages packages = new StoredPackages(stores.rowStore(), services.blobs(), directory.host(), level::current);
        started.push(packages);
        FabricSettings fabricSettings = FabricSettings.of(config);
        RoleState roleState = new RoleState(system, stores.rowStore(), stores.leaderBoard());
        FabricService fabric = Fabric.start(system, fabricSettings, packages, roleState, clock, blocking);
        Entities entities = new Entities(system, facts.node(), roleState, fabric.updates(), clock);
        NodeUsage usage = startUsage(system, stores, storeNode);
        StoredQuotas quotas = new StoredQuotas(stores.rowStore());
        Accounts cloudAccounts = Accounts.start(
                system, AccountSettings.of(config), accounts.names(),
                account -> new StoredAccountData(services).purge(account).thenCompose(purged -> quotas.remove(account)),
                clock, new SecureRandom());
        services.blobUpkeep().start(chunks.upkeep());
        LogContainers logContainers = LogContainers.of(services.blobs(), services.queues(), services.tables());
        NodeBilling billing = new NodeBilling(
                new HourlyRows(stores.rowStore()), new StoredDocuments(stores.rowStore(), blocking), level, leadsStore(storeNode), clock);
        started.push(billing);
        billing.start(config, fabric, warnings, new LogExpiry(logContainers, accounts.names(), cloudAccounts.service(), clock));
        NodeBackups backups = new NodeBackups(config, new NodeBackups.Dependencies(settings.cloudName(), stores, chunks.store(),
                services, accounts, cloudAccounts.service(), fabric, packages, blocking, clock), warnings);
        started.push(backups);
        Monitoring monitoring = startMonitoring(system, web);
        storeNode.ifPresent(replicas -> monitoring.watchStorage(system, replicas, chunkNode.orElseThrow(), stores.rowStore()));
        Informants informants = startInformant(system, roster, monitoring);
        StoredEvents events = new StoredEvents(stores.rowStore());
        if (settings.isStorage()) {
            // Only edge nodes know of drains, and every leader must see the same.
            ClusterView view = new ClusterView(system, settings, roster, stores, storeSettings.maxGroups(), services.queues(),
                    accounts.home().account(), fabric, () -> true, drained -> false, "", Optional::empty);
            record(system, new EventRecorder(
                    system, events, view::health, fabric, cloudAccounts.service(), leadsStore(storeNode), clock));
        }
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        if (settings.isCompute()) {
            NodeExits.watch(facts.node(), directory.host().resolve("exits"), fabric::noteExit, surroundings.clock());
            ActorRef<NodeAgentProtocol.Command> agent =
                    spawn(system, agent(packages, entities, usage.runs(), fabric), "agent", DispatcherSelector.defaultDispatcher());
            InstanceShutdown.register(system, agent);
            monitoring.watchInstances(system, agent);
        }
        if (settings.isEdge()) {
            AccountKeyCache cache = cloudAccounts.newCache();
            spawn(system, cloudAccounts.feed(facts.node(), cache), "account-keys", DispatcherSelector.defaultDispatcher());
            CloudAccounts all = new CloudAccounts(accounts, cache, cloudAccounts.service(), services.blobs()::findImmutable);
            String home = accounts.home().account();
            NodeGateway gateway = new NodeGateway(system, config, settings, facts.node(), fabricSettings.cloudDomain(), clock);
            gateway.onTraffic(usage.gatewayTraffic());
            started.push(gateway);
            gateway.observe(monitoring.gatewayRequests());
            spawn(system, gateway.feed(warnings), "gateway", DispatcherSelector.defaultDispatcher());
            ClusterView view = new ClusterView(
                    system, settings, roster, stores, storeSettings.maxGroups(), services.queues(), home, fabric, all::areKnown,
                    gateway::isDrained, waiting.orElse("this node is not a member of the cluster yet"), this::storeWait);
            AnalyticsLogs analytics = new AnalyticsLogs(config, logContainers, all, clock);
            started.push(analytics);
            shutdown.addTask(CoordinatedShutdown.PhaseServiceStop(), "analytics-logs", () -> done(analytics.stop()));
            RouteTable routes = new RouteTable();
            new StatusRoutes(view, informants, fabric).addTo(routes);
            new EventRoutes(events).addTo(routes);
            new DiagnosisRoutes(informants).addTo(routes);
            new NodeRoutes(new NodeRetirements(view, stores, settings.moved())).addTo(routes);
            new DrainRoutes(fabric, () -> StatusRoutes.nodesOf(view)).addTo(routes);
            new DeploymentRoutes(fabric, gateway::urls).addTo(routes);
            new UpdateRoutes(fabric, packages, gateway::urls).addTo(routes);
            new PackageRoutes(packages, fabric.updates()).addTo(routes);
            new JobRoutes(fabric.jobs()).addTo(routes);
            new GatewayRoutes(gateway).addTo(routes);
            new EntityRoutes(entities.operations()).addTo(routes);
            new QueueRoutes(new AccountQueues(services.queues(), home), all).addTo(routes);
            new AccountRoutes(all, new AccountBlobSettings(services.blobs(), all, level)).addTo(routes);
            new LinkRoutes(all, clock).addTo(routes);
            new PartitionRoutes(new CloudPartitions(services, stores.rowStore(), all, stores.leaderBoard(), clock),
                    new StoredChunks(chunks.upkeep())).addTo(routes);
            KnownOwners owners = new KnownOwners(all::keys, fabric::deployment);
            new QuotaRoutes(quotas, owners).addTo(routes);
            new BillingRoutes(billing, owners).addTo(routes);
            new BudgetRoutes(billing, owners).addTo(routes);
            TransferRoutes transfers = new TransferRoutes(backups.server());
            transfers.addTo(routes);
            FrontEnds frontEnds = FrontEnds.start(web, withUploadsIn(packages.scratch()), settings, clock, services, all, routes,
                    monitoring.endpoint(), monitoring.storageRequests(), usage.quotaGate(), usage.storageRequests(), analytics);
            shutdown.addTask(CoordinatedShutdown.PhaseServiceUnbind(), "front-ends",
                    () -> done(frontEnds.stop().whenComplete((closed, failure) -> transfers.close())));
            new ReadyNotice(system, card()).whenServing(view);
        } else {
            new ReadyNotice(system, card()).whenMember();
        }
        storeNode.ifPresent(replicas -> shutdown.addTask(
                CoordinatedShutdown.PhaseBeforeClusterShutdown(), "hand-over-leadership", () -> done(replicas.prepareLeave())));
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "store", () -> {
            chunks.close();
            stores.close();
            return done(CompletableFuture.completedFuture(null));
        });
        enter(system, storeNode);
        LOG.info("node {} has started; it joins by way of {}", directory.id(), joining.seeds());
        return node;
    }

    private void record(ActorSystem<NodeGuardian.Spawn<?>> system, EventRecorder recorder) {
        spawn(system, recorder.memberListener(), "departures", DispatcherSelector.defaultDispatcher());
        started.push(recorder);
        recorder.start();
    }

    private Monitoring startMonitoring(ActorSystem<?> system, Web web) {
        Monitoring monitoring = new Monitoring(config, settings.cloudName(), facts.node(), clock);
        started.push(monitoring);
        monitoring.watchCluster(system, warnings);
        OptionalInt adminPort = settings.isEdge() ? OptionalInt.of(settings.ports().admin()) : OptionalInt.empty();
        await(monitoring.listen(web.vertx(), settings.bindHost(), adminPort, settings.ports().cluster()),
                SPAWN_TIMEOUT.toMillis(), "the metrics at lazuli.ports.metrics");
        return monitoring;
    }

    private Informants startInformant(
            ActorSystem<NodeGuardian.Spawn<?>> system, ActorRef<Roster.Command> roster, Monitoring monitoring) {
        String node = facts.node().value();
        NodeReport report = new NodeReport(
                config, directory.root(), surroundings.clock(), new PeerPorts(system, roster, this::others), monitoring::scrape,
                monitoring::load);
        return new Informants(
                system, node, spawn(system, Informant.create(node, report), "informant", DispatcherSelector.defaultDispatcher()));
    }

    /** The system's directory for temporary files may be in memory, and keeps what a crash leaves there. */
    private Config withUploadsIn(Path scratch) {
        String key = "lazuli.admin.upload-directory";
        return config.getString(key).isEmpty() ? config.withValue(key, ConfigValueFactory.fromAnyRef(scratch.toString())) : config;
    }

    private NodeUsage startUsage(ActorSystem<?> system, Stores stores, Optional<StoreNode> storeNode) {
        NodeUsage usage = new NodeUsage(
                stores.rowStore(), stores.leaderBoard(), facts.node(), settings.isEdge(), leadsStore(storeNode), clock);
        started.push(usage);
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceStop(), "usage", () -> done(usage.stop()));
        return usage;
    }

    private void followMembership(ActorSystem<NodeGuardian.Spawn<?>> system, Stores stores, Optional<StoreNode> storeNode) {
        ActorRef<Downing.Command> downing = spawn(
                system, Downing.create(stores.leaderBoard(), leadsStore(storeNode), settings.stableAfterMillis(), Clock.system()), "downing",
                DispatcherSelector.defaultDispatcher());
        spawn(system, OtherClusters.create(stores.leaderBoard(), leadsStore(storeNode), addresses(system, others())), OtherClusters.NAME,
                DispatcherSelector.defaultDispatcher());
        raftHost.ifPresent(raft -> raft.onEnded(peer -> downing.tell(Downing.raftPortClosed(peer.address()))));
    }

    /** That this node knows now. */
    private Set<HostPort> others() {
        Set<HostPort> others = new TreeSet<>(directory.members());
        others.addAll(joining.seeds());
        others.remove(settings.clusterAddress());
        return others;
    }

    /** Last, because a member is asked at once for what its parts know, and the others wait for its answer. */
    private void enter(ActorSystem<NodeGuardian.Spawn<?>> system, Optional<StoreNode> storeNode) {
        boolean lowest = directory.members().stream().min(Comparator.naturalOrder()).filter(settings.clusterAddress()::equals).isPresent();
        spawn(system, Entering.create(
                addresses(system, joining.seeds()), leadsStore(storeNode), () -> storeNode.filter(node -> node.hasLeader(0)).isPresent(),
                joining.forms(), lowest, Clock.system()), "entering",
                DispatcherSelector.defaultDispatcher());
    }

    private static List<Address> addresses(ActorSystem<?> system, Collection<HostPort> nodes) {
        return nodes.stream().map(node -> new Address("pekko", system.name(), node.host(), node.port())).toList();
    }

    private static BooleanSupplier leadsStore(Optional<StoreNode> storeNode) {
        return () -> storeNode.filter(node -> node.leads(0)).isPresent();
    }

    /** On the terminal, in the log and in the status, until the others have taken this node in. */
    private void sayThatItWaits(ActorSystem<?> system, String text) {
        System.err.println("lazuli node: " + text);
        warnings.raise(NO_DATA, text);
        org.apache.pekko.cluster.Cluster.get(system).registerOnMemberUp(() -> warnings.clear(NO_DATA));
    }

    /** A node with data that may not form the cluster by itself waits as long as it finds nobody; its operator has to know. */
    private void warnIfAlone(ActorSystem<?> system) {
        if (joining.seeds().contains(settings.clusterAddress())) {
            return;
        }
        String others = String.join(", ", joining.seeds().stream().map(HostPort::toString).toList());
        Cancellable warning = system.scheduler().scheduleOnce(
                ALONE_AFTER,
                () -> {
                    if (storeWait().isEmpty()) {
                        warnings.raise(ALONE, directory.id().value() + " finds no cloud to join at " + others
                                + "; start those nodes, or restart this one with --form if they cannot be started");
                    }
                },
                system.executionContext());
        org.apache.pekko.cluster.Cluster.get(system).registerOnMemberUp(() -> {
            warning.cancel();
            warnings.clear(ALONE);
        });
    }

    private StoreNode openReplicas() {
        try {
            RaftSettings raftSettings =
                    RaftSettings.of(config, settings.cloudName(), settings.host(), settings.bindHost(), settings.ports().raft());
            StoreSettings storeSettings = StoreSettings.of(config);
            StoreRoom room = StoreRoom.of(directory.store(), storeSettings);
            Starts starts = new StoreDirectory(directory.store()).countStart(room, level, others().isEmpty());
            RaftHost raft = RaftHost.start(raftSettings, room::hasRoomFor, starts);
            started.push(raft);
            raft.routeBy(surroundings.routes());
            raftHost = Optional.of(raft);
            StoreNode replicas = StoreNode.start(
                    storeSettings, directory.id(), settings.voterName().name(), directory.store(), joining.founds(), raft::open,
                    room, others().isEmpty());
            DiskWarnings.follow(room, directory.id().value(), warnings);
            DiskWarnings.follow(replicas.diskHealth(), directory.id().value(), warnings);
            DiskWarnings.follow(replicas.setAside(), directory.id().value(), warnings);
            DamageWarnings.follow(replicas.damage(), directory.id().value(), directory.root(), warnings);
            started.push(replicas);
            voters = Optional.of(new VoterWatch(settings.voterName(), settings.moved(), directory, replicas, raft, starts));
            raft.onOutdated(() -> setAside(replicas, starts));
            return replicas;
        } catch (DamagedFileException e) {
            throw new NodeStartException(DamageWarnings.refusal(e, directory.root()));
        } catch (IOException e) {
            throw new NodeStartException("cannot open the store in " + directory.store() + " on port " + settings.ports().raft()
                    + ": " + e.getMessage());
        }
    }

    /** If that fails, the next peer that is asked says again that it has to be done. */
    private static void setAside(StoreNode replicas, Starts starts) {
        try {
            replicas.setAside(starts);
        } catch (IOException e) {
            LOG.warn("an older copy of the store could not be taken out of use; trying again", e);
        }
    }

    private ChunkNode openChunks(ChunkSettings chunkSettings) {
        try {
            ChunkNode chunks = ChunkNode.start(
                    chunkSettings, settings.cloudName(), level, directory.id(), settings.bindHost(), settings.ports().chunk(),
                    DiskChunks.open(directory.chunks(), chunkSettings.local(), clock, warnings), clock);
            started.push(chunks);
            return chunks;
        } catch (IOException e) {
            throw new NodeStartException("cannot open the chunks in " + directory.chunks() + " on port " + settings.ports().chunk()
                    + ": " + e.getMessage());
        }
    }

    private ActorSystem<NodeGuardian.Spawn<?>> createSystem() {
        try {
            int nodes = Math.max(settings.expectedNodes(), 1 + others().size());
            return ActorSystem.create(
                    NodeGuardian.create(), "lazuli-" + settings.cloudName(), ActorSystemSetup.create(
                            BootstrapSetup.create(ClusterConfig.of(settings, facts, nodes, config)), FormatLevels.setup(level)));
        } catch (RuntimeException e) {
            if (NodeStartException.rootOf(e) instanceof java.net.BindException bind) {
                throw new NodeStartException("cannot bind the cluster address " + settings.clusterAddress() + ": " + bind.getMessage());
            }
            throw e;
        }
    }

    private Behavior<NodeAgentProtocol.Command> agent(
            PackageSource packages, NodeServices services, RunListener runs, FabricService fabric) {
        RoleNetwork network = new RoleNetwork(settings.host(), settings.bindHost(), URI.create("http://" + settings.roleGatewayEndpoint()));
        return NodeAgent.create(
                HostSettings.of(config), facts.node(), facts.faultDomain(), directory.root(), packages, storageAccess(), network, services,
                runs, diskOfRoles(fabric));
    }

    /** The reserve is the store's, also on a node that has no replicas. */
    private DiskNeeds diskOfRoles(FabricService fabric) {
        try {
            long reserveBytes = StoreRoom.of(directory.host(), StoreSettings.of(config)).reserveBytes();
            return new DiskNeeds(DataDisk.of(directory.host()), reserveBytes, warnings, fabric::noteFilledDisk);
        } catch (IOException e) {
            throw new NodeStartException("cannot use " + directory.host() + ": " + e.getMessage());
        }
    }

    private StorageAccess storageAccess() {
        ConfiguredAccounts.Credential home = accounts.home();
        List<ConnectionString> connections = settings.roleQueueEndpoints().stream()
                .map(endpoint -> ConnectionString.ofQueue(home.account(), home.key(), endpoint.host(), endpoint.port()))
                .toList();
        ConnectionString first = connections.getFirst();
        ConnectionString tables = settings.roleTableEndpoint().map(endpoint -> first.withTables(endpoint.host(), endpoint.port())).orElse(first);
        String text = settings.roleBlobEndpoint().map(endpoint -> tables.withBlobs(endpoint.host(), endpoint.port())).orElse(tables).text();
        return new StorageAccess(
                text, connections.stream().map(connection -> connection.queueEndpoint().orElseThrow()).toList(),
                home.account(), home.key());
    }

    private Roster.NodeCard card() {
        Map<String, String> endpoints = new TreeMap<>();
        endpoints.put("cluster", settings.clusterAddress().toString());
        facts.raftAddress().ifPresent(address -> endpoints.put("raft", settings.voterName().address()));
        facts.chunkAddress().ifPresent(address -> endpoints.put("chunk", address));
        if (settings.isEdge()) {
            endpoints.put("blob", "http://" + new HostPort(settings.host(), settings.ports().blob()));
            endpoints.put("queue", "http://" + new HostPort(settings.host(), settings.ports().queue()));
            endpoints.put("table", "http://" + new HostPort(settings.host(), settings.ports().table()));
            endpoints.put("admin", "http://" + new HostPort(settings.host(), settings.ports().admin()));
            if (settings.ports().console() != 0) {
                endpoints.put("console", "http://" + new HostPort(settings.host(), settings.ports().console()));
            }
            endpoints.put("gateway", "http://" + new HostPort(settings.host(), settings.ports().gateway()));
        }
        return new Roster.NodeCard(
                facts.node(), ProcessHandle.current().pid(), surroundings.clock().epochMillis(), settings.clusterAddress().toString(),
                Set.copyOf(settings.roles()), facts.faultDomain(), endpoints, List.of());
    }

    private Optional<String> storeWait() {
        return voters.flatMap(VoterWatch::warning);
    }

    private static <T> ActorRef<T> spawn(
            ActorSystem<NodeGuardian.Spawn<?>> system, Behavior<T> behavior, String name, DispatcherSelector dispatcher) {
        CompletionStage<ActorRef<T>> spawned = Asking.<NodeGuardian.Spawn<?>, ActorRef<T>>ask(
                system, replyTo -> new NodeGuardian.Spawn<>(behavior, name, dispatcher, replyTo), SPAWN_TIMEOUT, system);
        return await(spawned, SPAWN_TIMEOUT.toMillis(), "the actor " + name);
    }

    public static <T> T await(CompletionStage<T> stage, long timeoutMillis, String what) {
        try {
            return stage.toCompletableFuture().get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeStartException("interrupted while starting " + what);
        } catch (ExecutionException e) {
            throw new NodeStartException("cannot start " + what + ": " + NodeStartException.rootOf(e).getMessage());
        } catch (TimeoutException e) {
            throw new NodeStartException(what + " did not start within " + timeoutMillis + " ms");
        }
    }

    public static CompletionStage<Done> done(CompletionStage<?> stage) {
        return stage.handle((value, failure) -> {
            if (failure != null) {
                LOG.warn("a part of the node did not end in order", failure);
            }
            return Done.getInstance();
        });
    }

    private void closeStarted() {
        while (!started.isEmpty()) {
            try {
                started.pop().close();
            } catch (Exception e) {
                LOG.warn("a part of the node did not close", e);
            }
        }
    }
}
