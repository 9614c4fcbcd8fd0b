package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.HealthStatuses;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.WebOptions;
import java.util.List;
import java.util.stream.Stream;

/** Reads the keys of a role in {@code service.conf} that become its {@link WebOptions}. */
final class WebConf {

    static final String WAR = "war";
    static final String SITE = "site";
    static final List<String> KEYS = List.of(
            "health-timeout", "health-interval", "health-statuses", "affinity", "request-target", WAR, "sessions", SITE,
            "fallback");

    private static final long MIN_HEALTH_MILLIS = 100;
    private static final long MAX_HEALTH_MILLIS = 300_000;
    private static final int MAX_PATH_CHARS = 1_024;

    private WebConf() {}

    static WebOptions options(SettingsReader role, RoleKind kind) {
        for (String key : KEYS) {
            if (role.has(key) && kind != RoleKind.WEB) {
                throw role.wrong(key, "is only for kind = web, because other roles take no requests");
            }
        }
        List<String> code = Stream.of("class", "command", WAR, SITE).filter(role::has).toList();
        if (code.size() > 1) {
            throw role.wrong(code.get(1),
                    "a role is either a '" + code.get(0) + "' or a '" + code.get(1) + "'; remove one of them");
        }
        if (role.has(SITE) && role.has("heartbeat")) {
            throw role.wrong("heartbeat", "is only for a class, because a static site cannot give one");
        }
        requireBeside(role, "sessions", WAR, "is only for a WAR that Lazuli's servlet container runs");
        requireBeside(role, "fallback", SITE, "is only for a static site");
        requireBeside(role, "health-statuses", "health", "needs a path in 'health'");
        return new WebOptions(
                healthMillis(role, "health-timeout"), healthMillis(role, "health-interval"), healthStatuses(role),
                role.has("affinity") ? role.oneOf("affinity", "cookie", "none").equals("cookie") : role.has(WAR),
                role.has("request-target") && role.oneOf("request-target", "encoded", "raw").equals("raw"),
                path(role, WAR), role.has("sessions") && role.oneOf("sessions", "memory", "stored").equals("stored"),
                path(role, SITE), path(role, "fallback"));
    }

    private static void requireBeside(SettingsReader role, String key, String other, String problem) {
        if (role.has(key) && !role.has(other)) {
            throw role.wrong(key, problem);
        }
    }

    private static long healthMillis(SettingsReader role, String key) {
        return role.has(key) ? role.millisIn(key, MIN_HEALTH_MILLIS, MAX_HEALTH_MILLIS) : 0;
    }

    private static String healthStatuses(SettingsReader role) {
        if (!role.has("health-statuses")) {
            return "";
        }
        // A list that is set by hand comes as one text.
        String text = String.join(",", role.stringOrStrings("health-statuses")).replaceAll("^\\[|\"|]$", "");
        try {
            return HealthStatuses.parse(text).toString();
        } catch (IllegalArgumentException e) {
            throw role.wrong("health-statuses", e.getMessage());
        }
    }

    /** Without slashes at its ends. */
    static String path(SettingsReader role, String key) {
        if (!role.has(key)) {
            return "";
        }
        String text = role.string(key);
        List<String> names = Stream.of(text.split("[/\\\\]")).filter(name -> !name.isEmpty() && !name.equals(".")).toList();
        if (names.contains("..") || text.length() > MAX_PATH_CHARS || text.chars().anyMatch(Character::isISOControl)) {
            throw role.wrong(key, "must be a path inside the package, of at most " + MAX_PATH_CHARS + " characters");
        }
        return names.isEmpty() ? WebOptions.WHOLE_PACKAGE : String.join("/", names);
    }
}
