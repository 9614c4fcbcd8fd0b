package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.database.model.Definition;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.MachineCloud;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A database with one table of numbers. It remembers each number whose commit was acknowledged. */
final class TrialDatabase {

    static final String NAME = "numbers";

    private static final int PORT_AFTER_QUEUE = 31;
    private static final int CONNECT_SECONDS = 2;
    private static final int ANSWER_SECONDS = 10;
    private static final String INSERT =
            "insert into numbers values (%d) returning left(pg_walfile_name(pg_current_wal_lsn()), 8)";

    /** Work that needs a connection. */
    interface Sql<T> {
        T run() throws SQLException;
    }

    private final Function<String[], Output> commands;
    private final Function<String, HostPort> edges;
    private final Function<String, Path> directories;
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final Map<Long, Instant> answeredAt = new ConcurrentHashMap<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private final String id;
    private final String user;
    private final String password;

    private TrialDatabase(
            Function<String[], Output> commands, Function<String, HostPort> edges, Function<String, Path> directories) {
        this.commands = commands;
        this.edges = edges;
        this.directories = directories;
        JsonNode created = command("create", "--json").json();
        user = created.required("user").asText();
        password = created.required("password").asText();
        id = awaitStatus("it serves", TrialDatabase::serves).path("id").asText();
        execute("node-1", "create table if not exists numbers (number bigint primary key)");
    }

    static TrialDatabase create(Cloud cloud) {
        Map<String, HostPort> edges = new ConcurrentHashMap<>();
        return new TrialDatabase(cloud::run,
                node -> edges.computeIfAbsent(node, edge -> cloud.databaseAddress(edge, PortTable.DATABASE)),
                cloud.data()::resolve);
    }

    static TrialDatabase create(MachineCloud cloud) {
        List<String> endpoints = cloud.ids().stream().map(node -> "--endpoint=" + cloud.url(node, "admin")).toList();
        return new TrialDatabase(line -> CommandLine.run(Map.of("LAZULI_ADMIN_TOKEN", cloud.token()),
                Stream.concat(endpoints.stream(), Stream.of(line)).toArray(String[]::new)), node -> {
                    URI queue = URI.create(cloud.url(node, "queue"));
                    return new HostPort(queue.getHost(), queue.getPort() + PORT_AFTER_QUEUE);
                }, cloud::data);
    }

    /** Runs {@code lazuli database VERB numbers OPTIONS}, whatever its exit status. */
    Output run(String verb, String... options) {
        return runOn(NAME, verb, options);
    }

    private Output runOn(String database, String verb, String... options) {
        return commands.apply(Stream.concat(Stream.of("database", verb, database), Stream.of(options)).toArray(String[]::new));
    }

    Output command(String verb, String... options) {
        return commandOn(NAME, verb, options);
    }

    /** The same for another database of its cloud. */
    Output commandOn(String database, String verb, String... options) {
        Output output = runOn(database, verb, options);
        assertEquals(0, output.status(), () -> verb + ": " + output.error());
        return output;
    }

    /** What {@code show} prints, or the text of its error. */
    JsonNode status() {
        Output shown = run("show", "--json");
        return shown.status() == 0 ? shown.json() : TextNode.valueOf(shown.error());
    }

    JsonNode awaitStatus(String what, Predicate<JsonNode> condition) {
        AtomicReference<JsonNode> last = new AtomicReference<>();
        Await.until(() -> what + ": " + last.get(), Await.PATIENCE, () -> {
            last.set(status());
            return condition.test(last.get());
        });
        return last.get();
    }

    static boolean is(JsonNode status, Health health) {
        return status.path("state").asText().equalsIgnoreCase(health.name());
    }

    static boolean serves(JsonNode status) {
        return is(status, Health.READY) || is(status, Health.DEGRADED);
    }

    String primary() {
        return awaitStatus("it serves", TrialDatabase::serves).path("primary").asText();
    }

    long failovers() {
        return awaitStatus("it serves", TrialDatabase::serves).required("failovers").asLong();
    }

    void switchOverTo(String node) {
        if (!primary().equals(node)) {
            command("switchover", "--to", node);
        }
    }

    TrialCopy copy(String node) {
        return new TrialCopy(directories.apply(node).resolve("databases").resolve(id));
    }

    /** Through the address of that edge. */
    Connection connect(String edge) throws SQLException {
        return open(edges.apply(edge), user, password);
    }

    /** To the server of that node, past the proxies. */
    Connection connectDirectly(String node) throws SQLException {
        return open(server(node), user, password);
    }

    /** Repeats the statement until the server of that node has run it. */
    List<String> asSuperuser(String node, String statement) {
        return persistently(() -> query(() -> open(server(node), Definition.ADMIN, copy(node).password()), statement));
    }

    void awaitWaitingCommit(String node) {
        Await.until("a commit waits for a standby", () -> !asSuperuser(node,
                "select pid from pg_stat_activity where wait_event = 'SyncRep' and query like 'insert into numbers%'").isEmpty());
    }

    /** It then writes more than its primary will for a while, unless its node has ended it by then. */
    void promoteByHand(String standby) throws IOException {
        copy(standby).pgCtl("promote");
        try (Connection admin = open(server(standby), Definition.ADMIN, copy(standby).password())) {
            query(admin, "set synchronous_commit = local; select pg_switch_wal(), pg_logical_emit_message(true, 'ballast', '')");
        } catch (SQLException ended) {
            System.out.println("the promoted standby has written nothing: " + ended.getMessage());
        }
    }

    void deleteTableFile(String node) throws IOException {
        Files.delete(copy(node).data().resolve(asSuperuser(node, "select pg_relation_filepath('numbers')").getFirst()));
    }

    /**
     * Stalls the standbys, and returns when the primary has told the proxy of a commit that they lack, without a warning.
     *
     * @return completes with whether the client was told of a success
     */
    CompletableFuture<Boolean> commitThatTimesOut(String primary, Connection client) throws SQLException {
        String pid = query(client, "select pg_backend_pid(); set client_min_messages = error; set statement_timeout = 1000")
                .getFirst();
        long number = lastNumber.incrementAndGet();
        copy(primary).stallStandbys();
        CompletableFuture<Boolean> committed = CompletableFuture.supplyAsync(() -> {
            try {
                query(client, "do $$ begin insert into numbers values (" + number + "); commit; end $$");
                return acknowledged.add(number);
            } catch (SQLException refused) {
                return false;
            }
        }, Thread::startVirtualThread);
        Await.until("the statement has ended", () -> !asSuperuser(primary,
                "select 1 from pg_stat_activity where state = 'idle' and query like 'do %' and pid = " + pid).isEmpty());
        return committed;
    }

    private HostPort server(String node) throws SQLException {
        return new HostPort(edges.apply(node).host(), copy(node).port().orElseThrow(() -> new SQLException("no server runs")));
    }

    private static Connection open(HostPort address, String user, String password) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://%s:%d/%s?connectTimeout=%d&socketTimeout=%d"
                .formatted(address.host(), address.port(), NAME, CONNECT_SECONDS, ANSWER_SECONDS), user, password);
    }

    /** Commits the next number, and returns the server's timeline. */
    int insert(Connection connection) throws SQLException {
        long number = lastNumber.incrementAndGet();
        String timeline = query(connection, INSERT.formatted(number)).getFirst();
        answeredAt.put(number, Instant.now());
        acknowledged.add(number);
        return HexFormat.fromHexDigits(timeline);
    }

    /** Tries new numbers until one is committed. */
    void insert(String edge) {
        persistently(() -> {
            try (Connection connection = connect(edge)) {
                return insert(connection);
            }
        });
    }

    /** Repeats the statement until it succeeds. */
    List<String> execute(String edge, String statement) {
        return persistently(() -> query(() -> connect(edge), statement));
    }

    /** The numbers that a client reads now must stay, like those that were acknowledged. */
    void read(String edge) {
        acknowledged.addAll(persistently(() -> numbers(() -> connect(edge))));
    }

    /** Runs the work, and demands none of the numbers that it commits. */
    void expectingLoss(Runnable work) {
        long before = lastNumber.get();
        work.run();
        acknowledged.removeIf(number -> number > before);
    }

    void assertNothingIsLost(String edge) {
        Set<Long> lost = new TreeSet<>(acknowledged);
        lost.removeAll(persistently(() -> numbers(() -> connect(edge))));
        assertEquals(Set.of(), lost, "acknowledged numbers are lost");
    }

    /** Waits until exactly these nodes have a voting copy. Each has all acknowledged numbers, and no stray one. */
    void assertWholeOn(List<String> nodes) {
        String edge = nodes.getLast();
        insert(edge);
        assertNothingIsLost(edge);
        Set<Long> expected = Set.copyOf(acknowledged);
        for (String node : nodes) {
            Set<Long> stray = persistently(() -> {
                Set<Long> numbers = numbers(() -> connectDirectly(node));
                if (!numbers.containsAll(expected)) {
                    throw new SQLException(node + " lacks acknowledged numbers");
                }
                return numbers;
            });
            // A standby can show a commit a moment before its primary does.
            Await.until(() -> "the primary has these numbers of " + node + ": " + stray, Await.PATIENCE, () -> {
                stray.removeAll(persistently(() -> numbers(() -> connect(edge))));
                return stray.isEmpty();
            });
        }
        awaitStatus("it is ready on " + nodes, status -> is(status, Health.READY)
                && status.path("copies").findValuesAsText("node").stream().sorted().toList().equals(nodes)
                && status.path("copies").valueStream().allMatch(copy -> copy.path("votes").asBoolean()
                        && copy.path("pid").asLong() == copy(copy.path("node").asText()).pid().orElse(-1)));
    }

    Set<Long> acknowledgedBefore(Instant time) {
        return answeredAt.keySet().stream().filter(number -> answeredAt.get(number).isBefore(time)).collect(Collectors.toSet());
    }

    int acknowledgedCount() {
        return acknowledged.size();
    }

    private static Set<Long> numbers(Sql<Connection> source) throws SQLException {
        return query(source, "select number from numbers").stream().map(Long::valueOf)
                .collect(Collectors.toCollection(HashSet::new));
    }

    static List<String> query(Sql<Connection> source, String text) throws SQLException {
        try (Connection connection = source.run()) {
            return query(connection, text);
        }
    }

    /** Returns the first column of the first result. */
    static List<String> query(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            List<String> values = new ArrayList<>();
            if (statement.execute(text)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    /** Repeats the work until it succeeds. */
    <T> T persistently(Sql<T> work) {
        AtomicReference<T> result = new AtomicReference<>();
        AtomicReference<SQLException> failure = new AtomicReference<>();
        Await.until(() -> "this ends: " + failure.get() + "\n" + status(), Await.PATIENCE, () -> {
            try {
                result.set(work.run());
                return true;
            } catch (SQLException e) {
                failure.set(e);
                return false;
            }
        });
        return result.get();
    }

    static List<String> without(List<String> nodes, String node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }
}
