package io.lazuli.fabric.api;

import io.lazuli.spec.instance.Tenancy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Tells how much work there is for a role. Any thread of any node may call it, and no call blocks. A stage fails if the store
 * does not answer within {@value #TIMEOUT_MILLIS} ms.
 */
public interface Backlogs {

    long TIMEOUT_MILLIS = 2_000;

    /** For a fabric without storage. Each stage fails. */
    Backlogs NONE = new Backlogs() {
        @Override
        public CompletionStage<QueueLoad> queue(Tenancy tenancy, String queue) {
            return CompletableFuture.failedStage(new IllegalStateException("this node cannot read queues"));
        }

        @Override
        public CompletionStage<Long> openWork(Tenancy tenancy, String deployment, String role) {
            return CompletableFuture.failedStage(new IllegalStateException("this node cannot read hubs"));
        }
    };

    /**
     * @param exists false also if the role's code has chosen another queue than its package names
     * @param messages visible or hidden; 0 if the queue does not exist
     */
    record QueueLoad(boolean exists, long messages) {}

    /** Reads a queue of the account that the roles of this tenancy get. */
    CompletionStage<QueueLoad> queue(Tenancy tenancy, String queue);

    /** Counts the episodes and steps of one workflow role that wait or run. It is 0 if the hub is paused or does not exist. */
    CompletionStage<Long> openWork(Tenancy tenancy, String deployment, String role);
}
