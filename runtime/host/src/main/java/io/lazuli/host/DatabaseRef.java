package io.lazuli.host;

import io.lazuli.kernel.wire.WireMessage;

/**
 * A SQL database of the deployment's project. Only the node that runs the code reads its login, and always the current one. Id
 * and version are those from when the role's version was made. So no instance has an older password, and a change replaces all.
 *
 * @param name of the database itself
 * @param id empty until the database was found
 * @param alias the name by which the code knows it; empty if that is its own
 */
public record DatabaseRef(String name, String id, int passwordVersion, String alias) implements WireMessage {

    /** With a name of the code, this is the key that leads that name to another database. */
    public static final String BINDING = "database.";

    public DatabaseRef {
        alias = alias == null || alias.equals(name) ? "" : alias;
    }

    /** As a package names it. */
    public static DatabaseRef unpinned(String name) {
        return new DatabaseRef(name, "", 0, "");
    }

    /** As in {@code service.conf}. */
    public String knownAs() {
        return isBound() ? alias : name;
    }

    /** Whether it stands in for the database that the package names. */
    public boolean isBound() {
        return !alias.isEmpty();
    }
}
