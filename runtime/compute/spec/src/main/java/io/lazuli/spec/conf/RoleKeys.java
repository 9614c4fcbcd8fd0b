package io.lazuli.spec.conf;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.config.Spelling;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.hocon.HoconLimitException;
import io.lazuli.packing.hocon.HoconLimits;
import io.lazuli.packing.input.StoredInput;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.DatabaseRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys of a role in {@code service.conf} that can be set by hand, in the place of the package's values. Pure. */
public final class RoleKeys {

    /** In the place of a role, for a key at the top. */
    static final String ALL_ROLES = "*";

    private static final Pattern OF_HEALTH_CHECK = Pattern.compile("(?<entry>health-check)(?<inner>\\..*)?");

    /** In alphabetical order. */
    public static final List<String> SETTABLE = RoleKeyTable.ROWS.stream()
            .filter(key -> RoleKeyTable.named(key.name()).equals(Optional.of(key)) && key.option().equals(RoleKey.KEY_OPTION))
            .filter(key -> !key.isBlock() && !key.name().contains(".NAME."))
            .map(key -> key.entries().isPresent() ? key.name() + ".NAME" : key.name()).sorted().toList();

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
                if (!key.getKey().equals("command")
                        || !root.toConfig().hasPath(ConfigUtil.joinPath("roles", role.getKey(), "image"))) {
                    checkName(key.getKey());
                }
                if (isIdle(result, role.getKey(), key.getKey(), role.getValue())) {
                    continue;
                }
                result = with(result.toConfig(), ConfigUtil.joinPath("roles", role.getKey()) + ".", key.getKey(),
                        value(key.getKey(), key.getValue())).root();
            }
        }
        return result;
    }

    /**
     * Refuses new lists beyond their limits, which are wider once a key is stored. That includes a list that has no effect yet.
     *
     * @param keys by role, then by key
     * @param stored the same for the keys that the deployment has already
     */
    public static void checkNew(Map<String, Map<String, String>> keys, Map<String, Map<String, String>> stored)
            throws InvalidPackageException {
        for (Map.Entry<String, Map<String, String>> role : keys.entrySet()) {
            for (Map.Entry<String, String> key : role.getValue().entrySet()) {
                if (!key.getValue().equals(stored.getOrDefault(role.getKey(), Map.of()).get(key.getKey()))) {
                    value(key.getKey(), key.getValue());
                }
            }
        }
    }

    private static ConfigValue value(String key, String text) throws InvalidPackageException {
        if (RoleKeyTable.named(key).filter(row -> row.has(RoleKey.Trait.LIST_BY_HAND)).isEmpty()
                || !(text.isBlank() || text.strip().startsWith("["))) {
            return ConfigValueFactory.fromAnyRef(text, "--key");
        }
        try {
            HoconLimits limits = StoredInput.isOpen() ? HoconLimits.FILE : HoconLimits.VALUE;
            return ServiceConfText.parse("list = " + (text.isBlank() ? "[]" : text), "--key", limits).get("list");
        } catch (HoconLimitException e) {
            throw new InvalidPackageException(Code.INVALID_SERVICE_CONF, "'" + key + "' of " + e.getMessage());
        } catch (ConfigException e) {
            throw new InvalidPackageException(Code.INVALID_SERVICE_CONF, "'" + key + "' is no valid list; put each word in double"
                    + " quotes, as in --key 'ROLE." + key + "=[\"one\", \"two\"]'");
        }
    }

    /** A volume or health check that is turned on keeps the keys of its package. One that is off stays so despite other keys. */
    private static boolean isIdle(ConfigObject root, String role, String key, Map<String, String> keys) {
        Matcher block = (key.startsWith(ImageConf.HEALTH_CHECK) ? OF_HEALTH_CHECK : VolumeConf.OF_VOLUME).matcher(key);
        if (!block.matches()) {
            return false;
        }
        boolean on = VolumeConf.ON.contains(keys.getOrDefault(block.group("entry"), "on"));
        String path = ConfigUtil.joinPath("roles", role) + "." + key;
        return block.group("inner") != null ? !on
                : on && root.toConfig().hasPath(path) && root.toConfig().getValue(path) instanceof ConfigObject;
    }

    /** A public port is a number or a block. One of its keys never takes the place of the others. */
    private static Config with(Config all, String rolePrefix, String key, ConfigValue value) {
        Matcher header = ResponseHeaderConf.OF_HEADER.matcher(key);
        if (header.matches()) {
            return ResponseHeaderConf.without(all, rolePrefix + GatewayConf.RESPONSE_HEADERS, header.group(1))
                    .withValue(rolePrefix + key, value);
        }
        Matcher port = NetworkConf.OF_PORT.matcher(key);
        if (!key.startsWith(NetworkConf.PUBLISH) || !port.matches()) {
            return all.withValue(rolePrefix + key, value);
        }
        String entry = rolePrefix + port.group("entry");
        String number = entry + "." + NetworkConf.PORT;
        boolean isNumber = all.hasPath(entry) && !(all.getValue(entry) instanceof ConfigObject);
        return (isNumber ? all.withValue(number, all.getValue(entry)) : all)
                .withValue(port.group("inner") == null ? number : rolePrefix + key, value);
    }

    private static void checkName(String key) throws InvalidPackageException {
        Optional<RoleKey<?>> row = RoleKeyTable.named(key);
        Optional<RoleKey.Entries> entries = RoleKeyTable.matching(key.split("\\.", 2)[0]).flatMap(RoleKey::entries);
        if (SETTABLE.contains(key) || entries.filter(named -> named.form().matcher(key).matches()).isPresent()) {
            return;
        }
        String option = row.map(RoleKey::option).orElse(RoleKey.KEY_OPTION);
        String problem;
        if (key.equals(DatabaseConf.KEY) || key.equals("database")) {
            problem = "is no key of one role; write --key databases=NAME, which applies to all roles";
        } else if (option.isEmpty()) {
            problem = "belongs to the code of a role, so only its service.conf can set it";
        } else if (!option.equals(RoleKey.KEY_OPTION)) {
            problem = "has an option of its own: " + option;
        } else if (entries.isPresent()) {
            problem = entries.get().problem();
        } else if (row.isPresent()) {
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
