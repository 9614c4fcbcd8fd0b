package io.lazuli.fabric.api;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.role.delivery.QueueOptions;

/**
 * A queue role that takes the changes of blobs. The cloud puts them into a queue of the role's own.
 *
 * @param account of the deployment's project; empty for the cloud's own
 * @param createdAtMillis tells a deployment from an earlier one of its name
 * @param source the value of the key {@code blobs}
 * @param reading false while the role is stopped, only staged or being removed; its queue and cursors stay meanwhile
 */
public record BlobFeed(String deployment, String role, String account, long createdAtMillis, String source, boolean reading)
        implements WireMessage {

    /**
     * The key of the metadata that ties a feed's cursors to its queue. A queue that is created again or restored lacks it, and
     * may lack messages, so all blobs come again.
     */
    public static final String QUEUE_MARK = "lazuliblobfeed";

    public String queue() {
        return QueueOptions.nameForBlobs(deployment, role);
    }
}
