package io.lazuli.host;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.PortTable;
import java.io.File;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * {@code lazuli.host.sandbox}.
 *
 * @param hidden also the files that the node's configuration is read from, and all of its values that look like paths
 * @param sharesPorts whether the node listens on a port together with the other nodes of its machine
 */
public record SandboxSettings(String program, List<String> readOnly, List<String> hidden, boolean sharesPorts) {

    /** Their paths lead to what roles need, or to nothing private. */
    private static final Set<String> PUBLIC_KEYS = Set.of("host", "home", "checkout", "role-host-sharing");

    public static SandboxSettings of(Config config) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.host.sandbox");
        Set<String> hidden = new TreeSet<>(paths(reader, "hidden"));
        config.getObject("lazuli").forEach((key, value) -> collect(value, !PUBLIC_KEYS.contains(key), hidden));
        return new SandboxSettings(reader.string("program"), paths(reader, "read-only"), List.copyOf(hidden),
                !PortTable.sharedNumbers(config).isEmpty());
    }

    private static List<String> paths(SettingsReader reader, String key) {
        List<String> paths = reader.strings(key);
        if (!paths.stream().allMatch(path -> path.matches("/+[^/\\x00][^\\x00]*"))) {
            throw reader.wrong(key, "must list absolute paths other than /");
        }
        return paths;
    }

    private static void collect(ConfigValue value, boolean isPrivate, Set<String> hidden) {
        if (value instanceof ConfigObject object) {
            object.values().forEach(inner -> collect(inner, isPrivate, hidden));
        } else if (value instanceof ConfigList list) {
            list.forEach(inner -> collect(inner, isPrivate, hidden));
        } else {
            if (value.origin().filename() != null && value.origin().resource() == null) {
                hidden.add(value.origin().filename());
                if (value.unwrapped() instanceof String text && text.startsWith("../")) {
                    hidden.add(new File(new File(value.origin().filename()).getAbsoluteFile().getParent(), text).getPath());
                }
            }
            if (isPrivate && value.unwrapped() instanceof String text && text.startsWith("/")) {
                hidden.add(text);
            }
        }
    }

    /** A key in Base64 can look like a path. */
    @Override
    public String toString() {
        return "SandboxSettings[" + program + "]";
    }
}
