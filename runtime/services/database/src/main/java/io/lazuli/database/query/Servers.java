package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ReaderLogin;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.routes.DatabaseOperations.Named;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Finds the servers of a database, and logs in to them. All methods block. */
record Servers(Databases databases, Supervisors supervisors, ServerLinks links, Supplier<FormatLevel> level) {

    /** The server's own limit is for a node that has died, so it comes later than the node's. */
    private static final Duration BACKSTOP_DELAY = Duration.ofSeconds(10);

    /** They outrank what the owner has set for the database, so a value has the same text everywhere. */
    private static final Map<String, String> OF_READERS = Map.ofEntries(Map.entry("user", ReaderLogin.NAME),
            Map.entry("application_name", "lazuli query"), Map.entry("role", "none"), Map.entry("client_encoding", "UTF8"),
            Map.entry("DateStyle", "ISO, MDY"), Map.entry("IntervalStyle", "postgres"), Map.entry("TimeZone", "UTC"),
            Map.entry("extra_float_digits", "1"), Map.entry("bytea_output", "hex"),
            Map.entry("client_min_messages", "error"), Map.entry("default_transaction_isolation", "read committed"),
            Map.entry("idle_session_timeout", "0"), Map.entry("exit_on_error", "off"),
            Map.entry("client_connection_check_interval", "1s"), Map.entry("max_parallel_workers_per_gather", "0"),
            Map.entry("synchronize_seqscans", "off"), Map.entry("standard_conforming_strings", "on"));

    private static final Map<String, String> OF_ADMIN = Map.of("user", Definition.ADMIN, "database", "postgres",
            "application_name", "lazuli", "search_path", "pg_catalog", "synchronous_commit", "local",
            "default_transaction_read_only", "off", "statement_timeout", "10s");

    /** A database with its serving primary. */
    record Found(Definition definition, Upstream primary) {}

    Found find(Named database) {
        if (!level.get().hasReached(FormatLevel.REPORTS)) {
            throw ApiException.nodesTooOld("queries", FormatLevel.REPORTS);
        }
        Definition definition = databases.find(database.name()).map(Databases.Entry::definition)
                .filter(found -> database.admittedIn().map(found.project()::equals).orElse(true))
                .orElseThrow(() -> new DatabaseException(Reason.NOT_FOUND, "there is no database '" + database.name() + "'"));
        return new Found(definition, Blocking.await(supervisors.primary(definition.id())));
    }

    void logInReader(Session session, Found database, ServerAddress server, Duration limit) throws IOException {
        Map<String, String> settings = new HashMap<>(OF_READERS);
        String backstop = Long.toString(limit.plus(BACKSTOP_DELAY).toMillis());
        settings.putAll(Map.of("database", database.definition().name(), "statement_timeout", backstop,
                "idle_in_transaction_session_timeout", backstop));
        session.logIn(links.dial(server), settings, ReaderLogin.password(database.primary().password()));
    }

    /** To the database {@code postgres}, where no code of users is. */
    void logInAdmin(Session session, Found database, ServerAddress server) throws IOException {
        session.logIn(links.dial(server), OF_ADMIN, database.primary().password());
    }

    /** To the users' database, for statements that touch only {@code pg_catalog}. These settings outrank the owner's. */
    void logInAdminAmongUsers(Session session, Found database, ServerAddress server) throws IOException {
        Map<String, String> settings = new HashMap<>(OF_READERS);
        settings.putAll(OF_ADMIN);
        settings.putAll(Map.of("database", database.definition().name(), "lock_timeout", "2s", "local_preload_libraries", "",
                "idle_in_transaction_session_timeout", "10s"));
        session.logIn(links.dial(server), settings, database.primary().password());
    }
}
