package io.lazuli.cli.database;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.PgResultSet;

/** Runs statements one after the other, and prints their rows in batches. */
record SqlSession(BaseConnection connection, RowFormat format, Console console) {

    /** The first fetch is small, because the rows may be large. */
    private static final int FIRST_FETCH_ROWS = 8;
    private static final int MAX_BATCH_ROWS = 1_000;
    private static final int MAX_BATCH_CHARS = 4 << 20;
    /** With AND CHAIN they leave a new transaction open. */
    private static final Set<String> COMMITS = Set.of("COMMIT", "END");

    /** @throws CliException with what has failed, and what has become of the statements before it */
    void run(List<SqlStatement> statements) {
        EndHook hook = new EndHook(() -> cancel(connection, console));
        int done = 0;
        int settled = 0;
        try {
            for (SqlStatement statement : statements) {
                String rest = execute(statement);
                settled = !isInTransaction() || COMMITS.contains(statement.verb()) ? done + 1 : settled;
                print(rest);
                done++;
            }
        } catch (SQLException | CliException | OutOfMemoryError e) {
            String cause = switch (e) {
                case SQLException failure -> explain(failure);
                case CliException refusal -> refusal.getMessage();
                default -> "the rows are too large for the memory; use 'lazuli database shell'";
            };
            throw new CliException((statements.size() == 1 ? "" : "statement " + (done + 1) + " of " + statements.size() + ": ")
                    + cause + (settled == 0 ? "" : "; what was committed up to statement " + settled + " stays"));
        } finally {
            hook.remove();
        }
        if (isInTransaction()) {
            throw new CliException("the transaction" + (settled == 0 ? "" : " after statement " + settled)
                    + " has no COMMIT, and is undone");
        }
        print(format.finish());
    }

    /** Returns the end of its output, which is not printed yet. */
    private String execute(SqlStatement sql) throws SQLException {
        // The driver fetches rows in parts only within a transaction.
        boolean wrapped = !isInTransaction() && sql.mayReturnManyRows();
        connection.setAutoCommit(!wrapped && !isInTransaction());
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.setFetchSize(FIRST_FETCH_ROWS);
            String rest;
            try {
                rest = statement.execute(sql.text())
                        ? stream(statement.getResultSet()) : format.done(sql, statement.getLargeUpdateCount());
            } finally {
                note(statement.getWarnings());
            }
            if (wrapped) {
                connection.commit();
                note(connection.getWarnings());
                connection.clearWarnings();
            }
            return rest;
        }
    }

    /** Prints all batches but the last one, whose text it returns. So a result is not whole before its commit. */
    private String stream(ResultSet rows) throws SQLException {
        ResultSetMetaData about = rows.getMetaData();
        List<RowFormat.Column> columns = new ArrayList<>();
        for (int i = 1; i <= about.getColumnCount(); i++) {
            columns.add(new RowFormat.Column(about.getColumnLabel(i), rows.unwrap(PgResultSet.class).getColumnOID(i)));
        }
        List<List<String>> batch = new ArrayList<>();
        long printedRows = 0;
        long batchChars = 0;
        long widestChars = 1;
        while (rows.next()) {
            if (batch.size() == MAX_BATCH_ROWS || batchChars > MAX_BATCH_CHARS) {
                print(format.rows(columns, batch, printedRows == 0));
                printedRows += batch.size();
                batch.clear();
                batchChars = 0;
            }
            List<String> row = new ArrayList<>();
            for (int i = 1; i <= columns.size(); i++) {
                row.add(rows.getString(i));
            }
            batch.add(row);
            long chars = row.stream().filter(Objects::nonNull).mapToLong(String::length).sum();
            batchChars += chars;
            widestChars = Math.max(widestChars, chars);
            // A few narrow rows say little of the next ones, so a fetch is no larger than all before it.
            rows.setFetchSize(Math.clamp(Math.min(MAX_BATCH_CHARS / widestChars, printedRows + batch.size()), 1, MAX_BATCH_ROWS));
        }
        note(rows.getWarnings());
        return format.rows(columns, batch, printedRows == 0) + format.end(printedRows + batch.size());
    }

    private void print(String text) {
        if (!console.isTerminal() && !console.canPrint(text)) {
            throw new CliException("your locale lacks a character of the result; set LC_ALL=C.UTF-8");
        }
        console.printRaw(text);
        if (console.hasLostOutput()) {
            throw new CliException("standard output takes no more");
        }
    }

    private void note(SQLWarning first) {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            console.note("notice: " + warning.getMessage());
        }
    }

    private boolean isInTransaction() {
        return connection.getTransactionState() != TransactionState.IDLE;
    }

    static void cancel(BaseConnection connection, Console console) {
        try {
            connection.cancelQuery();
        } catch (SQLException e) {
            console.note("lazuli: the statement may still run: " + e.getMessage());
        }
    }

    private static String explain(SQLException failure) {
        String state = Objects.requireNonNullElse(failure.getSQLState(), "unknown");
        String message = failure.getMessage().replaceFirst("^ERROR: ", "").replaceAll("\\.?\n +", "; ");
        // These are the classes of lost connections, and of servers that stop.
        boolean lost = state.startsWith("08") || state.startsWith("57P");
        return message + " (SQLSTATE " + state + ")"
                + (lost ? "; the connection is lost, so look whether the statement is committed before you repeat it" : "");
    }
}
