package io.lazuli.database.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Reads one snapshot of a database. It takes the superuser, because row-level security can hide rows even from their owner. */
record Dump(Path pgDump, Login admin) implements Job.Work {

    /** For a table that another session has locked exclusively. */
    private static final Duration MAX_LOCK_WAIT = Duration.ofMinutes(5);

    @Override
    public void run(Job job) throws IOException, SQLException, InterruptedException {
        List<String> settings = settings(job);
        ClientProgram program = ClientProgram.start(job, pgDump, admin, "--format=custom", "--compress=1", "--encoding=UTF8",
                "--role=" + admin.user(), "--lock-wait-timeout=" + MAX_LOCK_WAIT.toMillis());
        long offset = 0;
        try (InputStream archive = program.process().getInputStream()) {
            byte[] bytes = archive.readNBytes(Piece.MAX_BYTES);
            while (bytes.length > 0) {
                job.give(new Piece(offset, bytes, List.of()));
                offset += bytes.length;
                bytes = archive.readNBytes(Piece.MAX_BYTES);
            }
        }
        program.awaitSuccess();
        job.give(new Piece(offset, new byte[0], settings));
    }

    /** The archive has them too, but pg_restore applies them only to a database that it makes itself, under the old name. */
    private List<String> settings(Job job) throws SQLException {
        try (Connection connection = new Login(admin.server(), "postgres", admin.user(), admin.password()).connect(job);
                PreparedStatement query = connection.prepareStatement("""
                        select setconfig from pg_db_role_setting join pg_database on oid = setdatabase
                        where setrole = 0 and datname = ?""")) {
            query.setString(1, admin.database());
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? List.of((String[]) row.getArray(1).getArray()) : List.of();
            }
        }
    }
}
