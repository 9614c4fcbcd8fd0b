package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.HealthStatuses;
import io.lazuli.spec.role.WebOptions;
import java.util.List;
import java.util.stream.Stream;

/** Reads the keys of a role in {@code service.conf} that become its {@link WebOptions}. */
final class WebConf {

    static final String WAR = "war";
    static final String SITE = "site";

    private static final int MAX_PATH_CHARS = 1_024;

    private WebConf() {}

    /** Of a WAR or a site, which is the role's only code. */
    static String codePath(SettingsReader role, String key) {
        List<String> code = Stream.of("class", "command", WAR, SITE).filter(role::has).toList();
        if (code.size() > 1) {
            throw role.wrong(code.get(1),
                    "a role is either a '" + code.get(0) + "' or a '" + code.get(1) + "'; remove one of them");
        }
        return path(role, key);
    }

    static String healthStatuses(RoleDraft role, String key) {
        // A list that is set by hand comes as one text.
        String text = String.join(",", role.stringOrStrings(key)).replaceAll("^\\[|\"|]$", "");
        return role.parsed(key, () -> HealthStatuses.parse(text)).toString();
    }

    /** Without slashes at its ends. */
    static String path(SettingsReader role, String key) {
        String text = role.string(key);
        List<String> names = Stream.of(text.split("[/\\\\]")).filter(name -> !name.isEmpty() && !name.equals(".")).toList();
        if (names.contains("..") || text.length() > MAX_PATH_CHARS || text.chars().anyMatch(Character::isISOControl)) {
            throw role.wrong(key, "must be a path inside the package, of at most " + MAX_PATH_CHARS + " characters");
        }
        return names.isEmpty() ? WebOptions.WHOLE_PACKAGE : String.join("/", names);
    }
}
