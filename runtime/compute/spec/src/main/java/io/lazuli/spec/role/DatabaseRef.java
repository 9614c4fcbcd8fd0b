package io.lazuli.spec.role;

import io.lazuli.kernel.wire.WireMessage;

/**
 * A SQL database of the deployment's project. Only the node that runs the code reads its login, and always the current one. Id
 * and version are those from when the role's version was made. So no instance has an older password, and a change replaces all.
 *
 * @param name of the database itself, or {@code DATABASE.LOGIN} for one of its logins that do not own it
 * @param id empty until the database was found
 * @param alias the name by which the code knows it; empty if that is its own
 */
public record DatabaseRef(String name, String id, int passwordVersion, String alias) implements WireMessage {

    /** With a name of the code, this is the key that leads that name to another database. */
    public static final String BINDING = "database.";

    /** No name of a database has it. */
    private static final char SEPARATOR = '.';

    public DatabaseRef {
        alias = alias == null || alias.equals(name) ? "" : alias;
    }

    /** As a package names it. */
    public static DatabaseRef unpinned(String name) {
        return new DatabaseRef(name, "", 0, name.indexOf(SEPARATOR) < 0 ? "" : name.substring(0, name.indexOf(SEPARATOR)));
    }

    /** The name without the login. */
    public String database() {
        return hasLogin() ? name.substring(0, name.indexOf(SEPARATOR)) : name;
    }

    /** Empty for the owner's. */
    public String login() {
        return hasLogin() ? name.substring(name.indexOf(SEPARATOR) + 1) : "";
    }

    /** Whether the code gets another login than the owner's. */
    public boolean hasLogin() {
        return name.indexOf(SEPARATOR) >= 0;
    }

    /** What the same name of the code leads to by a binding. The login stays unless the target has its own. */
    public DatabaseRef boundTo(String target) {
        boolean keepsLogin = hasLogin() && target.indexOf(SEPARATOR) < 0;
        return new DatabaseRef(keepsLogin ? target + SEPARATOR + login() : target, "", 0, knownAs());
    }

    /** As in {@code service.conf}, without a login. */
    public String knownAs() {
        return isBound() ? alias : name;
    }

    /** Whether the code knows it by another name. That holds for each one with a login. */
    public boolean isBound() {
        return !alias.isEmpty();
    }
}
