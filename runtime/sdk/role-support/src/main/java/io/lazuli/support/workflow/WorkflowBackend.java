package io.lazuli.support.workflow;

import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowState;
import java.time.Duration;
import java.util.Optional;

/**
 * The hub of a deployment, as {@link WorkflowClient} needs it. Payloads are JSON, and null if they are absent. All methods block,
 * are safe for any thread, and throw {@link WorkflowException}. An interrupt ends a call with {@code OUTCOME_UNKNOWN} and leaves
 * the thread interrupted.
 */
public interface WorkflowBackend {

    /**
     * A workflow at one moment.
     *
     * @param name its role
     * @param problem the {@link Failure#summary()} of a failed or canceled one, or the reason of a hold; otherwise empty
     */
    record Snapshot(String name, WorkflowState.Status status, long createdMillis, String input, String result,
            String customStatus, String problem) {}

    /**
     * Starts a workflow without a version. Its first episode gives it one.
     *
     * @return false if a workflow has this id, also a finished one
     */
    boolean start(String name, String id, String input);

    /** Throws {@code NOT_FOUND} if no workflow has this id. */
    void signal(String id, String name, String payload);

    /** Empty if no workflow has this id. */
    Optional<Snapshot> get(String id);

    /**
     * As {@link #get}, but not before the workflow has ended or the time is over.
     *
     * @param timeout 0 to 365 days
     */
    Optional<Snapshot> awaitEnd(String id, Duration timeout);
}
