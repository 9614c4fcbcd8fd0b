package io.lazuli.spec.role;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The settings that tell a role of its databases. A program gets them as variables. Pure. */
public final class DatabaseVariables {

    /** Each of these decides alone which server a driver connects to. */
    public static final List<String> ADDRESSES = List.of("DATABASE_URL", "PGHOST", "SPRING_DATASOURCE_URL");

    private DatabaseVariables() {}

    /** @param ownSettings the names of the role's settings, which are left out */
    public static Map<String, String> of(List<DatabaseAccess> databases, Set<String> ownSettings) {
        Map<String, String> variables = new TreeMap<>();
        databases.stream().findFirst().ifPresent(first -> {
            variables.putAll(Map.of("DATABASE_URL", first.url(),
                    "PGHOST", first.host(), "PGPORT", Integer.toString(first.port()), "PGDATABASE", first.name(),
                    "PGUSER", first.user(), "PGPASSWORD", first.password(), "SPRING_DATASOURCE_URL", first.jdbcUrl(),
                    "SPRING_DATASOURCE_USERNAME", first.user(), "SPRING_DATASOURCE_PASSWORD", first.password()));
            first.parameters().forEach((name, value) -> variables.put("PG" + spelled(name), value));
        });
        for (DatabaseAccess database : databases) {
            variables.put(spelled(database.knownAs()) + "_DATABASE_URL", database.url());
            variables.put(spelled(database.knownAs()) + "_JDBC_URL", database.jdbcUrlWithLogin());
        }
        ownSettings.forEach(name -> variables.remove(replacedBy(name)));
        return variables;
    }

    /** The names that a role gets on any node. */
    public static Set<String> names(List<DatabaseRef> databases, Set<String> ownSettings) {
        return of(databases.stream().map(named -> new DatabaseAccess(named.knownAs(), "", 0, "", "", Map.of())).toList(),
                ownSettings).keySet();
    }

    /** Those of {@link #names} whose values have a password. */
    public static Set<String> secretNames(List<DatabaseRef> databases, Set<String> ownSettings) {
        return names(databases, ownSettings).stream().filter(name -> name.matches(".*(PASSWORD|DATABASE_URL|JDBC_URL)"))
                .collect(Collectors.toSet());
    }

    /** The variable whose place a setting takes. Spring reads a property under both spellings. */
    public static String replacedBy(String setting) {
        return setting.startsWith("spring.datasource.") ? spelled(setting) : setting;
    }

    /** A name as a part of a variable's name. */
    public static String spelled(String name) {
        return name.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
    }
}
