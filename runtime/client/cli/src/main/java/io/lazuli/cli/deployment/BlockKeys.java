package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the keys of the blocks {@code scale}, {@code resources} and {@code volumes} among the arguments of {@code lazuli set}.
 * The name of a setting may have dots too, so a role that has a setting of that name keeps it.
 */
final class BlockKeys {
    private static final Pattern ASSIGNMENT =
            Pattern.compile("([^.=*]+)\\.((?:scale|resources|volumes)\\.[^=]+)=.*", Pattern.DOTALL);

    private BlockKeys() {}

    private static String asListed(String key) {
        return key.matches("volumes\\.[^.]+\\.(size|shared|read-only)") ? "volumes.NAME" : key;
    }

    /** It asks the cloud only if an argument looks like such a key. */
    static List<String> among(List<String> assignments, Supplier<AdminClient> cloud, String deployment) {
        List<Matcher> alike = assignments.stream().map(ASSIGNMENT::matcher).filter(Matcher::matches).toList();
        if (alike.isEmpty()) {
            return List.of();
        }
        AdminClient admin = cloud.get();
        return Lookup.ifSupported(() -> {
            List<String> settable = admin.call(ConfigApi.KEYS).keys();
            List<ConfigApi.Setting> settings = admin.call(ConfigApi.SHOW, new OfDeployment(deployment)).settings();
            return alike.stream().filter(key -> settable.contains(asListed(key.group(2))) && settings.stream()
                            .noneMatch(setting -> setting.role().equals(key.group(1)) && setting.key().equals(key.group(2))))
                    .map(Matcher::group).toList();
        }).orElse(List.of());
    }
}
