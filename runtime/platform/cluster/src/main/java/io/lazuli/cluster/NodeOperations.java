package io.lazuli.cluster;

import java.util.concurrent.CompletionStage;

/**
 * Gives up storage nodes at a person's wish. The stages complete when the cloud remembers
 * the wish; what it takes happens by and by, and {@link CloudView#status} shows it. They fail with {@link
 * ApiException} 404 for an unknown node, and with 409 if the wish would lose data or leave data without a majority of
 * its copies.
 */
public interface NodeOperations {

    /**
     * The node is to hold nothing any more.
     *
     * @param node its id, or the {@code host:port} of its Raft port
     * @param fewerCopies whether its copies may go without others in their place, if there is no node for them
     */
    CompletionStage<Void> remove(String node, boolean fewerCopies);

    /** The node is dead and does not come back with its data; its copies are made anew. */
    CompletionStage<Void> replace(String node);
}
