package io.lazuli.service.projects;

import io.lazuli.api.Resource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What a service keeps for projects, or for what they own: secrets, grants, budgets. Several services provide it. */
public interface ProjectData {

    /**
     * Deletes what belongs to a project that is being removed, or names a deployment or account that is leaving its project. So
     * whoever has the name next inherits nothing. It is called again after a failure, and after a crash.
     */
    CompletionStage<?> forget(Resource resource);

    /**
     * A deployment or account has come to a project: it is new, or was moved. {@link Projects#of} tells that already. A failure
     * is only logged, and a crash may leave the call out.
     */
    default CompletionStage<?> arrived(Resource resource, boolean moved) {
        return CompletableFuture.completedStage(null);
    }
}
