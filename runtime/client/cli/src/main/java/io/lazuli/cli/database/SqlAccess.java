package io.lazuli.cli.database;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.net.certificate.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.postgresql.Driver;

/**
 * How a client of this machine connects to a database. It uses TLS if the address requires that, or offers it while the
 * management API is reached by HTTPS.
 *
 * @param roots with TLS, a temporary file of the certificates that the command line trusts
 */
record SqlAccess(DatabaseApi.Login login, DatabaseApi.Address address, Optional<Path> roots) implements AutoCloseable {

    /** Longer than the address holds a connection while the primary changes. */
    private static final String LOGIN_TIMEOUT_SECONDS = "60";

    /** They would lead psql to another server, or demand what the address does not offer. */
    private static final Pattern OF_OTHER_SERVERS =
            Pattern.compile("PG(HOSTADDR|SERVICE|SSL.*|GSS.*|REQUIRE.*|CHANNELBINDING|TARGETSESSIONATTRS)");

    static SqlAccess open(CloudCommand command, String name, boolean standby) throws IOException {
        AdminClient admin = command.admin();
        DatabaseApi.Login login = new DatabaseClient(admin, command.console()).login(name).value();
        DatabaseApi.Address address = standby ? login.address().forReading() : login.address();
        boolean https = admin.endpoints().stream().anyMatch(url -> url.startsWith("https:"));
        if (!address.requiresTls() && !(https && address.tls().equals("optional"))) {
            return new SqlAccess(login, address, Optional.empty());
        }
        Path roots = Files.createTempFile("lazuli-roots", ".pem");
        roots.toFile().deleteOnExit();
        return new SqlAccess(login, address, Optional.of(Files.writeString(roots, Pem.of(admin.trust().roots()))));
    }

    Connection connect() {
        Properties properties = new Properties();
        properties.putAll(Map.of("user", login.user(), "password", login.password(), "sslmode", sslMode(),
                "ApplicationName", "lazuli database query", "loginTimeout", LOGIN_TIMEOUT_SECONDS, "tcpKeepAlive", "true",
                "binaryTransfer", "false"));
        roots.ifPresent(file -> properties.setProperty("sslrootcert", file.toString()));
        String where = address.host() + ":" + address.port();
        try {
            return new Driver().connect("jdbc:postgresql://" + where + "/" + login.database(), properties);
        } catch (SQLException e) {
            throw new CliException("cannot connect to database " + login.database() + " at " + where + ": "
                    + (e.getCause() instanceof IOException cause ? cause.getMessage() : e.getMessage()));
        }
    }

    /** The given variables, with those that lead libpq to the database. */
    Map<String, String> environment(Map<String, String> given) {
        Map<String, String> variables = new HashMap<>(given);
        variables.keySet().removeIf(OF_OTHER_SERVERS.asMatchPredicate());
        variables.putAll(Map.of("PGHOST", address.host().replace("[", "").replace("]", ""),
                "PGPORT", Integer.toString(address.port()), "PGDATABASE", login.database(), "PGUSER", login.user(),
                "PGPASSWORD", login.password(), "PGSSLMODE", sslMode()));
        variables.putIfAbsent("PGCONNECT_TIMEOUT", LOGIN_TIMEOUT_SECONDS);
        roots.ifPresent(file -> variables.put("PGSSLROOTCERT", file.toString()));
        return variables;
    }

    private String sslMode() {
        return roots.isPresent() ? "verify-full" : "disable";
    }

    @Override
    public void close() throws IOException {
        if (roots.isPresent()) {
            Files.deleteIfExists(roots.get());
        }
    }
}
