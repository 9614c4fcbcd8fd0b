package io.lazuli.fabric.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What the actors, entities and workflows of deployments have stored. The node provides it. */
public interface StoredState {

    /** What a removal does with it. The names are stored. */
    enum Disposal {
        KEEP,
        /** Spares persistence ids that were adopted from an earlier release, whose removals kept everything. */
        DELETE,
        DELETE_ALL,
        /** Also deletes the logs, and takes the name from its project. From the format level {@code TEAMS} on. */
        PURGE,
        /** For a restore: as {@link #DELETE_ALL}, but volumes are kept. From the format level {@code VOLUMES} on. */
        REPLACE
    }

    /** What becomes of it. */
    enum Fate { NONE, KEPT, DELETED, ADOPTED_KEPT, PURGED }

    /** @param adopted whether any of it is from an earlier release */
    record Holdings(boolean any, boolean adopted) {
        public Fate fate(Disposal disposal) {
            return !any ? Fate.NONE : switch (disposal) {
                case KEEP -> Fate.KEPT;
                case DELETE -> adopted ? Fate.ADOPTED_KEPT : Fate.DELETED;
                case DELETE_ALL, PURGE, REPLACE -> Fate.DELETED;
            };
        }
    }

    CompletionStage<Holdings> holdings(String deployment);

    /**
     * For a deployment that runs nowhere. May be repeated, also late.
     *
     * @param revision of the deployment that is being removed
     */
    CompletionStage<Void> dispose(String deployment, long revision, Disposal disposal);

    /** Every removal does this first, whatever its disposal. May be repeated, also late. */
    default CompletionStage<Void> endIdentity(String deployment, long createdAtMillis) {
        return CompletableFuture.completedStage(null);
    }
}
