package io.lazuli.fabric.service;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.project.StoredProjects;
import java.util.concurrent.CompletionStage;

/** Adds to a purge what is not stored state: the logs on the nodes, and the grants and budgets that name the deployment. */
record PurgingState(StoredState state, StoredProjects projects, ComputeNodes nodes) implements StoredState {

    @Override
    public CompletionStage<Holdings> holdings(String deployment) {
        return state.holdings(deployment);
    }

    /** The revision of the removal is the number of the name's next tenure. */
    @Override
    public CompletionStage<Void> dispose(String deployment, long revision, Disposal disposal) {
        CompletionStage<Void> disposed = state.dispose(deployment, revision, disposal);
        return disposal != Disposal.PURGE ? disposed : disposed
                .thenCompose(deleted -> projects.forget(Resource.deployment(deployment)))
                .thenCompose(forgotten -> nodes.purge(deployment, revision)).thenApply(purged -> null);
    }
}
