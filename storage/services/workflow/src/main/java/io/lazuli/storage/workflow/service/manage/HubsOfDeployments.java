package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.Resource;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.workflow.HubName;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A deployment's hub is in the account of its project. A hub of that name in another account has nothing to do with it. */
public interface HubsOfDeployments {

    /** Whether the deployment that the hub is named after works with it. */
    CompletionStage<Boolean> has(HubName hub);

    /** @param homeAccount that of the default project */
    static HubsOfDeployments of(Projects projects, String homeAccount) {
        return hub -> hub.deployment().isEmpty() ? CompletableFuture.completedStage(false)
                : projects.of(Resource.deployment(hub.deployment().get())).thenCompose(owner ->
                        owner.orElse(Resource.DEFAULT_PROJECT).equals(Resource.DEFAULT_PROJECT)
                                ? CompletableFuture.completedStage(hub.account().equals(homeAccount))
                                : projects.list().thenApply(all -> all.stream().anyMatch(project ->
                                        project.name().equals(owner.get()) && project.account().equals(hub.account()))));
    }
}
