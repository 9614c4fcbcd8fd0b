package io.lazuli.service.projects;

import java.util.concurrent.CompletionStage;

/**
 * What a project may store. A limit of 0 is none. A reached limit refuses only what is new.
 *
 * @param maxDatabasesMib of all its databases together, as are the other sizes
 */
public record StorageQuotas(int maxDatabases, long maxDatabasesMib, long maxImagesMib, long maxSnapshotsMib) {

    public static final StorageQuotas NONE = new StorageQuotas(0, 0, 0, 0);

    /** Reads the quotas of projects. It is linearizable, and returns at once. */
    public interface Source {

        /** A project that is not stored has none. */
        CompletionStage<StorageQuotas> of(String project);
    }

    /** A number for {@link StorageKind#DATABASE_COUNT}, and bytes for the other kinds. */
    public long limit(StorageKind kind) {
        return switch (kind) {
            case DATABASE_COUNT -> maxDatabases;
            case DATABASE_BYTES -> maxDatabasesMib << 20;
            case IMAGE_BYTES -> maxImagesMib << 20;
            case SNAPSHOT_BYTES -> maxSnapshotsMib << 20;
        };
    }
}
