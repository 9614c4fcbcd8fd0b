package io.lazuli.database.backup;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ExtraLogin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The roles of a hidden database during a load. They have the names that the archive knows, so owners, grants and policies
 * survive a new name. The agent makes the owner's roles. It looks at those of other logins only when the database is live.
 *
 * @param dumpedName of the database that the archive was made of
 * @param logins as {@link Piece#logins}
 */
record LoadRoles(String name, String dumpedName, Map<String, String> logins) {

    /** The temporary login that has the rights of all the others. */
    static final String LOADER = "lazuli_restore";

    /**
     * The statements before the load. Meanwhile each login is a member of the owner: it can be given an object only in a schema
     * where it may create one, and the archive grants that last.
     */
    String making() {
        List<String> statements = new ArrayList<>(renaming(ownersOf(name), ownersOf(dumpedName)));
        logins.forEach((login, id) -> {
            List<String> roles = rolesOf(dumpedName, login);
            statements.add("create role " + roles.getFirst() + " in role " + owner());
            statements.add("grant connect on database " + Sql.identifier(name) + " to " + roles.getFirst());
            // By this the agent knows that the login has its rights.
            statements.add("comment on role " + roles.getFirst() + " is '" + id + "'");
            roles.stream().skip(1).forEach(user -> statements.add("create role " + user + " in role " + roles.getFirst()));
        });
        statements.add("create role " + LOADER + " login in role " + String.join(", ", allOf(dumpedName)));
        return String.join("; ", statements);
    }

    /** The statements after the load. An archive does not name the owners of extensions. */
    String handingOver() {
        List<String> statements = new ArrayList<>(List.of(
                "reassign owned by " + LOADER + " to " + owner(), "drop owned by " + LOADER, "drop role " + LOADER));
        logins.keySet().forEach(login -> statements.add("revoke " + owner() + " from " + rolesOf(dumpedName, login).getFirst()));
        statements.addAll(renaming(allOf(dumpedName), allOf(name)));
        return String.join("; ", statements);
    }

    private String owner() {
        return ownersOf(dumpedName).getFirst();
    }

    /** The server's agent makes the roles that it misses. Those give way. */
    private static List<String> renaming(List<String> from, List<String> to) {
        List<String> statements = new ArrayList<>();
        for (int i = 0; !from.equals(to) && i < from.size(); i++) {
            statements.add("drop role if exists %2$s; alter role %1$s rename to %2$s".formatted(from.get(i), to.get(i)));
        }
        return statements;
    }

    private List<String> allOf(String database) {
        return Stream.concat(Stream.of(""), logins.keySet().stream()).flatMap(login -> rolesOf(database, login).stream())
                .toList();
    }

    private static List<String> ownersOf(String database) {
        return rolesOf(database, "");
    }

    /** Quoted: the role with the rights, and its two users. */
    private static List<String> rolesOf(String database, String login) {
        return Stream.of(login.isEmpty() ? Definition.owner(database) : ExtraLogin.role(database, login),
                Definition.login(database, login, 0), Definition.login(database, login, 1)).map(Sql::identifier).toList();
    }
}
