package io.lazuli.testing;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.client.Trust;
import io.lazuli.node.Services;
import io.lazuli.service.Service;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.StoreStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * A cloud of real nodes in the test's own JVM. They have the wiring of {@code lazuli node}, loopback ports, directories and
 * clocks of their own, and the settings of {@code test-node.conf}. Roles with {@code isolation = node} run in this JVM too;
 * others get role hosts as always. Several clouds may run side by side.
 *
 * <pre>
 * try (TestCloud cloud = TestCloud.start(3)) {
 *     cloud.command("queue", "create", "orders");
 *     cloud.cutOff(cloud.leaderOf(0));
 * }
 * </pre>
 *
 * <p>The commands {@code up} and {@code down} are about processes and must not be used here.
 */
public final class TestCloud implements Cloud {

    private final Path data;
    private final String settings;
    private final Supplier<List<Service>> services;
    private final TestNetwork network = new TestNetwork();
    private final List<TestNode> nodes = new CopyOnWriteArrayList<>();
    private final Set<String> cutOff = ConcurrentHashMap.newKeySet();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private volatile boolean keepLogs;

    private TestCloud(String settings, Supplier<List<Service>> services) {
        this.services = services;
        this.settings = settings;
        try {
            this.data = Files.createTempDirectory("lazuli-test-cloud");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts a new cloud. Returns when every node is ready and knows the newest format level, and the store has all its copies.
     *
     * @param settings lines of HOCON for every node, such as {@code lazuli.admin.token = secret}
     */
    public static TestCloud start(int nodes, String... settings) {
        return startWith(List::of, nodes, settings);
    }

    /** The same with more services than a node has. {@code more} makes new ones for each life of each node. */
    public static TestCloud startWith(Supplier<List<Service>> more, int nodes, String... settings) {
        TestCloud cloud = new TestCloud(
                String.join("\n", settings), () -> Stream.concat(Services.all().stream(), more.get().stream()).toList());
        try {
            cloud.add(nodes, "");
            cloud.awaitWhole();
            if (!cloud.nodeIds().stream().allMatch(id -> cloud.formatLevel(id).hasReached(FormatLevel.UNDERSTOOD.highest()))) {
                throw new AssertionError("a new cloud is ready before it has the newest format level");
            }
            return cloud;
        } catch (RuntimeException | AssertionError e) {
            cloud.close();
            throw e;
        }
    }

    @Override
    public Path data() {
        return data;
    }

    @Override
    public List<String> nodeIds() {
        return nodes.stream().map(node -> node.id).toList();
    }

    @Override
    public void growTo(int count) {
        add(count, "");
        up();
    }

    /** Adds a node that has further settings, such as other node roles, and returns when it is ready. */
    public void addNode(String ownSettings) {
        add(nodes.size() + 1, ownSettings);
        up();
    }

    private void add(int count, String ownSettings) {
        try {
            while (nodes.size() < count) {
                Path directory = data.resolve("node-" + (nodes.size() + 1));
                nodes.add(new TestNode(directory, nodes.stream().findFirst(), network, settings + "\n" + ownSettings, services));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void up() {
        nodes.forEach(TestNode::start);
        nodes.forEach(this::awaitReady);
    }

    /** Starts a node that was stopped or killed, and returns at once. */
    public void launch(String nodeId) {
        node(nodeId).start();
    }

    /** Starts a node that was stopped or killed, and returns when it is ready. That needs a majority of the nodes. */
    public void start(String nodeId) {
        node(nodeId).start();
        awaitReady(node(nodeId));
    }

    /**
     * Also waits until all nodes agree who the members are, because one that was given up may not know it yet, and until the
     * store has opened all its groups.
     */
    @Override
    public void awaitWhole() {
        nodes.forEach(TestNode::start);
        Await.until("all nodes know each other as members", () -> nodes.stream().allMatch(TestNode::runs) && areAllMembers());
        up();
        int maxGroups = StoreSettings.of(system(nodeIds().getFirst()).settings().config()).maxGroups()
                .orElse(StoreSettings.MAX_GROUPS);
        awaitStatus("the cloud is whole", status -> Cloud.isWhole(status, nodes.size(), nodes.size())
                && status.path("groups").size() >= StoreStatus.wantedGroups(maxGroups, nodes.size()));
    }

    private boolean areAllMembers() {
        List<Cluster> clusters = nodes.stream().flatMap(node -> node.system().stream()).map(Cluster::get).toList();
        Set<UniqueAddress> all = clusters.stream().map(one -> one.selfMember().uniqueAddress()).collect(Collectors.toSet());
        return clusters.size() == nodes.size() && clusters.stream().map(Cluster::state).allMatch(state ->
                state.getUnreachable().isEmpty() && all.equals(StreamSupport.stream(state.getMembers().spliterator(), false)
                        .filter(member -> member.status() == MemberStatus.up()).map(Member::uniqueAddress)
                        .collect(Collectors.toSet())));
    }

    private void awaitReady(TestNode node) {
        AdminClient admin = admin(node.id).impatient(STATUS_TIMEOUT);
        AtomicReference<String> reasons = new AtomicReference<>();
        Await.until(() -> node.id + " is ready: " + reasons.get(), Await.PATIENCE, () -> {
            // Tells at once why any node has failed, since this one may be waiting for it.
            nodes.forEach(TestNode::runs);
            try {
                AdminClient.Readiness readiness = admin.readiness();
                reasons.set(readiness.reasons());
                return readiness.ready() || readiness.serves() && !reachable().containsAll(nodeIds());
            } catch (AdminException | CliException e) {
                reasons.set(e.getMessage());
                return false;
            }
        });
    }

    @Override
    public void stop(String nodeId) {
        node(nodeId).stop();
    }

    /**
     * The node falls silent at once and its ports close, without an orderly leave. Its files are closed in order, so this is no
     * test of what a crash leaves on a disk.
     */
    @Override
    public void kill(String nodeId) {
        node(nodeId).kill();
    }

    /**
     * No cluster, Raft or chunk traffic passes between this node and the others, until {@link #heal}. The test still reaches
     * the node, and gateways still reach its web instances.
     */
    public void cutOff(String nodeId) {
        cutOff.add(nodeId);
        network.setCutOff(node(nodeId).ports, true);
    }

    /** Ends {@link #cutOff}. A node that was given up meanwhile joins again by itself; {@link #awaitWhole} waits for that. */
    public void heal(String nodeId) {
        network.setCutOff(node(nodeId).ports, false);
        cutOff.remove(nodeId);
    }

    /** As {@link #cutOff} and {@link #heal}, but only between these two nodes. */
    public void setLinkBroken(String one, String other, boolean broken) {
        network.setLinkBroken(node(one).ports, node(other).ports, broken);
    }

    /** The clock of one node's machine. */
    public TestClock clock(String nodeId) {
        return node(nodeId).clock;
    }

    /**
     * So much time passes at once on every node; see {@link TestClock#advance}. That can end the nodes' leases, so it returns
     * when those that have served before serve again.
     */
    public void advance(Duration time) {
        List<AdminClient> serving = reachable().stream().map(node -> admin(node).impatient(STATUS_TIMEOUT))
                .filter(TestCloud::serves).toList();
        nodes.forEach(node -> node.clock.advance(time));
        Await.until("the nodes have renewed their leases", () -> serving.stream().allMatch(TestCloud::serves));
    }

    private static boolean serves(AdminClient node) {
        try {
            return node.readiness().serves();
        } catch (AdminException | CliException silent) {
            return false;
        }
    }

    /** The cloud's format level as this node knows it. */
    public FormatLevel formatLevel(String nodeId) {
        return FormatLevels.of(system(nodeId));
    }

    /** The actor system of the node's newest life. */
    public ActorSystem<?> system(String nodeId) {
        return node(nodeId).system().orElseThrow(() -> new AssertionError(nodeId + " has not started"));
    }

    /** Waits until a group of the store has a leader that runs and is not cut off, and returns it. */
    public String leaderOf(int group) {
        Function<JsonNode, String> leader = status -> status.path("groups").path(group).path("leader").asText();
        return leader.apply(
                awaitStatus("group " + group + " has a leader", status -> reachable().contains(leader.apply(status))));
    }

    /** Asks only nodes that run and are not cut off. */
    @Override
    public AdminClient admin() {
        return new AdminClient(reachable().stream().map(this::adminEndpoint).toList(), token(),
                Trust.PUBLIC_ROOTS.and(ca()), "the test's cloud");
    }

    /** The command asks only nodes that run and are not cut off. It sees no variables but these, and no contexts of the user. */
    @Override
    public Output run(Map<String, String> environment, String... arguments) {
        List<String> line = new ArrayList<>(List.of("--data=" + data));
        reachable().forEach(node -> line.add("--endpoint=" + adminEndpoint(node)));
        line.addAll(List.of(arguments));
        Map<String, String> variables = new HashMap<>(Map.of("HOME", data.toString()));
        token().ifPresent(token -> variables.put("LAZULI_ADMIN_TOKEN", token));
        ca().filter(Files::exists).ifPresent(file -> variables.put("LAZULI_CA", file.toString()));
        variables.putAll(environment);
        return CommandLine.run(variables, line.toArray(String[]::new));
    }

    /**
     * Sends one request to a node's management API, with the cloud's token, and returns the answer whatever its status.
     *
     * @param path such as {@code /api/v1/status}
     * @param json the body; empty for none
     */
    public HttpResponse<String> http(String nodeId, String method, String path, String json) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(adminEndpoint(nodeId) + path)).timeout(Await.PATIENCE)
                .method(method, HttpRequest.BodyPublishers.ofString(json));
        if (!json.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    @Override
    public void keepLogs() {
        keepLogs = true;
    }

    @Override
    public void deleteLogs() {
        keepLogs = false;
    }

    /** Kills all nodes at the same time, which is faster than their orderly leave. */
    @Override
    public void close() {
        http.shutdownNow();
        try (network) {
            nodes.forEach(node -> network.detach(node.ports));
            CompletableFuture.allOf(nodes.stream()
                    .map(node -> CompletableFuture.runAsync(node::kill, work -> Thread.ofPlatform().daemon().start(work)))
                    .toArray(CompletableFuture<?>[]::new))
                    .whenComplete((ended, failure) -> DatabaseProcesses.killAll(data)).join();
            for (TestNode node : nodes) {
                node.ports.close();
            }
            if (keepLogs) {
                System.out.println("the cloud's directory is kept: " + data);
            } else {
                Await.until(data + " is deleted", this::tryToDeleteData);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The thread of a killed program outlives its node for a moment, and deletes its working directory at the same time. */
    private boolean tryToDeleteData() {
        try {
            DurableFiles.deleteTree(data);
            return true;
        } catch (IOException | UncheckedIOException e) {
            System.out.println("the cloud's directory is not deleted yet: " + e);
            return false;
        }
    }

    private List<String> reachable() {
        return nodes.stream().filter(node -> node.runs() && !cutOff.contains(node.id)).map(node -> node.id).toList();
    }

    private Optional<String> token() {
        return new CloudDirectory(data).nodes().getFirst().conf().adminToken();
    }

    private Optional<Path> ca() {
        return new CloudDirectory(data).nodes().getFirst().conf().tls().ca();
    }

    private TestNode node(String nodeId) {
        return nodes.stream().filter(node -> node.id.equals(nodeId)).findAny()
                .orElseThrow(() -> new AssertionError("there is no " + nodeId));
    }
}
