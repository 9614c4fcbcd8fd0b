package io.lazuli.host.packages;

import io.lazuli.host.DatabaseRef;
import io.lazuli.host.DatabaseVariables;
import io.lazuli.kernel.SettingsReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the key {@code databases}, which stands at the top of a {@code service.conf} and applies to all roles. */
final class DatabaseConf {

    static final String KEY = "databases";

    private static final int MAX_DATABASES = 8;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,39}");

    private DatabaseConf() {}

    static List<RoleManifest> added(SettingsReader top, List<RoleManifest> roles) {
        List<String> names = top.has(KEY) ? top.strings(KEY) : List.of();
        if (names.size() > MAX_DATABASES) {
            throw top.wrong(KEY, "can have at most " + MAX_DATABASES + " names, not " + names.size());
        }
        Map<String, String> byVariable = new HashMap<>();
        for (String name : names) {
            if (!NAME.matcher(name).matches()) {
                throw top.wrong(KEY, "a name has 1 to 40 characters: a-z first, then also 0-9, '_' and '-'; not '" + name + "'");
            }
            String earlier = byVariable.put(DatabaseVariables.spelled(name), name);
            if (earlier != null) {
                throw top.wrong(KEY, earlier.equals(name) ? "names '" + name + "' twice"
                        : "'" + earlier + "' and '" + name + "' would get the same variables");
            }
        }
        List<DatabaseRef> databases = names.stream().map(DatabaseRef::unpinned).toList();
        return roles.stream().map(role -> role.withOptions(role.options().withDatabases(databases))).toList();
    }

    /** Of a key that is set by hand: {@code shop,audit}, or a list as in the file. */
    static List<String> names(String text) {
        return Stream.of(text.strip().replaceFirst("^\\[(.*)]$", "$1").split(","))
                .map(name -> name.strip().replaceFirst("^\"(.*)\"$", "$1")).filter(name -> !name.isEmpty()).toList();
    }
}
