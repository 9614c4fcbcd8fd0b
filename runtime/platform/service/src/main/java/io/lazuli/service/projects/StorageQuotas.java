package io.lazuli.service.projects;

/**
 * What a project may store. A limit of 0 is none. A reached limit refuses only what is new.
 *
 * @param maxDatabasesMib of all its databases together, as are the other sizes
 */
public record StorageQuotas(int maxDatabases, long maxDatabasesMib, long maxImagesMib, long maxSnapshotsMib) {

    public static final StorageQuotas NONE = new StorageQuotas(0, 0, 0, 0);
}
