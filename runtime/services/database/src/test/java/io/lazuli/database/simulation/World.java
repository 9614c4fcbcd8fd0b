package io.lazuli.database.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Event;
import io.lazuli.database.plan.Planner;
import io.lazuli.database.plan.Report;
import io.lazuli.database.plan.StorageNodes;
import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One database with its real planner and reconcilers, between which messages are late, lost or repeated. A seed decides all. */
final class World {

    static final long REBUILD_AFTER_MILLIS = 40_000;

    private static final long TICK_MILLIS = 100;
    private static final long PATIENCE_MILLIS = 300_000;
    private static final int TRACE_LINES = 80;

    private record Message(long dueMillis, long number, Runnable delivery) {}

    final Random random;
    final Map<String, ModelNode> nodes = new TreeMap<>();
    final Set<Integer> timelines = new HashSet<>();
    /** All that clients were promised. */
    final List<ModelServer.Entry> promised = new ArrayList<>();
    DatabaseState state = DatabaseState.UNDEFINED;
    Planner planner = new Planner(REBUILD_AFTER_MILLIS);
    boolean stormy;
    boolean storeServes = true;
    long nowMillis;

    private final long seed;
    private final PriorityQueue<Message> network =
            new PriorityQueue<>(Comparator.comparing(Message::dueMillis).thenComparing(Message::number));
    private final List<String> trace = new ArrayList<>();
    private long numbers;
    private DatabaseOptions options = DatabaseOptions.NONE;

    /** Returns when the database is ready. */
    World(long seed, int nodeCount) {
        this(seed, nodeCount, Set.of());
        awaitReady();
    }

    /** Returns when the database is defined. */
    World(long seed, int nodeCount, Set<String> down) {
        this.seed = seed;
        this.random = new Random(seed);
        IntStream.range(0, nodeCount).forEach(index -> addNode());
        down.forEach(name -> nodes.get(name).up = false);
        define(Definition.Life.LIVE, Definition.NodeOrders.NONE);
    }

    /** The first of a run. {@code -Dlazuli.seed} sets it. */
    static long firstSeed() {
        return TestSeed.get();
    }

    void addNode() {
        String name = String.valueOf((char) ('a' + nodes.size()));
        nodes.put(name, new ModelNode(this, name));
    }

    void define(Definition.Life life, Definition.NodeOrders orders) {
        store(Planner.define(state, new Definition("id", nextNumber(), "shop", "default", 15, life, List.of(), "", orders,
                options)));
    }

    void define(DatabaseOptions next) {
        options = next;
        define(Definition.Life.LIVE, state.definition().nodes());
    }

    void store(List<Event> events) {
        for (Event event : events) {
            state = state.apply(event);
            trace(event.toString());
        }
    }

    DatabaseStatus status() {
        return planner.status(state);
    }

    ModelNode primary() {
        return nodes.get(status().primary());
    }

    void run(long millis) {
        for (long endMillis = nowMillis + millis; nowMillis < endMillis;) {
            tick();
        }
    }

    void await(String what, BooleanSupplier condition) {
        long endMillis = nowMillis + PATIENCE_MILLIS;
        while (!condition.getAsBoolean()) {
            assertTrue(nowMillis < endMillis, () -> describe("it never came to " + what));
            tick();
        }
    }

    /** Each acknowledgement checks all that were made before it. */
    void awaitCommits() {
        int longest = nodes.values().stream().mapToInt(node -> node.server.log.size()).max().orElseThrow();
        await("new commits", () -> promised.size() > longest + 10);
    }

    void awaitReady() {
        awaitCommits();
        await("all copies", () -> status().health() == DatabaseStatus.Health.READY
                && state.voters().size() == state.wantedCopies() && state.places().size() == state.wantedCopies());
    }

    /** Promises form one history. A lost commit and a second writer both break it. */
    void acknowledged(List<ModelServer.Entry> history) {
        int common = Math.min(promised.size(), history.size());
        assertTrue(common == 0 || promised.get(common - 1).equals(history.get(common - 1)),
                () -> describe("an acknowledged commit is lost"));
        promised.addAll(history.subList(common, history.size()));
    }

    void report(ModelNode from, Report report) {
        if (from.side == 0) {
            send(() -> planner.hear(report));
        }
    }

    long nextNumber() {
        return ++numbers;
    }

    void trace(String line) {
        trace.add(nowMillis + " " + line);
    }

    String describe(String problem) {
        return problem + "; -Dlazuli.seed=" + seed + "\n" + state + "\n" + status() + "\n"
                + String.join("\n", trace.subList(Math.max(0, trace.size() - TRACE_LINES), trace.size()));
    }

    private void tick() {
        nowMillis += TICK_MILLIS;
        List<ModelNode> reachable = nodes.values().stream().filter(ModelNode::isReachable).toList();
        planner.advance(nowMillis, new StorageNodes(nodes.keySet(),
                reachable.stream().map(node -> node.name).collect(Collectors.toSet()),
                reachable.stream().map(node -> new StorageNodes.Site(node.host(), node.name, List.of(15), 0, 0,
                        Map.of(15, node.extensions))).toList()));
        while (!network.isEmpty() && network.peek().dueMillis() <= nowMillis) {
            network.remove().delivery().run();
        }
        if (storeServes) {
            store(planner.plan(state));
            planner.orders(state).forEach((name, order) -> send(() -> {
                if (nodes.get(name).isReachable()) {
                    nodes.get(name).receive(order);
                }
            }));
        }
        for (ModelNode node : nodes.values()) {
            node.step();
            if (node.hasClients && node.server.isPrimary()) {
                node.server.commit();
            }
            if (random.nextInt(stormy ? 4 : 1) == 0) {
                node.server.receive();
            }
        }
    }

    /** A very late order is also what a replaced supervisor sends. */
    private void send(Runnable delivery) {
        for (int copies = stormy ? random.nextInt(3) : 1; copies > 0; copies--) {
            long delayMillis = !stormy ? 0 : random.nextInt(random.nextInt(50) == 0 ? 20_000 : 300);
            network.add(new Message(nowMillis + delayMillis, nextNumber(), delivery));
        }
    }
}
