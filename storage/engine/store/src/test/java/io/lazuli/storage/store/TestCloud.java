package io.lazuli.storage.store;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.FormatRange;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.local.StoreDirectory;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftHost;
import io.lazuli.storage.store.raft.RaftPorts;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import io.lazuli.storage.store.raft.transport.Starts;
import io.lazuli.storage.store.wiring.Stores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;

/** A cloud's store in one JVM: real Raft on loopback ports, a Pekko cluster, and a directory for each node. */
public final class TestCloud implements AutoCloseable {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final long POLL_MILLIS = 20;
    private static final int MAX_NODES = 9;
    /** Nothing is given up because the machine is slow. */
    private static final String PATIENT = "lazuli.store.request-timeout = 60 s\n";
    private static final AtomicInteger CLOUDS = new AtomicInteger();

    /** Of its own, because another cloud may get the cluster port of a node that has stopped. */
    private final String name = "test-" + CLOUDS.incrementAndGet();
    private final Path root;
    private StoreSettings settings;
    private final Config raftConfig;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<NodeId, Address> stopped = new HashMap<>();
    private final List<String> history = new ArrayList<>();
    /** One for all nodes, which do not watch the level here. */
    public final FormatLevel level = new FormatLevel();
    private FormatRange announced = FormatLevel.UNDERSTOOD;

    /** One node, alive or stopped. */
    public static final class Node implements AutoCloseable {
        public final NodeId id;
        final Optional<RaftHost> raft;
        public final Optional<StoreNode> storeNode;
        public final ActorSystem<Void> system;
        public final Stores stores;

        private Node(NodeId id, Optional<RaftHost> raft, Optional<StoreNode> storeNode, ActorSystem<Void> system, Stores stores) {
            this.id = id;
            this.raft = raft;
            this.storeNode = storeNode;
            this.system = system;
            this.stores = stores;
        }

        public StoreNode storage() {
            return storeNode.orElseThrow();
        }

        /**
         * In the order of a real node. Actors that outlive the replicas would announce an empty disk, and after some seconds the
         * leaders would remove this node from their voters.
         */
        @Override
        public void close() {
            stores.close();
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
            storeNode.ifPresent(StoreNode::close);
            raft.ifPresent(RaftHost::close);
        }
    }

    public TestCloud(Path root, String overrides) {
        this.root = root;
        this.settings = TestSettings.of(PATIENT + overrides);
        this.raftConfig = ConfigFactory.parseString(overrides).withFallback(ConfigFactory.parseResources("reference.conf")).resolve();
    }

    /** What nodes that start from now on say that they understand. */
    public void announce(FormatRange range) {
        announced = range;
    }

    /** Replaces the settings of the store for nodes that start from now on. */
    public void configure(String overrides) {
        settings = TestSettings.of(PATIENT + overrides);
    }

    public Node startStorage(int number) throws IOException {
        return start(number, RaftPorts.unused(), true);
    }

    /** Returns when all nodes know it: one whose only acquaintance stops before that is told of no leader, because it is no member. */
    public Node startCompute(int number) throws IOException {
        Node node = start(number, 0, false);
        Cluster cluster = Cluster.get(node.system);
        awaitThat("node " + number + " is a member", () -> cluster.selfMember().status().equals(MemberStatus.up()));
        return node;
    }

    /** Starts a node again in its directory and at its Raft port. */
    public Node restart(int number, int raftPort) throws IOException {
        // A real node comes back at its address, which ends its former membership also where that was learnt late.
        Address former = stopped.remove(new NodeId("node-" + number));
        if (former != null) {
            giveUp(former);
        }
        return start(number, raftPort, true);
    }

    public List<Node> nodes() {
        return nodes;
    }

    public Node leaderOf(int group) {
        AtomicReference<Node> leader = new AtomicReference<>();
        awaitThat("group " + group + " has a leader", () -> {
            leader.set(nodes.stream().filter(node -> leads(node, group)).findFirst().orElse(null));
            return leader.get() != null;
        });
        return leader.get();
    }

    /** The others give it up at once, as real nodes do when its ports close. Nobody is given up for being slow. */
    public void stop(Node node) {
        nodes.remove(node);
        stopped.put(node.id, node.system.address());
        note(node.id + " is stopping");
        node.close();
        giveUp(node.system.address());
        note(node.id + " has stopped");
    }

    /** When nodes started and stopped. */
    List<String> history() {
        return history;
    }

    private void note(String event) {
        history.add(LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS) + " " + name + ": " + event);
    }

    private void giveUp(Address member) {
        nodes.forEach(node -> Cluster.get(node.system).manager().tell(new Down(member)));
    }

    public Path directory(int number) {
        return root.resolve("node-" + number);
    }

    public int voters(int group) {
        return leaderOf(group).storage().replica(group).map(replica -> replica.raft().status().peers().size()).orElse(0);
    }

    public static void awaitThat(String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TIMEOUT_NANOS) {
                throw new AssertionError("waited too long until " + what);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError(e);
            }
        }
    }

    @Override
    public void close() {
        List.copyOf(nodes).forEach(this::stop);
    }

    /** There are no blobs in these clouds, so nobody lacks any. */
    private static Map<Integer, Set<NodeId>> allBytes(StoreNode node) {
        Set<NodeId> all = IntStream.rangeClosed(1, MAX_NODES).mapToObj(number -> new NodeId("node-" + number)).collect(Collectors.toSet());
        return node.kept().stream().collect(Collectors.toMap(group -> group, group -> all));
    }

    private static boolean leads(Node node, int group) {
        return node.storeNode.map(storage -> storage.leads(group)).orElse(false);
    }

    private Node start(int number, int raftPort, boolean storage) throws IOException {
        NodeId id = new NodeId("node-" + number);
        Optional<RaftHost> raft = Optional.empty();
        Optional<StoreNode> storeNode = Optional.empty();
        if (storage) {
            DurableFiles.ensureDirectory(directory(number));
            Starts starts = new StoreDirectory(directory(number)).countStart(DiskCapacity.unlimited(), level, false);
            RaftHost host = RaftPorts.start(RaftSettings.of(raftConfig, "test", "127.0.0.1", raftPort), starts);
            raft = Optional.of(host);
            storeNode = Optional.of(StoreNode.start(settings, id, host.self().address(), directory(number), nodes.isEmpty(), host::open));
            StoreNode replicas = storeNode.get();
            host.onOutdated(() -> {
                try {
                    replicas.setAside(starts);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
        MemberFacts facts = new MemberFacts(
                id, Set.of(storage ? MemberFacts.STORAGE : MemberFacts.COMPUTE), raft.map(host -> host.self().address()), Optional.empty(),
                id.value());
        List<String> roles = new ArrayList<>(facts.toClusterRoles());
        roles.add(announced.toClusterRole());
        Config config = ConfigFactory.parseString("""
                pekko {
                  loglevel = WARNING
                  actor.provider = cluster
                  remote.artery {
                    transport = tcp
                    canonical { hostname = "127.0.0.1", port = 0 }
                    large-message-destinations = ["/system/lazuli-store-gate"]
                    advanced { maximum-frame-size = 4 MiB, maximum-large-frame-size = 9 MiB, large-buffer-pool-size = 2 }
                    # Members that have stopped never confirm the flush.
                    advanced.shutdown-flush-timeout = 20 ms
                  }
                  cluster.jmx.enabled = off
                  cluster.gossip-interval = 200 ms
                  cluster.leader-actions-interval = 200 ms
                  # A node that has not joined itself yet ignores those that join it.
                  cluster.retry-unsuccessful-join-after = 1 s
                  coordinated-shutdown.run-by-actor-system-terminate = off
                }""")
                .withValue("pekko.cluster.roles", ConfigValueFactory.fromIterable(roles))
                .withFallback(ConfigFactory.load());
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), name,
                ActorSystemSetup.create(BootstrapSetup.create(config), FormatLevels.setup(level)));
        Optional<StoreNode> replicas = storeNode;
        Stores stores = Stores.start(system, settings, replicas, () -> replicas.map(TestCloud::allBytes).orElse(Map.of()));
        Node node = new Node(id, raft, storeNode, system, stores);
        Cluster cluster = Cluster.get(system);
        cluster.manager().tell(Join.create(nodes.isEmpty()
                ? cluster.selfMember().address()
                : Cluster.get(nodes.getFirst().system).selfMember().address()));
        nodes.add(node);
        note(id + " has started at " + system.address() + raft.map(host -> " and " + host.self()).orElse(""));
        return node;
    }
}
