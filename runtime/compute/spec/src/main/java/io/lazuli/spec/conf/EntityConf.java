package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.EntityOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.Route;
import java.time.Duration;
import java.util.List;

/** Reads and checks the keys of a role in {@code service.conf} that become its {@link EntityOptions}. */
final class EntityConf {

    private static final long MAX_IDLE_MILLIS = Duration.ofDays(30).toMillis();
    private static final int MAX_HTTP_COMMANDS = 100;

    private EntityConf() {}

    /** A role with commands for HTTP gets the route {@code /ROLE}. */
    static RoleOptions added(RoleOptions options, SettingsReader role, RoleKind kind, String roleName) {
        boolean entity = kind == RoleKind.ENTITY;
        for (String key : entity ? List.of("heartbeat") : List.of("http", "state", "idle-timeout", "max-live", "writes")) {
            if (role.has(key)) {
                throw role.wrong(key, (entity ? "is not" : "is only") + " for kind = entity");
            }
        }
        List<String> http = role.has("http") ? role.strings("http") : List.of();
        if (http.size() > MAX_HTTP_COMMANDS) {
            throw role.wrong("http", "can name at most " + MAX_HTTP_COMMANDS + " commands, not " + http.size());
        }
        EntityOptions usual = EntityOptions.DEFAULT;
        return (http.isEmpty() ? options : options.withRoutes(List.of(Route.parse("/" + roleName)))).withEntity(new EntityOptions(
                http, role.has("state") ? role.string("state") : "",
                role.has("idle-timeout") ? role.millisIn("idle-timeout", PackageLimits.MIN_TIMEOUT_MILLIS, MAX_IDLE_MILLIS)
                        : usual.idleTimeoutMillis(),
                role.has("max-live") ? role.intIn("max-live", 1, EntityOptions.MAX_LIVE) : usual.maxLive(),
                role.has("writes") && role.oneOf("writes", "one-by-one", "pipelined").equals("pipelined")));
    }
}
