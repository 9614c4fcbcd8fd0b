package io.lazuli.fabric.service;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.volume.VolumeDisposal;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.identity.ManagedIdentities;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Adds to a purge what is not stored state: the logs on the nodes, and the grants and budgets that name the deployment. Adds
 * the end of its identity and of its shared ports, and the disposal of its volumes, to every removal.
 */
record PurgingState(StoredState state, StoredProjects projects, ComputeNodes nodes, FormatLevel level,
        Supplier<ManagedIdentities> identities, Supplier<List<VolumeDisposal>> volumes, Executor blocking)
        implements StoredState {

    /** The issuer's service starts after the fabric. Until then the stage fails, and the controller tries again. */
    @Override
    public CompletionStage<Void> endIdentity(String deployment, long createdAtMillis) {
        return !level.hasReached(FormatLevel.IDENTITIES) ? CompletableFuture.completedStage(null) : CompletableFuture
                .completedStage(identities).thenCompose(issuer -> issuer.get().remove(deployment, createdAtMillis));
    }

    @Override
    public CompletionStage<Holdings> holdings(String deployment) {
        return state.holdings(deployment);
    }

    /** The revision of the removal is the number of the name's next tenure. */
    @Override
    public CompletionStage<Void> dispose(String deployment, long revision, Disposal disposal) {
        CompletionStage<Void> disposed =
                projects.endSharing(deployment).thenCompose(ended -> state.dispose(deployment, revision, disposal))
                        .thenRunAsync(() -> volumes.get().forEach(all -> all.dispose(deployment, revision, disposal)), blocking);
        return disposal != Disposal.PURGE ? disposed : disposed
                .thenCompose(deleted -> projects.forget(Resource.deployment(deployment)))
                .thenCompose(forgotten -> nodes.purge(deployment, revision)).thenApply(purged -> null);
    }
}
