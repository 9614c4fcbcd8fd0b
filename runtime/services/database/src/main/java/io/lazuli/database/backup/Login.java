package io.lazuli.database.backup;

import io.lazuli.database.model.Definition;
import io.lazuli.kernel.HostPort;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.postgresql.ds.PGSimpleDataSource;

/** The way of one role into one database, for the driver and for PostgreSQL's programs. */
record Login(HostPort server, String database, String user, String password) {

    private static final int CONNECT_TIMEOUT_SECONDS = 30;
    /** They outrank what the owner has set for the database. */
    private static final String OPTIONS = "-c synchronous_commit=on -c statement_timeout=0 -c lock_timeout=0"
            + " -c idle_session_timeout=0 -c client_min_messages=error -c role=none -c local_preload_libraries=";
    /** The log of slow statements would show the verifier of a password. Only the superuser may switch it off. */
    private static final String ADMIN_OPTIONS = OPTIONS + " -c search_path=pg_catalog -c log_min_duration_statement=-1";

    Login in(String otherDatabase) {
        return new Login(server, otherDatabase, user, password);
    }

    /** The connection ends with the job. */
    Connection connect(Job job) throws SQLException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setServerNames(new String[] {server.host().contains(":") ? "[" + server.host() + "]" : server.host()});
        source.setPortNumbers(new int[] {server.port()});
        source.setDatabaseName(database);
        source.setOptions(options());
        source.setSslMode("disable");
        source.setLoginTimeout(CONNECT_TIMEOUT_SECONDS);
        Connection connection = source.getConnection(user, password);
        job.own(() -> connection.abort(Thread::startVirtualThread));
        return connection;
    }

    Map<String, String> environment() {
        return Map.of("PGHOST", server.host(), "PGPORT", Integer.toString(server.port()), "PGUSER", user, "PGPASSWORD", password,
                "PGOPTIONS", options(), "PGSSLMODE", "disable", "PGGSSENCMODE", "disable", "LC_ALL", "C",
                "PGCONNECT_TIMEOUT", Integer.toString(CONNECT_TIMEOUT_SECONDS));
    }

    private String options() {
        return user.equals(Definition.ADMIN) ? ADMIN_OPTIONS : OPTIONS;
    }

    @Override
    public String toString() {
        return user + " in " + database;
    }
}
