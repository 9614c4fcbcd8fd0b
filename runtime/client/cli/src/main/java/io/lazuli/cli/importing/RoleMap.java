package io.lazuli.cli.importing;

import io.lazuli.api.database.LoginApi;
import io.lazuli.cli.terminal.CliException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** @param logins the extra login that takes the place of a dump's role, by the name of that role */
public record RoleMap(Map<String, LoginApi.ExtraLogin> logins) {

    public static final RoleMap NONE = new RoleMap(Map.of());

    /**
     * @param pairs each is {@code DUMPED=LOGIN}. The name of a role may have any sign, and that of a login has no {@code =}
     * @param present the logins of the database
     */
    public static RoleMap parse(List<String> pairs, String database, List<LoginApi.ExtraLogin> present) {
        Map<String, LoginApi.ExtraLogin> logins = new LinkedHashMap<>();
        for (String pair : pairs) {
            int sign = pair.lastIndexOf('=');
            String name = pair.substring(sign + 1);
            if (sign < 1 || name.isEmpty()) {
                throw new CliException("--role takes DUMPED=LOGIN, such as app_user=app, not '" + pair + "'");
            }
            String role = pair.substring(0, sign);
            if (role.equals("public")) {
                throw new CliException("--role cannot map public, whose grants and policies hold for each login");
            }
            LoginApi.ExtraLogin login = present.stream().filter(each -> each.name().equals(name) || each.role().equals(name))
                    .findAny()
                    .orElseThrow(() -> new CliException(database + " has no login " + name + "; add it with "
                            + addCommand(database, name)));
            if (!logins.computeIfAbsent(role, first -> login).equals(login)) {
                throw new CliException("--role gives " + SqlIdentifiers.quoted(role) + " to two logins");
            }
        }
        return new RoleMap(logins);
    }

    static String addCommand(String database, String login) {
        return "'lazuli database login add " + database + " " + login + " --access granted'";
    }
}
