package io.lazuli.database.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.database.model.Definition;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.postgresql.PGConnection;

/**
 * Fills a hidden database from an archive. That runs code of the database's users, so a temporary login does it which has only
 * their rights. Meanwhile the roles have the names that the archive knows, so owners, grants and policies survive a new name.
 *
 * @param dumpedName of the database that the archive was made of
 */
record Load(Path pgRestore, Login admin, String dumpedName) implements Job.Work {

    private static final String LOADER = "lazuli_restore";
    private static final int PROBE_TIMEOUT_SECONDS = 10;
    /** They name roles, and would let the superuser's session take back its rights. */
    private static final Set<String> OMITTED_SETTINGS = Set.of("role", "session_authorization");

    @Override
    public void run(Job job) throws IOException, SQLException, InterruptedException {
        try (Connection connection = admin.connect(job)) {
            try {
                load(job, connection);
            } catch (IOException | SQLException e) {
                if (connection.isValid(PROBE_TIMEOUT_SECONDS)) {
                    throw e;
                }
                throw new BackupException(Reason.GONE, "its primary has ended during the restore", e);
            }
        }
    }

    private void load(Job job, Connection connection) throws IOException, SQLException, InterruptedException {
        Login loader = new Login(admin.server(), admin.database(), LOADER, UUID.randomUUID().toString());
        execute(connection, "create role " + LOADER + " login in role " + String.join(", ", roles(admin.database())) + ";"
                + renaming(admin.database(), dumpedName));
        connection.unwrap(PGConnection.class).alterUserPassword(LOADER, loader.password().toCharArray(), "scram-sha-256");
        List<String> settings = restore(job, loader);
        try (Connection unprivileged = loader.connect(job)) {
            execute(unprivileged, "analyze");
        }
        apply(connection, settings);
        // An archive does not name the owners of extensions. The commit waits until a standby has all of the load.
        execute(connection, "reassign owned by " + LOADER + " to " + roles(dumpedName).getFirst() + "; drop owned by " + LOADER
                + "; drop role " + LOADER + ";" + renaming(dumpedName, admin.database()));
    }

    /** Returns the settings. Materialized views are filled as their owner sees the rows. */
    private List<String> restore(Job job, Login loader) throws IOException, InterruptedException {
        ClientProgram program = ClientProgram.start(job, pgRestore, loader,
                "--format=custom", "--exit-on-error", "--enable-row-security");
        Piece piece = job.take();
        try (OutputStream archive = program.process().getOutputStream()) {
            while (!piece.isLast()) {
                archive.write(piece.bytes());
                piece = job.take();
            }
        } catch (IOException brokenPipe) {
            program.awaitSuccess();
            throw brokenPipe;
        }
        program.awaitSuccess();
        return piece.settings();
    }

    private static void apply(Connection connection, List<String> settings) throws SQLException {
        // The validator loads the libraries of extensions, which define settings. FROM CURRENT keeps the quotes in lists.
        execute(connection, """
                select fmgr_c_validator(min(oid)) from pg_proc
                where probin is not null and pronamespace <> 'pg_catalog'::regnamespace group by probin;
                create function pg_temp.keep(name text, value text) returns void language plpgsql as $$
                declare
                    command text := format('alter database %I set %I from current', current_database(), name);
                begin
                    perform set_config(name, value, true);
                    execute command;
                end $$;
                set role\s""" + LOADER);
        try (PreparedStatement keep = connection.prepareStatement("select pg_temp.keep(?, ?)")) {
            for (String setting : settings) {
                String[] parts = setting.split("=", 2);
                if (OMITTED_SETTINGS.stream().noneMatch(parts[0]::equalsIgnoreCase)) {
                    keep.setString(1, parts[0]);
                    keep.setString(2, parts[1]);
                    keep.execute();
                }
            }
        }
        execute(connection, "reset role");
    }

    /** The server's agent makes the roles that it misses. Those give way. */
    private static String renaming(String from, String to) {
        StringBuilder sql = new StringBuilder();
        for (int i = 0; !from.equals(to) && i < roles(from).size(); i++) {
            sql.append("drop role if exists %2$s; alter role %1$s rename to %2$s;"
                    .formatted(roles(from).get(i), roles(to).get(i)));
        }
        return sql.toString();
    }

    /** Quoted, with the owner first. */
    private static List<String> roles(String database) {
        return Stream.of(Definition.owner(database), Definition.login(database, 0), Definition.login(database, 1))
                .map(role -> "\"" + role.replace("\"", "\"\"") + "\"").toList();
    }

    /** The statements are one transaction. */
    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
