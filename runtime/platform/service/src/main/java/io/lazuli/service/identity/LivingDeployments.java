package io.lazuli.service.identity;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Tells whether a deployment exists, as its one writer knows it. Every node has this. Any thread. */
public interface LivingDeployments {

    /** @param createdAtMillis tells it from another of its name; a restore keeps it */
    record Deployment(String project, long createdAtMillis) {}

    /** Empty also for one that is being removed. */
    CompletionStage<Optional<Deployment>> find(String name);
}
