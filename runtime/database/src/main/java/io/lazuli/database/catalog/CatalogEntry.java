package io.lazuli.database.catalog;

import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import java.util.List;

/**
 * One database in the {@link Catalog}. This is a stored form.
 *
 * @param passwords of the two logins, as {@link Passwords} has sealed them. One that is not known is empty
 * @param rollSerial of the definition that has brought the idle login its next password; 0 unless a roll is under way
 * @param requestId of the request that has created it; it may be empty
 */
public record CatalogEntry(Definition definition, long createdMillis, int passwordVersion, List<String> passwords,
        long rollSerial, String requestId) {

    public String id() {
        return definition.id();
    }

    public String name() {
        return definition.name();
    }

    public String project() {
        return definition.project();
    }

    public Life life() {
        return definition.life();
    }

    public int activeIndex() {
        return Definition.loginIndex(passwordVersion);
    }

    public int idleIndex() {
        return 1 - activeIndex();
    }

    public Databases.Entry summary() {
        return new Databases.Entry(definition, createdMillis, passwordVersion);
    }

    CatalogEntry redefined(long serial, Life life, List<String> verifiers, NodeOrders nodes) {
        Definition next = new Definition(
                id(), serial, name(), project(), definition.majorVersion(), life, verifiers, definition.seedNode(), nodes);
        return new CatalogEntry(next, createdMillis, passwordVersion, passwords, rollSerial, requestId);
    }

    CatalogEntry withPasswords(int version, List<String> sealed, long nextRollSerial) {
        return new CatalogEntry(definition, createdMillis, version, sealed, nextRollSerial, requestId);
    }

    /** Leaves out the passwords, which are in clear in a cloud without a master key. */
    @Override
    public String toString() {
        return definition.toString();
    }
}
