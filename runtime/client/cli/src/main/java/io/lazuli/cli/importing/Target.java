package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.copy.CopyIn;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.PreferQueryMode;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** The session that an import fills. What is not committed when it ends is undone. */
public final class Target {

    /** The data of COPY in parts; an empty one is the end. */
    interface Parts {
        String next() throws IOException;
    }

    private static final int MAX_MESSAGE_CHARS = 1_000;
    private static final String SAVEPOINT = "savepoint lazuli_import";

    private final BaseConnection connection;
    private boolean hasCommitted;

    /** The driver then sends a statement as it is, as psql does. */
    public Target(BaseConnection connection) throws SQLException {
        this.connection = connection;
        connection.getQueryExecutor().setPreferQueryMode(PreferQueryMode.SIMPLE);
        execute("set timezone = 'UTC'; set statement_timeout = 0; set idle_in_transaction_session_timeout = 0");
        connection.setAutoCommit(false);
    }

    /** Whether something of the import may stay. */
    public boolean hasCommitted() {
        return hasCommitted;
    }

    boolean hasStandardStrings() {
        return connection.getStandardConformingStrings();
    }

    /** Returns the number of rows that its statements have changed. */
    long execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            long rows = 0;
            for (boolean result = statement.execute(sql); result || statement.getLargeUpdateCount() >= 0;
                    result = statement.getMoreResults()) {
                rows += result ? 0 : statement.getLargeUpdateCount();
            }
            return rows;
        }
    }

    /** The same, but a failure leaves the transaction as it was. */
    long attempt(String sql) throws SQLException {
        execute(SAVEPOINT);
        try {
            return execute(sql + "\n; release " + SAVEPOINT);
        } catch (SQLException e) {
            if (!isLost(e)) {
                execute("rollback to " + SAVEPOINT + "; release " + SAVEPOINT);
            }
            throw e;
        }
    }

    /** The first column of all rows. */
    List<String> ask(String sql, String... parameters) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                query.setString(i + 1, parameters[i]);
            }
            List<String> values = new ArrayList<>();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    /** Returns the number of rows. After a failure the session is of no more use. */
    long copy(String sql, Parts parts) throws SQLException, IOException {
        CopyIn copy = connection.getCopyAPI().copyIn(sql);
        for (String part = parts.next(); !part.isEmpty(); part = parts.next()) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            copy.writeToCopy(bytes, 0, bytes.length);
        }
        return copy.endCopy();
    }

    /** A block or a function of the dump may have changed synchronous_commit. */
    void commit() throws SQLException {
        if (connection.getTransactionState() == TransactionState.OPEN) {
            execute("reset synchronous_commit");
        }
        try {
            connection.commit();
            hasCommitted = true;
        } catch (SQLException e) {
            if (!isLost(e)) {
                throw e;
            }
            hasCommitted = true;
            throw new CliException("the connection was lost during the commit: " + explain(e));
        }
    }

    /** Commits, and gives the planner its statistics. Returns a note if only that has failed. */
    List<String> finish(String table) throws SQLException {
        commit();
        try {
            connection.setAutoCommit(true);
            execute("analyze " + table);
            return List.of();
        } catch (SQLException e) {
            return List.of("Run ANALYZE, which has failed: " + explain(e));
        }
    }

    static boolean failsWith(SQLException failure, Set<String> states) {
        return states.contains(state(failure));
    }

    /** These are the classes of lost connections, and of servers that stop. */
    static boolean isLost(SQLException failure) {
        return state(failure).startsWith("08") || state(failure).startsWith("57P");
    }

    /** The server's message with its detail and hint, on one line. */
    public static String explain(SQLException failure) {
        ServerErrorMessage told = failure instanceof PSQLException known ? known.getServerErrorMessage() : null;
        String text = told == null ? failure.getMessage() : Stream.of(told.getMessage(), told.getDetail(), told.getHint(),
                told.getWhere()).filter(Objects::nonNull).collect(Collectors.joining("; "));
        return text.substring(0, Math.min(text.length(), MAX_MESSAGE_CHARS)).replaceAll("\\.?(\n|; )\\s*", "; ")
                + " (SQLSTATE " + state(failure) + ")";
    }

    private static String state(SQLException failure) {
        return Objects.requireNonNullElse(failure.getSQLState(), "unknown");
    }
}
