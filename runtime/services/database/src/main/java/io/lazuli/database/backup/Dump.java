package io.lazuli.database.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads one snapshot of a database. It takes the superuser, because row-level security can hide rows even from their owner. */
final class Dump implements Piece.Source {

    /** For a table that another session has locked exclusively. */
    private static final Duration MAX_LOCK_WAIT = Duration.ofMinutes(5);

    private final Job job;
    private final Login admin;
    private final List<String> settings;
    private final Map<String, String> logins;
    private final ClientProgram program;
    private long offset;

    /** Starts the program, which ends with the job. */
    Dump(Job job, Path pgDump, Login admin) throws IOException, SQLException {
        this.job = job;
        this.admin = admin;
        settings = settings();
        logins = logins();
        program = ClientProgram.start(job, pgDump, admin, "--format=custom", "--compress=1", "--encoding=UTF8",
                "--role=" + admin.user(), "--lock-wait-timeout=" + MAX_LOCK_WAIT.toMillis());
    }

    /** Hands all pieces to the job. */
    void giveAll() throws IOException, SQLException, InterruptedException {
        Piece piece;
        do {
            piece = next();
            job.give(piece);
        } while (!piece.isLast());
    }

    @Override
    public Piece next() throws IOException, SQLException, InterruptedException {
        byte[] bytes = program.process().getInputStream().readNBytes(Piece.MAX_BYTES);
        if (bytes.length == 0) {
            program.awaitSuccess();
            return new Piece(offset, bytes, settings);
        }
        // The program has read all grants and policies before it writes. They must name only roles that a load will make.
        if (offset == 0 && !logins.equals(logins())) {
            throw new IOException("a login was added or removed as the dump began");
        }
        Piece piece = new Piece(offset, bytes, List.of(), offset == 0 ? logins : Map.of());
        offset = piece.endOffset();
        return piece;
    }

    /** The archive has them too, but pg_restore applies them only to a database that it makes itself, under the old name. */
    private List<String> settings() throws SQLException {
        try (Connection connection = admin.in("postgres").connect(job);
                PreparedStatement query = connection.prepareStatement("""
                        select setconfig from pg_db_role_setting join pg_database on oid = setdatabase
                        where setrole = 0 and datname = ?""")) {
            query.setString(1, admin.database());
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? List.of((String[]) row.getArray(1).getArray()) : List.of();
            }
        }
    }

    /** Those of which the server has a role. The catalog may have more or fewer by now. */
    private Map<String, String> logins() throws SQLException {
        try (Connection connection = admin.in("postgres").connect(job);
                PreparedStatement query = connection.prepareStatement("""
                        select split_part(rolname, '.', 2), coalesce(max(shobj_description(oid, 'pg_authid')), '')
                        from pg_roles where starts_with(rolname, ? || '.') group by 1""")) {
            query.setString(1, admin.database());
            Map<String, String> ids = new TreeMap<>();
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    ids.put(row.getString(1), row.getString(2));
                }
            }
            return ids;
        }
    }
}
