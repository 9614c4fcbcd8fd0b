package io.lazuli.spec.role;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How code on this node reaches one SQL database. It never leaves the node.
 *
 * @param parameters those that libpq and the JDBC driver share, such as {@code sslmode}
 * @param knownAs the name that the code has for it
 */
public record DatabaseAccess(
        String name, String host, int port, String user, String password, Map<String, String> parameters, String knownAs) {

    public DatabaseAccess {
        parameters = Map.copyOf(parameters);
    }

    /** Known by its own name. */
    public DatabaseAccess(String name, String host, int port, String user, String password, Map<String, String> parameters) {
        this(name, host, port, user, password, parameters, name);
    }

    public DatabaseAccess as(String other) {
        return new DatabaseAccess(name, host, port, user, password, parameters, other);
    }

    /** For code that finds the file of trusted certificates elsewhere. */
    public DatabaseAccess withRootsAt(Path file) {
        Map<String, String> changed = new HashMap<>(parameters);
        changed.replace("sslrootcert", file.toString());
        return new DatabaseAccess(name, host, port, user, password, changed, knownAs);
    }

    public String url() {
        return "postgresql://" + encoded(user) + ":" + encoded(password) + "@" + location(parameters);
    }

    /** Without the login. */
    public String jdbcUrl() {
        return "jdbc:postgresql://" + location(parameters);
    }

    public String jdbcUrlWithLogin() {
        Map<String, String> all = new HashMap<>(parameters);
        all.putAll(Map.of("user", user, "password", password));
        return "jdbc:postgresql://" + location(all);
    }

    /** The password as it is, and as the URLs have it. */
    public List<String> passwordForms() {
        return List.of(password, encoded(password));
    }

    private String location(Map<String, String> query) {
        boolean bareIpv6 = host.contains(":") && !host.startsWith("[");
        return (bareIpv6 ? "[" + host + "]" : host) + ":" + port + "/" + name + (query.isEmpty() ? "" : "?")
                + new TreeMap<>(query).entrySet().stream().map(one -> one.getKey() + "=" + encoded(one.getValue()))
                        .collect(Collectors.joining("&"));
    }

    /** libpq does not take a plus for a space. */
    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Without the password. */
    @Override
    public String toString() {
        return jdbcUrl();
    }
}
