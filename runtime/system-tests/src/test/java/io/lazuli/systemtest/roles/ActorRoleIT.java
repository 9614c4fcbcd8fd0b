package io.lazuli.systemtest.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.role.RoleQueue;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Actor roles with queues on three processes. The shop in {@code resources/actors} is written as Pekko's manual teaches. */
@Tag(Area.ACTORS)
@Isolated("Its constant load and its many role hosts would make the requests of another class time out.")
class ActorRoleIT {

    private static final int NODES = 3;
    private static final int CUSTOMERS = 10;
    private static final int ORDERS_PER_SECOND = LongForm.choose(5, 20);
    private static final int ORDERS_PER_PHASE = LongForm.choose(50, 1_000);
    private static final int RESTARTS = 20;
    /** Pools of the JDK and the role host come and go. A run's system has about 20 threads. */
    private static final int SPARE_THREADS = 10;
    private static final Path SOURCES = Path.of("src/test/resources/actors");
    private static final Path LIBRARIES = Path.of("target/war-libraries");
    private static final String SHOP = """
            name = shop
            databases = [shop]
            roles.orders {
              kind = actor, class = shop.Orders, queue = orders, actor-system = own, instances = 3
              visibility-timeout = 10 s, max-attempts = 20, settings { prices = "%s/price/", version = %d }
            }
            roles.ledger { kind = entity, class = shop.Ledger, actor-system = own, changed-values = reject, instances = 2 }
            """;

    private static final Set<String> AGENTS = ConcurrentHashMap.newKeySet();
    private static final Queue<String> PASSED = new ConcurrentLinkedQueue<>();
    private static final Map<String, CompletableFuture<String>> CLOSED_GATES = new ConcurrentHashMap<>();

    @TempDir
    private static Path files;
    private static HttpServer service;
    private static LazuliCloud cloud;

    @BeforeAll
    static void start() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        service.createContext("/", ActorRoleIT::serve);
        service.start();
        cloud = LazuliCloud.start(NODES, "-Dlazuli.fabric.rebalance.automatic=off"
                + " -Dlazuli.host.restart.min-backoff=250ms -Dlazuli.host.restart.max-backoff=1h");
    }

    @AfterAll
    static void stop() {
        cloud.close();
        service.stop(0);
    }

    /** An order costs as many cents as its number says. A gate answers at once, unless the test has closed it. */
    private static void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String[] path = exchange.getRequestURI().getPath().split("/");
            String answer = path[2];
            if (path[1].equals("price")) {
                AGENTS.add(exchange.getRequestHeaders().getFirst("User-Agent"));
            } else {
                PASSED.add(path[2]);
                answer = CLOSED_GATES.getOrDefault(path[2], CompletableFuture.completedFuture("open")).join();
            }
            exchange.sendResponseHeaders(200, answer.length());
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String serviceUrl() {
        return "http://127.0.0.1:" + service.getAddress().getPort();
    }

    @Test
    @Needs(Prerequisite.POSTGRESQL)
    void eachOrderCountsOnceThroughAKillAndAnUpdateAndRestartsLeakNothing() throws IOException {
        cloud.command("database", "create", "shop");
        query("create table orders (id int primary key, cents bigint, thread text)");
        cloud.command("deploy", shop(1));
        RoleQueue queue = QueueRoleTrial.queueOf(cloud, "orders");

        AtomicInteger sent = new AtomicInteger();
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor();
                ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor()) {
            pace.scheduleAtFixedRate(() -> senders.execute(() -> place(queue, sent.incrementAndGet())),
                    0, 1_000 / ORDERS_PER_SECOND, TimeUnit.MILLISECONDS);
            awaitMore(sent);
            cloud.kill(instances("shop", "orders").getFirst().path("node").asText());
            awaitMore(sent);
            cloud.awaitWhole();
            cloud.command("deploy", shop(2));
            awaitMore(sent);
        }
        Await.until("all orders are answered", () -> queue.approximateMessageCount() == 0);

        int orders = sent.get();
        System.out.println(orders + " orders");
        for (int customer = 0; customer < CUSTOMERS; customer++) {
            int own = customer;
            assertEquals(IntStream.rangeClosed(1, orders).filter(order -> order % CUSTOMERS == own).asLongStream().sum(),
                    cloud.command("ask", "shop/ledger/c" + customer, "{\"type\": \"Total\"}").json().asLong());
        }
        assertEquals(orders + ",0", query("select count(*), count(*) filter (where thread !~ 'jdbc-dispatcher') from orders"));
        assertEquals(Set.of("shop"), AGENTS);
        assertTrue(cloud.command("logs", "shop/orders", "-n", "1000").text().contains("pekko.actor.provider"));

        checkRestartsLeakNothing();
        cloud.command("rm", "shop");
    }

    /** Every tenth order comes twice, as from a sender that has repeated its put. */
    private static void place(RoleQueue queue, int order) {
        for (int copies = order % 10 == 0 ? 2 : 1; copies > 0; copies--) {
            queue.put("{\"type\": \"Place\", \"order\": %d, \"customer\": \"c%d\"}".formatted(order, order % CUSTOMERS));
        }
    }

    private static void awaitMore(AtomicInteger sent) {
        int wanted = sent.get() + ORDERS_PER_PHASE;
        Await.until("more orders are sent", () -> sent.get() >= wanted);
    }

    /** A second instance keeps the role host alive. */
    private static void checkRestartsLeakNothing() {
        cloud.command("scale", "shop", "orders=" + (NODES + 1));
        JsonNode chosen = instances("shop", "orders").stream().collect(Collectors.groupingBy(one -> one.path("pid").asLong()))
                .values().stream().filter(together -> together.size() > 1).findFirst().orElseThrow().getFirst();
        int index = chosen.path("index").asInt();
        String name = "shop/orders/" + index;
        JsonNode before = inspect(name);
        for (int restart = 0; restart < RESTARTS; restart++) {
            cloud.command("restart", name);
            inspect(name);
        }
        assertEquals(chosen.path("pid"), instances("shop", "orders").get(index).path("pid"));
        Await.until(() -> "only what was there before, " + before + ", is left: " + inspect(name), Await.PATIENCE, () -> {
            JsonNode after = inspect(name);
            return after.path("loaders").asInt() <= before.path("loaders").asInt()
                    && after.path("threads").asInt() <= before.path("threads").asInt() + SPARE_THREADS;
        });
        System.out.println("before " + RESTARTS + " restarts " + before + ", after them " + inspect(name));
    }

    private static JsonNode inspect(String instance) {
        return cloud.command("ask", instance, "{\"type\": \"Inspect\"}", "--timeout", "25").json();
    }

    @Test
    void onlyTheMessageThatEndsTheActorUsesAnAttempt() throws IOException {
        RoleQueue queue = deployGated("crash", "max-attempts = 1");
        CLOSED_GATES.put("crash", new CompletableFuture<>());
        queue.put(pass("crash"));
        Await.until("the actor blocks", () -> PASSED.contains("crash"));
        List<String> others = IntStream.range(0, 8).mapToObj(number -> "behind" + number).toList();
        others.forEach(gate -> queue.put(pass(gate)));
        CLOSED_GATES.get("crash").complete("throw");

        Await.until("the queue is empty", () -> queue.approximateMessageCount() == 0);
        JsonNode poison = cloud.command("queue", "poison", "crash", "--json").json();
        assertEquals(List.of(pass("crash")), poison.findValuesAsText("text"));
        assertTrue(poison.findValuesAsText("error").getFirst().contains("the gate has said so"), poison.toString());
        assertEquals(others, PASSED.stream().filter(others::contains).sorted().toList());
        cloud.command("rm", "crash");
    }

    @Test
    void aMessageThatEndsTheActorInEachAttemptDoesNotCauseTheLongestBackoff() throws IOException {
        RoleQueue queue = deployGated("again", "max-attempts = 6, retry-delay = 0 s");
        CLOSED_GATES.put("again", CompletableFuture.completedFuture("throw"));
        queue.put(pass("again"));
        Await.until("the message is poison", () -> queue.approximateMessageCount() == 0);
        assertEquals(6, PASSED.stream().filter("again"::equals).count());
        cloud.command("rm", "again");
    }

    @Test
    void aBlockedActorGivesBackWhatItHasNotBegunAndFinishesItsMessageBeforeItStops() throws IOException {
        RoleQueue queue = deployGated("slow", "concurrency = 2, stop-timeout = 5 min");
        CLOSED_GATES.put("slow", new CompletableFuture<>());
        queue.put(pass("slow"));
        Await.until("the actor blocks", () -> PASSED.contains("slow"));
        queue.put(pass("waiting"));
        Await.until("it is given back", () -> cloud.command("logs", "slow").text().contains("has not begun it"));

        RoleQueue.Message back = queue.receive(1, Duration.ofMinutes(5), Await.PATIENCE).getFirst();
        assertEquals(pass("waiting") + 1, back.text() + back.dequeueCount());
        queue.delete(back);

        cloud.command("scale", "slow", "slow=0", "--no-wait");
        Await.until("it is asked to stop", () -> cloud.command("ps", "slow").text().contains("Stopping"));
        CLOSED_GATES.get("slow").complete("open");
        Await.until("the queue is empty", () -> queue.approximateMessageCount() == 0);
        assertEquals(List.of("slow"), PASSED.stream().filter(Set.of("slow", "waiting")::contains).toList());
        cloud.command("rm", "slow");
    }

    @Test
    void aMessageWakesAnActorRoleFromZeroAndACallDoesNot() throws IOException {
        RoleQueue queue = deployGated("sleepy", "scale { min = 0, max = 1, shrink-after = 1 s }");
        Await.until("no instance is left", () -> instances("sleepy", "sleepy").isEmpty());
        assertTrue(cloud.run("ask", "sleepy/sleepy/0", pass("called")).error().contains("scaled to 0"));
        queue.put(pass("woken"));
        Await.until("the message is handled", () -> PASSED.contains("woken"));
        cloud.command("rm", "sleepy");
    }

    private static String pass(String gate) {
        return "{\"type\": \"Pass\", \"gate\": \"" + gate + "\"}";
    }

    /** The deployment, its role and its queue have this name. */
    private static RoleQueue deployGated(String name, String keys) throws IOException {
        String conf = "roles.%1$s { kind = actor, class = %2$s, queue = %1$s, settings.gates = \"%3$s/gate/\", %4$s }"
                .formatted(name, GatedActor.class.getName(), serviceUrl(), keys);
        cloud.command("deploy", TestPackage.of(conf, GatedActor.class).write(files.resolve(name + ".jar")));
        return QueueRoleTrial.queueOf(cloud, name);
    }

    private static List<JsonNode> instances(String deployment, String role) {
        return cloud.command("ps", deployment, "--json").json().findParents("index").stream()
                .filter(instance -> instance.path("role").asText().equals(role)).toList();
    }

    private static String query(String sql) {
        return cloud.command("database", "query", "shop", sql, "--csv").text().lines().reduce("", (before, last) -> last);
    }

    /** Compiles the shop, and packs it with Pekko HTTP and the JDBC driver. */
    private static String shop(int version) throws IOException {
        List<Path> libraries = libraries();
        Path classes = Files.createDirectories(files.resolve("classes"));
        String classPath = libraries.stream().map(Path::toString)
                .collect(Collectors.joining(":", System.getProperty("java.class.path") + ":", ""));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "25", "-nowarn", "-proc:none",
                "-d", classes.toString(), "-cp", classPath, SOURCES + "/Orders.java", SOURCES + "/Ledger.java"));
        String file = TestPackage.of(SHOP.formatted(serviceUrl(), version)).write(files.resolve("shop-" + version + ".jar"));
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(file));
                Stream<Path> compiled = Files.list(classes.resolve("shop"))) {
            Files.copy(SOURCES.resolve("application.conf"), jar.getPath("application.conf"));
            copy(compiled.toList(), jar.getPath("shop"));
            copy(libraries, jar.getPath("lib"));
        }
        return file;
    }

    private static void copy(List<Path> sources, Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Path source : sources) {
            Files.copy(source, folder.resolve(source.getFileName().toString()));
        }
    }

    private static List<Path> libraries() throws IOException {
        try (Stream<Path> all = Files.walk(LIBRARIES)) {
            return all.filter(file -> LIBRARIES.relativize(file).toString().matches("pekko/.+|boot/postgresql.+")).toList();
        }
    }
}
