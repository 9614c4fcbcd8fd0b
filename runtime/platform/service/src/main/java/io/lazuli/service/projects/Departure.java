package io.lazuli.service.projects;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A service that keeps something for a deployment in its project's account, where a move would leave it behind. */
public interface Departure {

    /**
     * Clears away what is of no value, or tells in one line why the deployment cannot move.
     *
     * @param running whether the deployment has instances
     */
    CompletionStage<Optional<String>> prepare(String deployment, boolean running);

    /** Clears away what a deployment that stays would miss. It is called only when no service has refused the move. */
    default CompletionStage<?> leaveBehind(String deployment) {
        return CompletableFuture.completedStage(null);
    }
}
