package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.EntityOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.Route;
import java.util.List;

/** Reads and checks the keys of a role in {@code service.conf} that become its {@link EntityOptions}. */
final class EntityConf {

    private static final int MAX_HTTP_COMMANDS = 100;

    private EntityConf() {}

    static List<String> commands(SettingsReader role, String key) {
        List<String> http = role.strings(key);
        if (http.size() > MAX_HTTP_COMMANDS) {
            throw role.wrong(key, "can name at most " + MAX_HTTP_COMMANDS + " commands, not " + http.size());
        }
        return http;
    }

    /** An entity with commands for HTTP gets the route {@code /ROLE}. */
    static List<Route> routes(RoleDraft role) {
        return role.is(RoleKind.ENTITY) && role.has("http") && !role.strings("http").isEmpty()
                ? List.of(Route.parse("/" + role.spec().name())) : List.of();
    }
}
