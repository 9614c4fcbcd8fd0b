package io.lazuli.storage.partition.queue;

import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.properties.ServiceProperties;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * The queue service as its front ends see it: finds the partition, asks it, and retries once where a partition has moved.
 * Arguments are already validated against the protocol (names, ranges, sizes); the caller has authenticated.
 *
 * <p>Fails with {@link io.lazuli.storage.model.StorageException}: QueueNotFound, QueueAlreadyExists, QueueBeingDeleted,
 * MessageNotFound, PopReceiptMismatch, ServerBusy (a partition is full or between two nodes), OperationTimedOut.
 * A reply to a change means that the change is durable on a majority; a read is linearizable.
 */
public interface QueueService {

    CompletionStage<QueueListing> listQueues(String account, String prefix, String marker, int maxResults, boolean includeMetadata);

    /** Completes with true if the queue was created, false if it exists with the same metadata; else QueueAlreadyExists. */
    CompletionStage<Boolean> createQueue(String account, String queue, Map<String, String> metadata);

    CompletionStage<Void> deleteQueue(String account, String queue);

    CompletionStage<QueueProperties> getProperties(String account, String queue);

    CompletionStage<Void> setMetadata(String account, String queue, Map<String, String> metadata);

    CompletionStage<List<AccessPolicy>> getAccessPolicies(String account, String queue);

    CompletionStage<Void> setAccessPolicies(String account, String queue, List<AccessPolicy> policies);

    CompletionStage<ServiceProperties> getServiceProperties(String account);

    /**
     * Has them changed as they are: {@code change} is asked again if they have been changed meanwhile, so of several changes none is lost. Completes
     * with what is kept; ServerBusy if others were always quicker.
     */
    CompletionStage<ServiceProperties> changeServiceProperties(String account, UnaryOperator<ServiceProperties> change);

    CompletionStage<EnqueuedMessage> put(String account, String queue, MessageDraft draft);

    /** Up to {@code count} (1 to 32) visible messages, each invisible from now for {@code visibilityTimeoutMillis}. */
    CompletionStage<List<QueueMessage>> receive(String account, String queue, int count, long visibilityTimeoutMillis);

    /**
     * Completes when there is a message to receive, or after {@code maxWaitMillis}, perhaps earlier. It promises nobody the message, and
     * does not fail: what is wrong shows when the message is received.
     */
    CompletionStage<Void> awaitMessage(String account, String queue, long maxWaitMillis);

    /** Up to {@code count} (1 to 32) visible messages, unchanged; {@code popReceipt} and {@code nextVisibleAtMillis} mean nothing. */
    CompletionStage<List<QueueMessage>> peek(String account, String queue, int count);

    /**
     * Fails with OutOfRangeQueryParameterValue if the message would be hidden beyond its expiry.
     *
     * @param text the new text, or null to keep it
     */
    CompletionStage<UpdatedMessage> update(
            String account, String queue, String messageId, String popReceipt, byte[] text, long visibilityTimeoutMillis);

    /** As {@link #update} without a text, and takes the last receive off the message's dequeue count. */
    CompletionStage<UpdatedMessage> release(
            String account, String queue, String messageId, String popReceipt, long visibilityTimeoutMillis);

    CompletionStage<Void> delete(String account, String queue, String messageId, String popReceipt);

    CompletionStage<Void> clear(String account, String queue);

    /** @param nextMarker where the next page starts, empty if there is none */
    record QueueListing(List<QueueEntry> queues, String nextMarker) {}

    /** @param metadata empty unless asked for */
    record QueueEntry(String name, Map<String, String> metadata) {}

    record QueueProperties(Map<String, String> metadata, long approximateMessageCount) {}

    /**
     * @param timeToLiveMillis -1 for never; {@code text} is the message's UTF-8 text, at most 64 KiB, given away
     * @param error why it is a poison message, at most 4 KiB; else empty. Kept until the text is replaced.
     */
    record MessageDraft(byte[] text, long timeToLiveMillis, long visibilityTimeoutMillis, String error) {

        public MessageDraft {
            // A node of an earlier version sends none.
            error = error == null ? "" : error;
        }

        public MessageDraft(byte[] text, long timeToLiveMillis, long visibilityTimeoutMillis) {
            this(text, timeToLiveMillis, visibilityTimeoutMillis, "");
        }
    }

    record EnqueuedMessage(String messageId, String popReceipt, long insertedAtMillis, long expiresAtMillis, long nextVisibleAtMillis) {}

    record QueueMessage(
            String messageId, String popReceipt, long insertedAtMillis, long expiresAtMillis, long nextVisibleAtMillis,
            int dequeueCount, byte[] text, String error) {

        public QueueMessage {
            error = error == null ? "" : error;
        }

        public QueueMessage(
                String messageId, String popReceipt, long insertedAtMillis, long expiresAtMillis, long nextVisibleAtMillis,
                int dequeueCount, byte[] text) {
            this(messageId, popReceipt, insertedAtMillis, expiresAtMillis, nextVisibleAtMillis, dequeueCount, text, "");
        }
    }

    record UpdatedMessage(String popReceipt, long nextVisibleAtMillis) {}
}
