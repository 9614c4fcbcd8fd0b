package io.lazuli.fabric.api;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What a restore needs of the fabric. Failures are as in {@link FabricService}. */
public interface RestoreService {

    /**
     * What a name has.
     *
     * @param revision grows with each change, also from one deployment of the name to the next
     * @param taken whether a deployment has it, perhaps one that is being removed
     * @param requestId of the request that made this deployment
     * @param saved empty unless it is active
     */
    record Status(long revision, boolean taken, String requestId, Optional<SavedDeployment> saved) {}

    CompletionStage<Status> status(String name);

    /** Fails if the current version's package is not stored, does not fit its project, or has a route of another deployment. */
    CompletionStage<Void> check(String name, SavedDeployment saved);

    /** For a deployment that had its own network. It fails unless the requester's project has one. */
    CompletionStage<Void> requireNetwork(String name);

    /** Creates the deployment, stopped, under a name that is free. Drops earlier versions whose package is not stored. */
    CompletionStage<Void> restore(String name, String requestId, SavedDeployment saved);
}
