package io.lazuli.database.engine;

import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ServerSetting;
import io.lazuli.database.model.StartSettings;
import io.lazuli.kernel.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a server's configuration is now, and the text of its files. */
final class ServerConfig {

    /** For the agent, other copies and backups. */
    static final int ADMIN_CONNECTIONS = 12;
    /** Those of the copy's thread, of its probe, and of the markers in its log. They count against the unreserved ones. */
    private static final int KEPT_CONNECTIONS = 3;
    static final long SCARCE_TEMP_BYTES = 16L << 20;

    /** The library that counts the time of statements. */
    static final String STATISTICS = "pg_stat_statements";

    private static final long SCARCE_WAL_BYTES = 128L << 20;
    /** A standby has this name in force, so that commits wait from the first moment of its promotion. */
    private static final List<String> NOBODY = List.of("no standby");
    /** A standby pauses once for each timeline that it passes. A reload or a promotion ends a pause. */
    private static final int EAGER_RETRY_MILLIS = 50;
    private static final int FOLLOWING_RETRY_MILLIS = 1000;
    private static final int FENCED_RETRY_MILLIS = 30_000;
    private static final String FIXED = """
            # Lazuli writes this file at each start and change. Edits are lost.
            unix_socket_directories = ''
            password_encryption = 'scram-sha-256'
            restart_after_crash = off
            wal_level = replica
            hot_standby = on
            max_wal_senders = 16
            max_replication_slots = 16
            max_logical_replication_workers = 0
            min_wal_size = 32MB
            wal_sender_timeout = 10s
            wal_receiver_timeout = 10s
            wal_receiver_status_interval = 1s
            tcp_keepalives_idle = 30
            tcp_keepalives_interval = 10
            tcp_keepalives_count = 3
            timezone = 'UTC'
            log_timezone = 'UTC'
            lc_messages = 'C'
            log_line_prefix = '%m %u [%p] '
            pg_stat_statements.track_utility = off
            default_text_search_config = 'pg_catalog.english'
            """;

    /** Where a standby gets its WAL. */
    record Feed(String conninfo, String slot) {
        static final Feed NONE = new Feed("", "");
    }

    final EngineSettings settings;
    private final String database;
    private final LongUnaryOperator heldWalBytes;
    private final BooleanSupplier hasExtensionList;
    private long keptWalBytes;

    /** Any thread may read it. It is empty for a seed. */
    volatile Optional<Definition> definition = Optional.empty();
    /** Any thread may read it. */
    volatile StartSettings started = StartSettings.NONE;
    Map<String, String> extensionSettings = Map.of();
    String listenHost = "";
    int port;
    int maxConnections;
    Feed feed;
    boolean retriesEagerly;
    List<String> synchronous;
    boolean diskIsScarce;
    boolean admitsUsers;
    boolean loadsStatistics;

    /** @param heldWalBytes for the archive, by the end of the server's WAL. That end is 0 while it is unknown */
    ServerConfig(EngineSettings settings, String database, LongUnaryOperator heldWalBytes, BooleanSupplier hasExtensionList) {
        this.hasExtensionList = hasExtensionList;
        this.heldWalBytes = heldWalBytes;
        this.settings = settings;
        this.database = database;
        reset(Feed.NONE, 0);
    }

    /** As a standby starts. Connections beyond this node's setting are reserved, so users get no more than that. */
    void reset(Feed newFeed, int primaryMaxConnections) {
        maxConnections = Math.max(userConnections() + ADMIN_CONNECTIONS, primaryMaxConnections);
        feed = newFeed;
        retriesEagerly = true;
        synchronous = NOBODY;
        diskIsScarce = false;
        admitsUsers = true;
        loadsStatistics = false;
        holdWal(0);
    }

    DatabaseOptions options() {
        return definition.map(Definition::options).orElse(DatabaseOptions.NONE);
    }

    /** A restore needs all that its database had, whatever the cloud's list says by now. */
    List<String> allowedExtensions() {
        if (!hasExtensionList.getAsBoolean()) {
            return List.of();
        }
        return definition.filter(known -> known.life() == Definition.Life.HIDDEN).map(Definition::options)
                .map(hidden -> Stream.concat(hidden.allowedExtensions().stream(), hidden.extensions().stream()).toList())
                .orElse(options().allowedExtensions());
    }

    int userConnections() {
        return Optional.ofNullable(started.values().get(ServerSetting.MAX_CONNECTIONS.key())).map(Integer::parseInt)
                .orElse(settings.maxConnections());
    }

    /** Returns whether the text changes. An archive may hold as much as a standby that is away. */
    boolean holdWal(long endLsn) {
        long before = keptWalBytes;
        keptWalBytes =
                Math.max(settings.minKeptWalBytes(), Math.min(settings.maxSlotWalBytes(), heldWalBytes.applyAsLong(endLsn)));
        return keptWalBytes != before;
    }

    boolean follows() {
        return !feed.equals(Feed.NONE);
    }

    /** @param generation tells a session which text it has read */
    String text(long generation) {
        int followingRetryMillis = retriesEagerly ? EAGER_RETRY_MILLIS : FOLLOWING_RETRY_MILLIS;
        return FIXED + line("lazuli.generation", generation)
                + line("listen_addresses", listenHost)
                + line("port", port == 0 ? settings.firstPort() : port)
                + line("max_connections", maxConnections)
                + line("superuser_reserved_connections", maxConnections - userConnections() - KEPT_CONNECTIONS)
                + line("shared_preload_libraries", loadsStatistics ? STATISTICS : "")
                + line("shared_buffers",
                        started.values().getOrDefault(ServerSetting.SHARED_BUFFERS.key(), settings.sharedBuffersBytes() + "B"))
                + Stream.concat(extensionSettings.entrySet().stream(), options().settings().entrySet().stream()
                        .filter(setting -> !ServerSetting.of(setting.getKey()).needsRestart()))
                        .map(setting -> line(setting.getKey(), setting.getValue())).collect(Collectors.joining())
                + line("max_wal_size", Math.min(settings.maxWalBytes(), diskIsScarce ? SCARCE_WAL_BYTES : Long.MAX_VALUE) + "B")
                + line("max_slot_wal_keep_size", settings.maxSlotWalBytes() + "B")
                + line("wal_keep_size", keptWalBytes + "B")
                + line("primary_conninfo", feed.conninfo())
                + line("primary_slot_name", feed.slot())
                + line("wal_retrieve_retry_interval", follows() ? followingRetryMillis : FENCED_RETRY_MILLIS)
                + line("synchronous_standby_names", synchronous.isEmpty() ? ""
                        : synchronous.stream().map(AdminSession::identifier).collect(Collectors.joining(", ", "ANY 1 (", ")")))
                + line("default_transaction_read_only", diskIsScarce)
                + line("temp_file_limit", diskIsScarce ? SCARCE_TEMP_BYTES + "B" : "-1");
    }

    String hbaText() {
        String method = admitsUsers ? "scram-sha-256" : "reject";
        return """
                host all,replication %s all scram-sha-256
                host "%s" all all %s
                """.formatted(Definition.ADMIN, database, method) + (!options().scratch() ? "" : """
                host postgres,template0,template1 all all reject
                host all "%s","%s" all %s
                """.formatted(Definition.login(database, 0), Definition.login(database, 1), method));
    }

    /** It has no password, because the server logs it. libpq reads that from a file. */
    static String conninfo(HostPort server, String applicationName) {
        return "host=" + quoted(server.host().replaceAll("[\\[\\]]", "")) + " port=" + server.port() + " user=" + Definition.ADMIN
                + " dbname=postgres application_name=" + quoted(applicationName) + " sslmode=disable gssencmode=disable"
                + " connect_timeout=10 keepalives_idle=10 keepalives_interval=5 keepalives_count=3";
    }

    private static String line(String name, Object value) {
        return name + " = " + quoted(value.toString()) + "\n";
    }

    /** Configuration files and libpq have the same escapes. */
    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
