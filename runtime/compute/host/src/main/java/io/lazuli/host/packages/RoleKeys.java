package io.lazuli.host.packages;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.host.DatabaseRef;
import io.lazuli.host.packages.InvalidPackageException.Code;
import io.lazuli.kernel.config.Spelling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The keys of a role in {@code service.conf} that can be set by hand, in the place of the package's values. Pure. */
public final class RoleKeys {

    /** In the place of a role, for a key at the top. */
    static final String ALL_ROLES = "*";

    /** They were checked against the package's files when it was stored. */
    private static final Set<String> OF_CODE = Set.of(
            "kind", "class", "command", WebConf.WAR, WebConf.SITE, "isolation", "http", "state", "heartbeat",
            "required-settings");
    private static final Map<String, String> WITH_OWN_FLAG =
            Map.of("instances", "--count", "memory", "--memory", "routes", "--route", "settings", "--set");

    /** In alphabetical order. */
    public static final List<String> SETTABLE = ServiceConf.ROLE_KEYS.stream()
            .filter(key -> !OF_CODE.contains(key) && !WITH_OWN_FLAG.containsKey(key))
            .flatMap(key -> SizingConf.BLOCKS.containsKey(key)
                    ? SizingConf.BLOCKS.get(key).stream().map(inner -> key + "." + inner) : Stream.of(key))
            .sorted().toList();

    private RoleKeys() {}

    /** @param keys by role, then by key; the roles are those of {@code root}. HOCON reads numbers and durations from texts. */
    static ConfigObject applied(ConfigObject root, Map<String, Map<String, String>> keys) throws InvalidPackageException {
        ConfigObject result = root;
        for (Map.Entry<String, Map<String, String>> role : new TreeMap<>(keys).entrySet()) {
            for (Map.Entry<String, String> key : new TreeMap<>(role.getValue()).entrySet()) {
                if (role.getKey().equals(ALL_ROLES) && key.getKey().equals(DatabaseConf.KEY)) {
                    result = result.withValue(
                            DatabaseConf.KEY, ConfigValueFactory.fromIterable(DatabaseConf.names(key.getValue()), "--key"));
                    continue;
                }
                if (role.getKey().equals(ALL_ROLES) && key.getKey().startsWith(DatabaseRef.BINDING)) {
                    // No service.conf can have it, so DatabaseConf takes it from the keys.
                    continue;
                }
                checkName(key.getKey());
                result = result.toConfig().withValue(ConfigUtil.joinPath("roles", role.getKey()) + "." + key.getKey(),
                        ConfigValueFactory.fromAnyRef(key.getValue(), "--key")).root();
            }
        }
        return result;
    }

    private static void checkName(String key) throws InvalidPackageException {
        if (SETTABLE.contains(key)) {
            return;
        }
        String problem;
        if (key.equals(DatabaseConf.KEY) || key.equals("database")) {
            problem = "is no key of one role; write --key databases=NAME, which applies to all roles";
        } else if (OF_CODE.contains(key)) {
            problem = "belongs to the code of a role, so only its service.conf can set it";
        } else if (WITH_OWN_FLAG.containsKey(key)) {
            problem = "has an option of its own: " + WITH_OWN_FLAG.get(key);
        } else if (SizingConf.BLOCKS.containsKey(key)) {
            problem = "is a block of keys; these can be set: "
                    + String.join(", ", SETTABLE.stream().filter(inner -> inner.startsWith(key + ".")).toList());
        } else {
            Optional<String> meant = Spelling.nearest(key, SETTABLE);
            problem = "is no key of a role"
                    + (meant.isPresent() ? Spelling.hint(meant) : "; these can be set: " + String.join(", ", SETTABLE));
        }
        throw new InvalidPackageException(Code.INVALID_SERVICE_CONF, "'" + key + "' " + problem);
    }
}
