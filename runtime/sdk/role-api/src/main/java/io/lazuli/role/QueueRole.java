package io.lazuli.role;

import java.util.Optional;

/**
 * A role that is called for each message of a queue. The cloud creates the queue, receives, and keeps a message hidden while its
 * handler runs. Each instance is one object of the class. Up to {@code concurrency} calls (default 16) run on it at once, each
 * on a thread that may block or compute.
 *
 * <p>Delivery is at least once and in no promised order. After a crash, a message that was handled can come again.
 *
 * <p>With the key {@code blobs}, its messages are the changes of blobs: see {@link RoleMessage#blob}.
 */
@FunctionalInterface
public non-sealed interface QueueRole extends Role {

    /** Prepares, within the role's start timeout; no message arrives before it returns. An exception recycles the instance. */
    default void onStart(RoleContext context) throws Exception {}

    /**
     * For a queue whose name depends on the deployment or a setting. Called once, before {@link #onStart}. A role with the key
     * {@code blobs} cannot choose its queue.
     *
     * @return 3 to 56 characters of a-z, 0-9 and single hyphens; empty for the {@code queue} of {@code service.conf}
     */
    default Optional<String> queueName(RoleContext context) {
        return Optional.empty();
    }

    /**
     * Handles one message, which is deleted when this method returns. The thread is interrupted if the message cannot be kept
     * hidden, and near the end of the role's stop timeout. A handler that ignores this is ended with its process.
     *
     * @throws Exception to get the message again after a growing delay. After {@code max-attempts} (default 5) it is moved to the
     *     queue {@code <queue>-poison}. An exception during a planned stop gives it back at once and counts as no attempt.
     */
    void onMessage(RoleMessage message, RoleContext context) throws Exception;

    /** Cleans up after the last handler has ended; bounded by the role's stop timeout (default 30 s). */
    default void onStop(RoleContext context) throws Exception {}
}
