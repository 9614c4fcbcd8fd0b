package io.lazuli.systemtest.databases;

import static io.lazuli.systemtest.databases.QueriedDatabase.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.SessionApi;
import io.lazuli.api.database.SessionApi.Lock;
import io.lazuli.api.database.SessionApi.Session;
import io.lazuli.api.database.SessionApi.Sessions;
import io.lazuli.testing.Await;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sessions and locks, on the cloud of {@link QueriesTest}. */
abstract class SessionTests {

    private static final String TOO_MANY_CONNECTIONS = "53300";

    private final QueriedDatabase shop;
    private final DatabaseApi.Login login;
    private final List<Connection> connections = new ArrayList<>();

    SessionTests(QueriedDatabase shop) {
        this.shop = shop;
        this.login = shop.cloud().admin().call(DatabaseApi.PASSWORD, new DatabaseApi.OfDatabase("shop"));
    }

    @AfterEach
    void disconnect() throws SQLException {
        for (Connection connection : connections) {
            connection.abort(Runnable::run);
        }
    }

    @Test
    void aBlockerIsSeenAndEndedWhileAllConnectionsAndPlacesAreTaken() throws SQLException {
        shop.own("create unlogged table stock as select 1 as n");
        Connection holder = connect(login.jdbcUrl());
        int pid = pid(holder);
        holder.createStatement().execute("begin; lock table stock");
        List<CompletableFuture<HttpResponse<String>>> queries = Stream.generate(() -> CompletableFuture.supplyAsync(
                () -> shop.post("query", "table stock"), Thread::startVirtualThread)).limit(2).toList();
        Await.until("both queries wait", () -> session(pid).blocks() == 2);
        assertEquals(TOO_MANY_CONNECTIONS, assertThrows(SQLException.class, () -> {
            while (true) {
                connect(login.jdbcUrl());
            }
        }).getSQLState());

        List<Session> all = sessions();
        assertEquals(pid, all.getFirst().pid());
        assertEquals("idle in transaction", all.getFirst().state());
        assertEquals(List.of(new Lock("relation", "AccessExclusiveLock", "public.stock")), all.getFirst().heldLocks());
        assertEquals("lazuli_reader", all.get(1).login());
        assertEquals(List.of(pid), all.get(1).blockedBy());
        assertEquals(new Lock("relation", "AccessShareLock", "public.stock"), all.get(1).awaitedLock());
        assertEquals(4, shop.cloud().command("database", "locks", "shop").text().lines().count());

        shop.cloud().command("database", "end-session", "shop", Integer.toString(pid));
        assertFalse(holder.isValid(0));
        queries.forEach(query -> assertEquals(200, query.join().statusCode()));
        Await.until("it is recorded", () -> shop.cloud().command("audit", "--resource", "database/shop", "--kind", "change",
                "--json").text().contains("/databases/shop/sessions/" + pid));
    }

    @Test
    void aLockedCatalogCostsOnlyTheNamesOfRelations() throws Exception {
        shop.own("create table shelf ()");
        Connection holder = connect(login.jdbcUrl());
        Connection vacuum = connect(login.jdbcUrl());
        int pid = pid(holder);
        holder.createStatement().execute("begin; lock table shelf in share mode; select from pg_class limit 1");
        Future<Boolean> waiting = start(vacuum, "vacuum full pg_class");
        Await.until("the vacuum waits", () -> session(pid).blocks() == 1);

        assertTrue(session(pid).heldLocks().toString().matches(".*target=pg_class].*target=relation \\d+].*"));
        assertEquals(new Lock("relation", "AccessExclusiveLock", "pg_class"), sessions().get(1).awaitedLock());
        assertEquals(200, end(sessions().get(1).pid() + "").statusCode());
        assertThrows(ExecutionException.class, waiting::get);
    }

    @Test
    void aWaitForARowNamesItsTable() throws Exception {
        shop.own("create table seats as select 1 as n");
        Connection holder = connect(login.jdbcUrl());
        Connection waiter = connect(login.jdbcUrl());
        int pid = pid(waiter);
        holder.createStatement().execute("begin; update seats set n = 2");
        Future<Boolean> waiting = start(waiter, "update seats set n = 3");
        Await.until("it waits", () -> session(pid).awaitedLock() != null);
        assertEquals(new Lock("transactionid", "ShareLock", "a row of public.seats"), session(pid).awaitedLock());
        holder.close();
        waiting.get();
    }

    @Test
    void aSessionOnAStandbyIsEndedOnlyWithItsOwnNodeAndStart() throws SQLException {
        DatabaseApi.Address address = shop.show().address();
        Connection reader = connect(login.jdbcUrl().replace(":" + address.port(), ":" + address.readPort()));
        reader.createStatement().execute("set default_transaction_isolation = 'read committed'");
        Session seen = session(pid(reader));
        assertTrue(seen.standby());
        String onItsNode = seen.pid() + "?node=" + seen.node() + "&startedAtMillis=";
        assertRefused(404, "SessionNotFound", end(seen.pid() + ""));
        assertRefused(400, "no copy", end(seen.pid() + "?node=nowhere"));
        assertRefused(404, "SessionNotFound", end(onItsNode + (seen.startedAtMillis() - 1)));
        assertTrue(reader.isValid(0));
        assertEquals(200, end(onItsNode + seen.startedAtMillis()).statusCode());
        assertFalse(reader.isValid(0));
    }

    @Test
    void theCloudsOwnSessionsAreNeitherShownNorEnded() {
        assertTrue(sessions().stream().noneMatch(session -> session.login().equals("lazuli_admin")));
        List<String> pids = shop.own("select pid from pg_stat_activity where usename = 'lazuli_admin' or usename is null")
                .lines().skip(1).toList();
        assertFalse(pids.isEmpty());
        pids.forEach(pid -> assertRefused(404, "SessionNotFound", end(pid)));
    }

    @Test
    void statementsAreCutAndLoseThePasswordsOfRoles() throws SQLException {
        Connection connection = connect(login.jdbcUrl());
        int pid = pid(connection);
        connection.createStatement().execute("select '" + "x".repeat(SessionApi.MAX_STATEMENT_CHARS) + "'");
        assertEquals(SessionApi.MAX_STATEMENT_CHARS + "...".length(), session(pid).statement().length());
        assertThrows(SQLException.class, () -> connection.createStatement().execute("ALTER ROLE nobody PASSWORD 'hidden'"));
        assertEquals("ALTER ROLE nobody PASSWORD...", session(pid).statement());
    }

    private List<Session> sessions() {
        return shop.get("sessions", Sessions.class).sessions();
    }

    /** The servers share a machine, so a pid is unique. */
    private Session session(int pid) {
        return sessions().stream().filter(session -> session.pid() == pid).findAny().orElseThrow();
    }

    private HttpResponse<String> end(String pidAndQuery) {
        return shop.cloud().http("node-1", "DELETE", "/api/v1/databases/shop/sessions/" + pidAndQuery, "");
    }

    private Connection connect(String url) throws SQLException {
        connections.add(DriverManager.getConnection(url, login.user(), login.password()));
        return connections.getLast();
    }

    private static int pid(Connection connection) throws SQLException {
        ResultSet row = connection.createStatement().executeQuery("select pg_backend_pid()");
        row.next();
        return row.getInt(1);
    }

    private static Future<Boolean> start(Connection connection, String sql) {
        FutureTask<Boolean> task = new FutureTask<>(() -> connection.createStatement().execute(sql));
        Thread.startVirtualThread(task);
        return task;
    }
}
