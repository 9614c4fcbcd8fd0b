package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.Server.Standbys;
import io.lazuli.database.model.Server.WalRelation;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.model.WalPosition;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.NodePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.postgresql.util.PasswordUtil;

/** Real servers of one database, without a cloud. A copy's name is also that of its slot and its application. */
final class Copies {

    static final String DATABASE = "my-shop";
    static final String PASSWORD = "first";
    static final String HOST = "127.0.0.1";
    static final Standbys ALONE = new Standbys(List.of(), List.of());
    static final ServerLinks DIRECT = new ServerLinks() {
        @Override
        public String listenHost() {
            return HOST;
        }

        @Override
        public ServerAddress publish(int port) {
            return new ServerAddress("node", HOST, port, 0);
        }

        @Override
        public HostPort dial(ServerAddress server) {
            return new HostPort(server.host(), server.port());
        }
    };

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Definition DEFINITION = definition(PASSWORD);

    /** One copy, and what an agent does with it. */
    record Copy(String name, Path directory, Server server, Semaphore exits) {

        WalPosition fence() throws Exception {
            await(() -> server.fence().isPresent());
            return server.fence().orElseThrow();
        }

        void promote(int timeline, Copy... standbys) throws Exception {
            fence();
            server.promote(timeline, named(standbys));
            configure(standbys);
        }

        void configure(Copy... standbys) throws Exception {
            server.configure(DEFINITION, named(standbys));
        }

        void configure(DatabaseOptions options) throws Exception {
            server.configure(DEFINITION.with(options), ALONE);
        }

        /** It does not wait for the interval between probes. */
        ServerHealth awaitCheckup(Predicate<ServerHealth> condition) throws Exception {
            await(() -> {
                ((PostgresServer) server).hurryProbe();
                return condition.test(server.checkup());
            });
            return server.checkup();
        }

        /** Returns what a probe has found that began after this call. */
        ServerHealth probe() throws Exception {
            long calledNanos = System.nanoTime();
            return awaitCheckup(
                    seen -> seen.probeAgeMillis() + 1 < TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - calledNanos));
        }

        WalPosition position() throws Exception {
            return server.observe().position();
        }

        Upstream upstream() throws Exception {
            return new Upstream(server.address(), position().timeline(), server.password());
        }

        /** Returns when it has replayed what the primary has. */
        void follow(Copy primary) throws Exception {
            fence();
            assertEquals(WalRelation.BEHIND, server.compare(primary.upstream()));
            server.follow(primary.upstream(), name, name);
            await(() -> server.observe().streaming() && primary.server.observe().flushedLsns().containsKey(name));
            catchUp(primary);
        }

        void catchUp(Copy primary) throws Exception {
            WalPosition goal = primary.position();
            await(() -> position().compareTo(goal) >= 0);
        }

        void crash() throws InterruptedException {
            ProcessHandle.of(server.pid()).orElseThrow().destroyForcibly();
            assertTrue(exits.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }

        Connection connect(String database, String user, String password) throws SQLException {
            return DriverManager.getConnection("jdbc:postgresql://" + HOST + ":" + server.address().port() + "/" + database
                    + "?socketTimeout=" + PATIENCE.toSeconds(), user, password);
        }

        Connection login(int index) throws SQLException {
            return connect(DATABASE, Definition.login(DATABASE, index), PASSWORD);
        }

        String sql(String statements) throws SQLException {
            try (Connection connection = login(0)) {
                return run(connection, statements);
            }
        }

        String admin(String statements) throws Exception {
            try (Connection connection = connect("postgres", Definition.ADMIN, server.password())) {
                return run(connection, statements);
            }
        }

        /** Returns when a session has this wait event. */
        Future<String> sqlUntil(String statements, String waitEvent) throws Exception {
            FutureTask<String> task = new FutureTask<>(() -> sql(statements));
            Thread.startVirtualThread(task);
            await(() -> task.isDone()
                    || !admin("select 1 from pg_stat_activity where wait_event = '" + waitEvent + "'").isEmpty());
            assertFalse(task.isDone(), task::toString);
            return task;
        }

        Path wal() {
            return directory.resolve("data/pg_wal");
        }
    }

    private final Path nodeDirectory;
    private final List<Server> servers = new ArrayList<>();

    Copies(Path nodeDirectory) throws IOException {
        this.nodeDirectory = nodeDirectory;
        // Under root the servers then need no user namespace.
        Files.setPosixFilePermissions(nodeDirectory, PosixFilePermissions.fromString("rwx--x--x"));
    }

    static int majorVersion() {
        return TestPostgres.INSTALLED.majorVersions().getLast();
    }

    /** @param settings below {@code lazuli.database} */
    static Engines engines(Path directory, boolean development, String settings) {
        MemberFacts facts = new MemberFacts(new NodeId("node"), Set.of(), Optional.empty(), Optional.empty(), "node");
        return new Engines(ConfigFactory.parseString("lazuli.database {" + settings + "}").withFallback(ConfigFactory.load()),
                new NodePlace("test", development, facts, HOST, HOST, directory), DIRECT, () -> true);
    }

    Copy add(String name, String settings) {
        Path directory = nodeDirectory.resolve("it's data").resolve(name);
        Semaphore exits = new Semaphore(0);
        servers.add(engines(nodeDirectory, true, settings).server(directory, DATABASE, majorVersion(), exits::release));
        return new Copy(name, directory, servers.getLast(), exits);
    }

    void killAll() throws Exception {
        for (Server server : servers) {
            server.kill();
        }
    }

    static Standbys named(Copy... standbys) {
        List<String> names = Stream.of(standbys).map(Copy::name).toList();
        return new Standbys(names, names);
    }

    static Definition definition(String password) {
        String verifier = PasswordUtil.encodeScramSha256(password.toCharArray());
        return new Definition("0", 1, DATABASE, "default", 0, Definition.Life.LIVE, List.of(verifier, verifier), "",
                Definition.NodeOrders.NONE);
    }

    /** The first value of the first statement, or an empty text. */
    static String run(Connection connection, String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(statements) && statement.getResultSet().next() ? statement.getResultSet().getString(1) : "";
        }
    }

    static void signal(String signal, Object pid) throws Exception {
        assertEquals(0, Child.run(List.of("/bin/sh", "-c", "kill -s " + signal + " " + pid)).exitCode());
    }

    static void await(Callable<Boolean> condition) throws Exception {
        Deadline deadline = new Deadline(PATIENCE);
        while (!condition.call()) {
            deadline.pauseOrFail("the condition was not met");
        }
    }
}
