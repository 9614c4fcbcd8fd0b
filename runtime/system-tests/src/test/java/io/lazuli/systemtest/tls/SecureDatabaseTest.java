package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.database.proxy.DatabaseEdge;
import io.lazuli.database.proxy.DatabaseEndpoint;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A database of three copies, where clients and nodes must speak TLS. Another program has the shared port for reading. */
@Needs(Prerequisite.POSTGRESQL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.DATABASES)
class SecureDatabaseTest {

    private static final String HOST = SecureCloud.HOST;
    private static final DatabaseApi.OfDatabase SHOP = new DatabaseApi.OfDatabase("shop");

    @TempDir
    static Path ca;

    @AutoClose
    private static ServerSocket stranger;
    @AutoClose
    private static TestCloud cloud;
    private static DatabaseApi.Login login;
    private static volatile DatabaseEndpoint forRoles;
    private static volatile Path rootsOfRoles;

    private static final class RoleView implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("role-view");
        }

        @Override
        public void start(ServiceContext node) {
            if (node.place().id().value().equals("node-1")) {
                forRoles = DatabaseEndpoint.forRoles(node, PortTable.DATABASE);
                rootsOfRoles = TrustFiles.in(node.place().directory()).bundle();
            }
        }
    }

    /** The driver cancels on a second socket of the same factory. That one goes to node-3. */
    public static final class CancelElsewhere extends SocketFactory {

        private volatile boolean connected;

        @Override
        public Socket createSocket() {
            return new Socket() {
                @Override
                public void connect(SocketAddress address, int timeoutMillis) throws IOException {
                    super.connect(connected ? new InetSocketAddress(HOST, port("node-3", PortTable.DATABASE)) : address,
                            timeoutMillis);
                    connected = true;
                }
            };
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        stranger = new ServerSocket();
        stranger.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        stranger.bind(new InetSocketAddress(HOST, 0));
        cloud = TestCloud.startWith(() -> List.of(new RoleView()), 3, SecureCloud.in(ca, 3).settings(),
                "lazuli.tls { nodes = required, database = required }",
                "lazuli.store.max-groups = 1", "lazuli.ports.shared-database-read = " + stranger.getLocalPort());
        for (int unused : List.of(port("node-1", PortTable.DATABASE), SecureCloud.port(cloud, "node-1", "chunk") + 2)) {
            assertThrows(ConnectException.class, () -> new Socket(HOST, unused).close());
        }
        AdminClient admin = cloud.admin().impatient(Await.PATIENCE);
        admin.call(DatabaseApi.CREATE, new DatabaseApi.Create(SHOP.database(), "once", null, null));
        Await.until("all copies run", () -> admin.call(DatabaseApi.SHOW, SHOP).state().equals("ready"));
        login = admin.call(DatabaseApi.PASSWORD, SHOP);
    }

    @Test
    void eachEdgeLeadsWritersToThePrimaryAndReadersToAStandby() throws SQLException {
        for (String node : cloud.nodeIds()) {
            assertEquals(1, execute(node, "create table \"" + node + "\" as select 1"));
        }
        Await.until("a standby has the tables", () -> holds(PortTable.DATABASE_READ,
                "select pg_is_in_recovery() and count(*) = 3 from pg_tables where tablename like 'node-%'"));
        assertEquals("28000",
                assertThrows(SQLException.class, () -> connect("node-2", PortTable.DATABASE, "&sslmode=disable")).getSQLState());
    }

    @Test
    void aQueryPassesTheTunnelAndItsFileTls() throws Exception {
        try (HttpClient https = HttpClient.newBuilder()
                .sslContext(KeyStores.context(Optional.empty(), cloud.admin().trust())).build()) {
            for (String node : cloud.nodeIds()) {
                HttpRequest.Builder request = HttpRequest.newBuilder(
                                URI.create(cloud.adminEndpoint(node) + "/api/v1/databases/shop/query/download"))
                        .timeout(Await.PATIENCE)
                        .POST(HttpRequest.BodyPublishers.ofString("{\"sql\": \"select generate_series(1, 20000)\"}"));
                cloud.admin().tokenText().ifPresent(token -> request.header("Authorization", "Bearer " + token));
                assertTrue(https.send(request.build(), HttpResponse.BodyHandlers.ofString()).body().endsWith("\n20000\r\n"));
            }
        }
    }

    @Test
    void aCancelAtAnotherEdgeEndsTheQueryAndKeepsTheSession() throws SQLException {
        Await.until("the edges know each other", () -> Blocking.await(Asking.<DatabaseEdge.Cancel, DatabaseEdge.Cancelled>askAll(
                DatabaseEdge.SERVICE_KEY, replyTo -> new DatabaseEdge.Cancel("", replyTo), Await.PATIENCE,
                cloud.system("node-3"))).size() == 3);
        try (Connection session = connect("node-2", PortTable.DATABASE, "&socketFactory=" + CancelElsewhere.class.getName());
                Statement statement = session.createStatement()) {
            CompletableFuture<SQLException> ended = CompletableFuture.supplyAsync(
                    () -> assertThrows(SQLException.class, () -> statement.execute("select pg_sleep(60)")),
                    Thread::startVirtualThread);
            Await.until("the query runs",
                    () -> holds(PortTable.DATABASE, "select count(*) = 1 from pg_stat_activity where wait_event = 'PgSleep'"));
            statement.cancel();
            assertEquals("57014", ended.join().getSQLState());
            assertTrue(statement.execute("select 1"));
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void allCopiesRejoinThroughTheTunnelsAfterAFailover() throws SQLException {
        execute("node-1", "create table kept as select 1 n");
        DatabaseApi.Database before = cloud.admin().call(DatabaseApi.SHOW, SHOP);
        before.copies().stream().filter(copy -> copy.node().equals(before.primary()))
                .forEach(copy -> ProcessHandle.of(copy.pid()).orElseThrow().destroyForcibly());
        Await.until("all copies run again", () -> {
            DatabaseApi.Database now = cloud.admin().call(DatabaseApi.SHOW, SHOP);
            return now.epoch() > before.epoch() && now.state().equals("ready");
        });
        for (String node : cloud.nodeIds()) {
            assertEquals(1, execute(node, "update kept set n = n + 1"));
        }
    }

    @Test
    void theRolesOfAnEdgeNeedNoTls() throws SQLException {
        assertFalse(forRoles.requiresTls());
        connectAsRole("");
        connectAsRole("?sslmode=disable");
    }

    @Test
    void theRolesOfAnEdgeCanRequireTlsAndVerifyTheCertificate() throws SQLException {
        connectAsRole("?sslmode=require");
        connectAsRole("?sslmode=verify-full&sslrootcert=" + rootsOfRoles);
    }

    @Test
    void thePortOfAnotherProgramIsNotSharedAndTheNodesWarn() {
        Await.until("a node warns",
                () -> SecureCloud.warnings(cloud).contains("not served at " + HOST + ":" + stranger.getLocalPort()));
    }

    private static void connectAsRole(String options) throws SQLException {
        String url = "jdbc:postgresql://" + forRoles.host() + ":" + forRoles.port() + "/shop" + options;
        try (Connection session = DriverManager.getConnection(url, login.user(), login.password())) {
            assertTrue(session.isValid(0));
        }
    }

    private static int execute(String node, String sql) throws SQLException {
        try (Connection writer = connect(node, PortTable.DATABASE, ""); Statement statement = writer.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    private static boolean holds(Port port, String condition) {
        try (Connection session = connect("node-3", port, ""); Statement statement = session.createStatement();
                ResultSet rows = statement.executeQuery(condition)) {
            return rows.next() && rows.getBoolean(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static Connection connect(String node, Port port, String options) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://" + cloud.databaseAddress(node, port)
                + "/shop?sslmode=verify-full&sslrootcert=" + ca.resolve("ca.pem") + options, login.user(), login.password());
    }

    private static int port(String node, Port port) {
        return cloud.databaseAddress(node, port).port();
    }
}
