package io.lazuli.database.engine;

import io.lazuli.database.model.Definition;
import io.lazuli.kernel.HostPort;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.postgresql.Driver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection of the superuser. Unless it names another, it uses the database {@code postgres}, where users can neither
 * connect, set, create nor lock anything. Its commits wait for no standby. Each call has a time limit and ends at an interrupt;
 * both close the session.
 */
final class AdminSession implements AutoCloseable {

    static final Duration QUICK = Duration.ofSeconds(5);
    /** For statements that write. */
    static final Duration SLOW = Duration.ofMinutes(1);
    static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(AdminSession.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int FIRST_WITH_TRANSACTION_TIMEOUT = 17;
    private static final Duration CHECKPOINT_TIMEOUT = Duration.ofMinutes(10);
    private static final String OPTIONS = " -c synchronous_commit=local -c jit=off"
            + " -c log_min_error_statement=panic -c lock_timeout=" + LOCK_TIMEOUT.toMillis();

    /** Reads the present row. */
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final HostPort server;
    private volatile Connection connection;
    private volatile boolean closed;

    private AdminSession(HostPort server) {
        this.server = server;
    }

    static AdminSession open(HostPort server, String password) throws IOException, InterruptedException {
        return open(server, "postgres", password, Installations.OLDEST_MAJOR_VERSION);
    }

    /** In a database of users it must touch only {@code pg_catalog}, and users can make its statements wait or fail. */
    static AdminSession open(HostPort server, String database, String password, int majorVersion)
            throws IOException, InterruptedException {
        Properties properties = new Properties();
        properties.putAll(Map.of("user", Definition.ADMIN, "password", password, "sslmode", "disable", "gssEncMode", "disable",
                "options", overrides(majorVersion) + OPTIONS, "ApplicationName", "lazuli", "assumeMinServerVersion", "15",
                "tcpKeepAlive", "true"));
        String host = server.host().contains(":") && !server.host().startsWith("[") ? "[" + server.host() + "]" : server.host();
        String url = "jdbc:postgresql://" + host + ":" + server.port() + "/" + database;
        AdminSession session = new AdminSession(server);
        return session.call(CONNECT_TIMEOUT, () -> {
            session.connection = new Driver().connect(url, properties);
            if (session.closed) {
                session.close();
            }
            return session;
        });
    }

    /** They outrank what an owner has set for its database. The log of slow statements would show verifiers of passwords. */
    static String overrides(int majorVersion) {
        return "-c search_path=pg_catalog -c role=none -c local_preload_libraries= -c statement_timeout=0"
                + " -c idle_session_timeout=0 -c default_transaction_read_only=off -c log_min_duration_statement=-1"
                + " -c default_transaction_isolation=read\\ committed -c standard_conforming_strings=on"
                + (majorVersion < FIRST_WITH_TRANSACTION_TIMEOUT ? "" : " -c transaction_timeout=0");
    }

    static String identifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The SQLSTATE of a failure of this class, or an empty text. */
    static String state(IOException failure) {
        return failure.getCause() instanceof SQLException sql && sql.getSQLState() != null ? sql.getSQLState() : "";
    }

    <T> List<T> list(String sql, Row<T> row, Object... parameters) throws IOException, InterruptedException {
        return query(QUICK, sql, row, parameters);
    }

    /** Of a query that has exactly one row. */
    <T> T one(String sql, Row<T> row, Object... parameters) throws IOException, InterruptedException {
        return list(sql, row, parameters).getFirst();
    }

    boolean exists(String sql, Object... parameters) throws IOException, InterruptedException {
        return !list(sql, row -> true, parameters).isEmpty();
    }

    void execute(String sql, Object... parameters) throws IOException, InterruptedException {
        query(SLOW, sql, row -> true, parameters);
    }

    /** Of a query with one column. */
    List<String> texts(String sql, Object... parameters) throws IOException, InterruptedException {
        return list(sql, row -> row.getString(1), parameters);
    }

    void checkpoint() throws IOException, InterruptedException {
        query(CHECKPOINT_TIMEOUT, "checkpoint", row -> true);
    }

    /** Afterwards a primary needs none of its present WAL segments to survive a crash. */
    void checkpointInNewSegment() throws IOException, InterruptedException {
        execute("select pg_switch_wal()");
        checkpoint();
    }

    /** The end of a record up to which a primary has flushed its WAL. */
    long flushedLsn() throws IOException, InterruptedException {
        long lsn = one("select pg_current_wal_flush_lsn() - '0/0'", row -> row.getLong(1));
        // A flush to a page's end may end within a record, which a crash would take back.
        return lsn % WalReader.PAGE_BYTES == 0 ? flushWal() : lsn;
    }

    /** Writes an empty record on a primary, flushes it, and returns its end. */
    long flushWal() throws IOException, InterruptedException {
        return query(SLOW, "select pg_logical_emit_message(true, 'lazuli', '') - '0/0'", row -> row.getLong(1)).getFirst();
    }

    /** Ends the sessions of users whose row of {@code pg_stat_activity} meets the condition. A waiting commit gets no success. */
    int endUserSessions(String condition, Object... parameters) throws IOException, InterruptedException {
        return list("select pg_terminate_backend(pid) from pg_stat_activity where backend_type = 'client backend'"
                + " and usename <> session_user and (" + condition + ")", row -> true, parameters).size();
    }

    boolean isClosed() {
        return closed;
    }

    private <T> List<T> query(Duration timeout, String sql, Row<T> row, Object... parameters)
            throws IOException, InterruptedException {
        return call(timeout, () -> {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                for (int index = 0; index < parameters.length; index++) {
                    Object value = parameters[index];
                    statement.setObject(index + 1, value instanceof List<?> texts ? texts.toArray(new String[0]) : value);
                }
                List<T> rows = new ArrayList<>();
                if (statement.execute()) {
                    for (ResultSet result = statement.getResultSet(); result.next(); ) {
                        rows.add(row.read(result));
                    }
                }
                return rows;
            } finally {
                if (connection.isClosed()) {
                    closed = true;
                }
            }
        });
    }

    /** The driver ignores interrupts, but a virtual thread's socket does not. */
    private <T> T call(Duration timeout, Callable<T> work) throws IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.startVirtualThread(task);
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException("PostgreSQL at " + server + ": " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            abandon(task);
            throw new IOException("PostgreSQL at " + server + " has not answered within " + timeout.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            abandon(task);
            throw e;
        }
    }

    private void abandon(FutureTask<?> task) {
        task.cancel(true);
        close();
    }

    @Override
    public void close() {
        closed = true;
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            LOG.debug("cannot close the connection to {}", server, e);
        }
    }
}
