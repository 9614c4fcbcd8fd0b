package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.DatabaseVariables;
import io.lazuli.spec.role.RoleManifest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the key {@code databases}, which stands at the top of a {@code service.conf} and applies to all roles. */
final class DatabaseConf {

    static final String KEY = "databases";

    private static final int MAX_DATABASES = 8;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,39}(\\.[a-z][a-z0-9_-]{0,19})?");

    private DatabaseConf() {}

    /** @param bindings the databases that stand in for some of the names */
    static List<RoleManifest> added(SettingsReader top, Map<String, String> bindings, List<RoleManifest> roles)
            throws InvalidPackageException {
        List<String> names = top.has(KEY) ? top.strings(KEY) : List.of();
        if (names.size() > MAX_DATABASES) {
            throw top.wrong(KEY, "can have at most " + MAX_DATABASES + " names, not " + names.size());
        }
        Map<String, String> byVariable = new HashMap<>();
        for (String written : names) {
            if (!NAME.matcher(written).matches()) {
                throw top.wrong(KEY, misnamed(written));
            }
            String name = DatabaseRef.unpinned(written).knownAs();
            String earlier = byVariable.put(DatabaseVariables.spelled(name), name);
            if (earlier != null) {
                throw top.wrong(KEY, earlier.equals(name) ? "names '" + name + "' twice"
                        : "'" + earlier + "' and '" + name + "' would get the same variables");
            }
        }
        List<DatabaseRef> named = names.stream().map(DatabaseRef::unpinned).toList();
        for (Map.Entry<String, String> binding : bindings.entrySet()) {
            check(binding.getKey(), binding.getValue(), named.stream().map(DatabaseRef::knownAs).toList());
        }
        List<DatabaseRef> databases =
                named.stream().map(ref -> ref.boundTo(bindings.getOrDefault(ref.knownAs(), ref.name()))).toList();
        return roles.stream().map(role -> role.withOptions(role.options().withDatabases(databases))).toList();
    }

    /** From the keys that are set by hand, by role. */
    static Map<String, String> bindings(Map<String, Map<String, String>> keys) {
        Map<String, String> bindings = new TreeMap<>();
        keys.getOrDefault(RoleKeys.ALL_ROLES, Map.of()).forEach((key, database) -> {
            if (key.startsWith(DatabaseRef.BINDING)) {
                bindings.put(key.substring(DatabaseRef.BINDING.length()), database);
            }
        });
        return bindings;
    }

    private static void check(String name, String database, List<String> names) throws InvalidPackageException {
        String option = "--database " + name + "=" + database;
        if (!names.contains(name)) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, option + " does not fit: the deployment's databases are "
                    + names + "; --key databases=NAME sets them, and --database " + name + "=" + name
                    + " takes an earlier binding back");
        }
        if (!NAME.matcher(database).matches()) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, option + ": " + misnamed(database));
        }
    }

    private static String misnamed(String name) {
        return "a name has 1 to 40 characters: a-z first, then also 0-9, '_' and '-'; not '" + name
                + "'. A dot and a login may follow it";
    }

    /** Of a key that is set by hand: {@code shop,audit}, or a list as in the file. */
    static List<String> names(String text) {
        return Stream.of(text.strip().replaceFirst("^\\[(.*)]$", "$1").split(","))
                .map(name -> name.strip().replaceFirst("^\"(.*)\"$", "$1")).filter(name -> !name.isEmpty()).toList();
    }
}
