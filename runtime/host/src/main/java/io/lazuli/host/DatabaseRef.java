package io.lazuli.host;

import io.lazuli.kernel.wire.WireMessage;

/**
 * A SQL database of the deployment's project. Only the node that runs the code reads its login, and always the current one. Id
 * and version are those from when the role's version was made. So no instance has an older password, and a change replaces all.
 *
 * @param id empty until the database was found
 */
public record DatabaseRef(String name, String id, int passwordVersion) implements WireMessage {

    /** As a package names it. */
    public static DatabaseRef unpinned(String name) {
        return new DatabaseRef(name, "", 0);
    }
}
