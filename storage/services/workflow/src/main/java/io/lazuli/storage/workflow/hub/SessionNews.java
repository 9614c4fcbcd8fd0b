package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import java.time.Duration;
import java.util.List;

/** What a hub tells the session of a worker. Any of it may be lost. */
public sealed interface SessionNews extends WireMessage {

    /** A session checks an older delivery of an activity against the rows. No hub gives it to a second worker sooner. */
    Duration MAX_DELIVERY_AGE = Duration.ofSeconds(2);

    /**
     * @param readIndex from which on the rows have all that the item names
     * @param syncNanos of the session's last sync that the hub had got. It tells the session how old this message is at most
     * @param delivery a {@code Delivery} of {@code stored.proto}
     * @param hasAnswered whether the hub has taken an answer to an earlier item of this session
     */
    record Deliver(long readIndex, long syncNanos, byte[] delivery, boolean hasAnswered) implements SessionNews {}

    /** These items need no answer any more. */
    record Obsolete(List<String> tokens) implements SessionNews {}

    /** The hub does not take this worker. */
    record Dismissed(Reason reason, String message) implements SessionNews {}
}
