package io.lazuli.database.backup;

import static io.lazuli.database.backup.LoadRoles.LOADER;
import static io.lazuli.database.backup.Sql.execute;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.database.model.Definition;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.postgresql.PGConnection;

/**
 * Fills a hidden database from an archive. That runs code of the database's users, so a temporary login does it which has only
 * their rights.
 *
 * @param dumpedName of the database that the archive was made of
 * @param partial whether it goes on after a statement has failed
 * @param allowExtensions returns when the database may create these
 */
record Load(Job job, Path pgRestore, Login admin, String dumpedName, boolean partial, Consumer<List<String>> allowExtensions) {

    private static final int PROBE_TIMEOUT_SECONDS = 10;
    /** What pg_restore has left out, and as many settings. */
    private static final int MAX_MISSING = 2 * Omissions.MAX_LISTED;
    /** They name roles, and would let the superuser's session take back its rights. */
    private static final Set<String> OMITTED_SETTINGS = Set.of("role", "session_authorization");
    /**
     * An archive empties {@code search_path}, which fails each index and check whose function names something without its schema.
     * So each function gets the path for the time of the load. For the archive's own statements it would change what they mean.
     *
     * <p>An archive also fills the configuration tables of extensions, such as {@code spatial_ref_sys}, which belong to the
     * superuser. {@code pg_write_all_data} would give too much: it writes {@code pg_authid} through the view {@code pg_group}.
     */
    private static final String TRIGGER = """
            create function pg_catalog.%1$s() returns event_trigger language plpgsql security definer
            set search_path = pg_catalog, pg_temp set lazuli.path = %2$s as $$
            declare
                item record;
            begin
                update pg_proc set proconfig = proconfig || current_setting('lazuli.path')
                where oid in (select objid from pg_event_trigger_ddl_commands()
                              where classid = 'pg_proc'::regclass and not in_extension
                              union select d.objid from pg_event_trigger_ddl_commands() made join pg_depend d
                              on d.refclassid = made.classid and d.refobjid = made.objid and d.classid = 'pg_proc'::regclass
                              and deptype = 'e')
                      and probin is null and prosqlbody is null and not (prosecdef and tg_tag = 'CREATE EXTENSION')
                      and not exists (select from unnest(proconfig) setting where setting ~* '^search_path=');
                for item in select c.oid::regclass as name, relkind from pg_extension join pg_class c on c.oid = any (extconfig)
                            where tg_tag = 'CREATE EXTENSION'
                loop
                    execute 'grant ' || case item.relkind when 'S' then 'update' else 'insert' end || ' on ' || item.name
                        || ' to %1$s';
                end loop;
            end $$;
            create event trigger %1$s on ddl_command_end when tag in ('CREATE EXTENSION', 'CREATE FUNCTION')
            execute function %1$s()
            """;
    private static final String END_OF_TRIGGER = """
            drop function pg_catalog.%1$s() cascade;
            update pg_proc set proconfig = nullif(array_remove(proconfig, %2$s), '{}') where %2$s = any (proconfig);
            """;

    /** Looks at a load that lacks something, before it is completed. It may throw. */
    interface Review {
        Review NONE = (unprivileged, missing) -> {};

        void of(Connection unprivileged, List<String> missing) throws IOException, SQLException;
    }

    /** Returns what is missing, as {@link Omissions} names it. That is nothing unless the load is partial. */
    List<String> run(Piece.Source pieces, Review review) throws IOException, SQLException, InterruptedException {
        try (Connection connection = admin.connect(job)) {
            try {
                return load(connection, pieces, review);
            } catch (IOException | SQLException e) {
                if (connection.isValid(PROBE_TIMEOUT_SECONDS)) {
                    throw e;
                }
                throw new BackupException(Reason.GONE, "its primary has ended during the restore", e);
            }
        }
    }

    private List<String> load(Connection connection, Piece.Source pieces, Review review)
            throws IOException, SQLException, InterruptedException {
        Piece first = pieces.next();
        LoadRoles roles = new LoadRoles(admin.database(), dumpedName, first.logins());
        Login loader = new Login(admin.server(), admin.database(), LOADER, UUID.randomUUID().toString());
        // The last schema does not exist. It tells this setting from any that the archive has.
        String path = Sql.literal(
                "search_path=" + Sql.identifiers(SearchPath.of(first.bytes(), Definition.owner(dumpedName))) + ", " + LOADER);
        execute(connection, roles.making() + "; " + TRIGGER.formatted(LOADER, path) + "; alter role " + LOADER
                + " set search_path = pg_catalog");
        connection.unwrap(PGConnection.class).alterUserPassword(LOADER, loader.password().toCharArray(), "scram-sha-256");
        List<String> missing = new ArrayList<>();
        List<String> settings = restore(loader, first, pieces, missing);
        try (Connection unprivileged = loader.connect(job)) {
            if (!missing.isEmpty()) {
                review.of(unprivileged, missing);
            }
            try {
                execute(unprivileged, "analyze");
            } catch (SQLException e) {
                omit("ANALYZE", e, missing);
            }
        }
        apply(connection, settings, missing);
        // The commit waits until a standby has all of the load.
        execute(connection, END_OF_TRIGGER.formatted(LOADER, path) + roles.handingOver());
        return missing;
    }

    /** Returns the settings. Materialized views are filled as their owner sees the rows. */
    private List<String> restore(Login loader, Piece first, Piece.Source pieces, List<String> missing)
            throws IOException, SQLException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("--format=custom", "--enable-row-security"));
        if (!partial) {
            arguments.add("--exit-on-error");
        }
        ClientProgram program = ClientProgram.start(job, pgRestore, loader, arguments.toArray(String[]::new));
        TableOfContents contents = new TableOfContents();
        Piece piece = first;
        // The program may end early: by an error, or because the last rows are of a table that a partial load lacks.
        for (boolean reads = true; !piece.isLast(); piece = pieces.next()) {
            List<String> known = contents.extensions();
            byte[] bytes = contents.rewrite(piece.bytes());
            if (!contents.extensions().equals(known)) {
                allowExtensions.accept(contents.extensions());
            }
            if (reads && !program.feed(bytes)) {
                reads = false;
                program.awaitOmissions(partial);
            }
        }
        program.feed(contents.rest());
        missing.addAll(program.awaitOmissions(partial));
        return piece.settings();
    }

    private void apply(Connection connection, List<String> settings, List<String> missing) throws SQLException {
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
                    try {
                        keep.execute();
                    } catch (SQLException e) {
                        omit("ALTER DATABASE SET " + parts[0], e, missing);
                    }
                }
            }
        }
        execute(connection, "reset role");
    }

    private void omit(String statement, SQLException failure, List<String> missing) throws SQLException {
        if (!partial || missing.size() >= MAX_MISSING) {
            throw failure;
        }
        missing.add(Omissions.line(statement, failure.getMessage().lines().findFirst().orElse("")));
    }
}
