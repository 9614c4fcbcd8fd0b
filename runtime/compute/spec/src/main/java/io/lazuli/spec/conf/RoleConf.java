package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.Route;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/** Reads the keys of a role in {@code service.conf} that become its {@link RoleOptions}. */
final class RoleConf {

    private RoleConf() {}

    /** @param command empty if the role is a class */
    static RoleOptions options(SettingsReader role, RoleKind kind, List<String> command) {
        for (String key : List.of("health", "routes")) {
            if (role.has(key) && kind != RoleKind.WEB) {
                throw role.wrong(key, "is only for kind = web, because other roles take no requests");
            }
        }
        if (role.has("heartbeat") && !command.isEmpty()) {
            throw role.wrong("heartbeat", "is only for a class, because a program cannot give one; a web program has 'health'");
        }
        if (role.has("max-unavailable") && (kind.overlaps() || kind == RoleKind.JOB)) {
            throw role.wrong(
                    "max-unavailable",
                    "is only for workers, actors, queue roles and workflows, because an update stops no others first");
        }
        return new RoleOptions(
                command, role.has("health") ? healthPath(role) : "",
                timeoutMillis(role, "start-timeout", PackageLimits.MAX_START_TIMEOUT_MILLIS),
                timeoutMillis(role, "heartbeat", PackageLimits.MAX_HEARTBEAT_MILLIS),
                role.has("routes") ? routes(role) : List.of(), false,
                role.has("max-unavailable") ? role.intIn("max-unavailable", 1, PackageLimits.MAX_INSTANCES_PER_ROLE) : 0, 0,
                JobConf.options(role, kind)).withWeb(WebConf.options(role, kind));
    }

    private static long timeoutMillis(SettingsReader role, String key, long maxMillis) {
        return role.has(key) ? role.millisIn(key, PackageLimits.MIN_TIMEOUT_MILLIS, maxMillis) : 0;
    }

    /** In ASCII, fit for a request line. */
    private static String healthPath(SettingsReader role) {
        String path = role.string("health");
        String rule = "must be a path such as /health, of at most " + PackageLimits.MAX_HEALTH_PATH_CHARS + " characters";
        if (!path.startsWith("/") || path.startsWith("//") || path.contains("#")
                || path.length() > PackageLimits.MAX_HEALTH_PATH_CHARS
                || path.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw role.wrong("health", rule);
        }
        try {
            return new URI(path).toASCIIString();
        } catch (URISyntaxException e) {
            throw role.wrong("health", rule + " (" + e.getReason() + ")");
        }
    }

    private static List<Route> routes(SettingsReader role) {
        List<String> routes = role.strings("routes");
        if (routes.size() > Route.MAX_PER_ROLE) {
            throw role.wrong("routes", "can have at most " + Route.MAX_PER_ROLE + " entries, not " + routes.size());
        }
        try {
            return routes.stream().map(Route::parse).distinct().toList();
        } catch (IllegalArgumentException e) {
            throw role.wrong("routes", e.getMessage());
        }
    }
}
