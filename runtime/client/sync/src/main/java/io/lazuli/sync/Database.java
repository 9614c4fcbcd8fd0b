package io.lazuli.sync;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.sqlite.Function;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** One connection to the SQLite file of a folder. What is not committed is lost when it closes. Failures are unchecked. */
final class Database implements AutoCloseable {

    /** Makes a value of the current row. */
    interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Follows a column: it begins with the first parameter. No text has the byte FF. */
    static final String BEGINS = " between ?1 and ?1 || x'ff'";

    private static final int VERSION = 2;
    private static final int BUSY_MILLIS = 10_000;
    private static final int CACHE_KIB = 16_384;
    private static final List<String> SCHEMA = List.of(
            "create table facts (key text primary key, value text not null) without rowid",
            """
            create table entries (name text primary key, fold text not null, kind text, etag text, remote_length integer,
                base_etag text, sha256 text, length integer, modified integer, changed integer, inode integer, executable integer,
                agreed_modified integer, agreed_executable integer, md5 text) without rowid""",
            "create index entries_by_fold on entries (fold) where base_etag is not null",
            "create index entries_by_content on entries (sha256, agreed_modified) where sha256 is not null",
            "create index entries_by_length on entries (length) where length >= " + FileFingerprint.LARGE,
            "create table unconfirmed (id integer primary key, name text not null, etag text not null, made integer not null)",
            "create index unconfirmed_by_name on unconfirmed (name)",
            """
            create table agenda (name text primary key, action text not null, premise text not null, lane text not null,
                length integer, inode integer, since integer, changes integer, due integer, failures integer, problem text,
                unanswered integer) without rowid""",
            "create index agenda_by_turn on agenda (lane, due)",
            "create index agenda_by_length on agenda (action, length)");
    /** From version 1 to version 2. A new state is made in both steps. */
    private static final List<String> UPGRADE = List.of(
            "alter table entries add born integer",
            "alter table entries add created integer",
            "alter table entries add source text",
            "alter table entries add remote_sha256 text",
            "create index entries_by_birth on entries (born, inode) where born > 0",
            "create index entries_by_source on entries (source) where source is not null",
            "alter table agenda add fold text",
            "alter table agenda add modified integer",
            "alter table agenda add created integer",
            "create index agenda_by_fold on agenda (action, fold)",
            "drop index agenda_by_length",
            "create index agenda_by_length on agenda (action, length, inode)",
            "create index agenda_by_time on agenda (action, length, modified)",
            "create table mounts (name text primary key) without rowid",
            "pragma user_version = " + VERSION);

    private final Path file;
    private final Connection connection;
    private final Map<String, PreparedStatement> statements = new HashMap<>();

    private Database(Path file) throws SQLException {
        this.file = file;
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(BUSY_MILLIS);
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.enableFullSync(true);
        config.setCacheSize(-CACHE_KIB);
        config.setGetGeneratedKeys(false);
        connection = config.createConnection("jdbc:sqlite:" + file.toUri());
        connection.setAutoCommit(false);
    }

    /** For the holder of the lock. A file that is damaged is replaced by an empty one, and {@code onDamage} is told. */
    static Database open(Path file, Runnable onDamage) throws IOException {
        Optional<Database> sound = connect(file, true);
        if (sound.isPresent()) {
            return sound.get();
        }
        onDamage.run();
        for (String suffix : List.of("-wal", "-shm", "")) {
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + suffix));
        }
        return connect(file, true).orElseThrow(() -> new IOException("cannot make the state " + file));
    }

    /** Whether the state could not be written for lack of room. SQLite has a code of its own for that of its index of the WAL. */
    static boolean isFull(IOException failure) {
        return failure.getCause() instanceof SQLiteException cause && (cause.getResultCode() == SQLiteErrorCode.SQLITE_FULL
                || cause.getResultCode() == SQLiteErrorCode.SQLITE_IOERR_SHMSIZE);
    }

    /** For a reader beside a run. Empty if there is no usable state. */
    static Optional<Database> peek(Path file) throws IOException {
        return Files.exists(file) ? connect(file, false) : Optional.empty();
    }

    private static Optional<Database> connect(Path file, boolean owner) throws IOException {
        try {
            Database database = new Database(file);
            boolean usable = false;
            try {
                usable = database.prepare(owner);
            } finally {
                if (!usable) {
                    database.close();
                }
            }
            return usable ? Optional.of(database) : Optional.empty();
        } catch (SQLException e) {
            int code = e.getErrorCode() & 0xff;
            if (code == SQLiteErrorCode.SQLITE_CORRUPT.code || code == SQLiteErrorCode.SQLITE_NOTADB.code) {
                return Optional.empty();
            }
            throw failure(file, e).getCause();
        }
    }

    private boolean prepare(boolean owner) throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            int version = Integer.parseInt(pragma(statement, "user_version"));
            if (version > VERSION) {
                throw new IOException("the state " + file + " was written by a newer version of Lazuli");
            }
            if (!owner) {
                return version > 0;
            }
            if (!pragma(statement, "quick_check(1)").equals("ok")) {
                return false;
            }
            if (version < VERSION) {
                for (String sql : version == 0 ? SCHEMA : List.<String>of()) {
                    statement.execute(sql);
                }
                upgrade(statement);
                connection.commit();
            }
            return true;
        }
    }

    /** Version 1 has folded some letters into two. */
    private void upgrade(Statement statement) throws SQLException {
        for (String sql : UPGRADE) {
            statement.execute(sql);
        }
        Function.create(connection, "fold_name", new Function() {
            @Override
            protected void xFunc() throws SQLException {
                result(SyncPaths.fold(value_text(0)));
            }
        });
        statement.execute("update entries set fold = fold_name(name) where fold <> fold_name(name)");
        statement.execute("update agenda set fold = fold_name(name)");
    }

    private static String pragma(Statement statement, String name) throws SQLException {
        try (ResultSet row = statement.executeQuery("pragma " + name)) {
            return row.next() ? row.getString(1) : "";
        }
    }

    /** Returns how many rows it has changed. */
    synchronized int run(String sql, Object... values) {
        try {
            return bind(sql, values).executeUpdate();
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    synchronized <T> List<T> all(String sql, Reader<T> reader, Object... values) {
        try (ResultSet rows = bind(sql, values).executeQuery()) {
            List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(reader.read(rows));
            }
            return all;
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    synchronized <T> Optional<T> first(String sql, Reader<T> reader, Object... values) {
        try (ResultSet rows = bind(sql, values).executeQuery()) {
            return rows.next() ? Optional.ofNullable(reader.read(rows)) : Optional.empty();
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    Optional<String> text(String sql, Object... values) {
        return first(sql, row -> row.getString(1), values);
    }

    long number(String sql, Object... values) {
        return first(sql, row -> row.getLong(1), values).orElse(0L);
    }

    boolean has(String sql, Object... values) {
        return first(sql, row -> true, values).isPresent();
    }

    synchronized void commit() {
        try {
            connection.commit();
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    synchronized void copyTo(Path target) {
        try {
            connection.setAutoCommit(true);
            run("vacuum into ?", target.toString());
            connection.setAutoCommit(false);
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    @Override
    public synchronized void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    private PreparedStatement bind(String sql, Object... values) throws SQLException {
        PreparedStatement statement = statements.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            statements.put(sql, statement);
        }
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i] instanceof Enum<?> constant ? constant.name() : values[i]);
        }
        return statement;
    }

    private static UncheckedIOException failure(Path file, SQLException cause) {
        return new UncheckedIOException(new IOException("cannot use the state " + file + ": " + cause.getMessage(), cause));
    }
}
