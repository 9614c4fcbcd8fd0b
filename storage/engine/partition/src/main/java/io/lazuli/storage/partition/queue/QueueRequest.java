package io.lazuli.storage.partition.queue;

import io.lazuli.kernel.Bounceable;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.queue.QueueService.MessageDraft;
import io.lazuli.storage.partition.writer.DataGrowth;
import io.lazuli.storage.partition.writer.PartitionRequest;
import io.lazuli.storage.partition.writer.Transaction;
import org.apache.pekko.actor.typed.ActorRef;

/** What can be asked of a queue partition, from any node. Arguments are within the protocol's bounds already. */
public sealed interface QueueRequest extends QueueCommand, WireMessage, Bounceable, DataGrowth, PartitionRequest {

    ActorRef<QueueReply> replyTo();

    @Override
    default void bounce() {
        replyTo().tell(new QueueReply.Refused(StorageErrorCode.SERVER_BUSY, true));
    }

    /** Answered with {@link QueueReply.Enqueued}. */
    record Put(String entityId, MessageDraft draft, ActorRef<QueueReply> replyTo, long call) implements QueueRequest {

        public Put(String entityId, MessageDraft draft, ActorRef<QueueReply> replyTo) {
            this(entityId, draft, replyTo, 0);
        }
    }

    /** Answered with {@link QueueReply.Messages}. */
    record Receive(String entityId, int count, long visibilityTimeoutMillis, ActorRef<QueueReply> replyTo, long call)
            implements QueueRequest {

        public Receive(String entityId, int count, long visibilityTimeoutMillis, ActorRef<QueueReply> replyTo) {
            this(entityId, count, visibilityTimeoutMillis, replyTo, 0);
        }

        @Override
        public boolean changes() {
            return false;
        }
    }

    /**
     * Answered with {@link QueueReply.Messages}.
     *
     * @param maxWaitMillis for so long the answer may wait for a message; 0 answers at once. Such an answer is a hint: others may
     *     be quicker to receive the message, and an empty answer may come early.
     */
    record Peek(String entityId, int count, ActorRef<QueueReply> replyTo, long maxWaitMillis) implements QueueRequest {

        /** One that does not wait. */
        public Peek(String entityId, int count, ActorRef<QueueReply> replyTo) {
            this(entityId, count, replyTo, 0);
        }

        @Override
        public boolean waits() {
            return maxWaitMillis > 0;
        }
    }

    /**
     * Answered with {@link QueueReply.Updated}.
     *
     * @param text null keeps it
     * @param release whether the last receive is taken off the dequeue count
     */
    record Update(String entityId, String messageId, String popReceipt, byte[] text, long visibilityTimeoutMillis,
            ActorRef<QueueReply> replyTo, long call, boolean release) implements QueueRequest {

        public Update(String entityId, String messageId, String popReceipt, byte[] text, long visibilityTimeoutMillis,
                ActorRef<QueueReply> replyTo, long call) {
            this(entityId, messageId, popReceipt, text, visibilityTimeoutMillis, replyTo, call, false);
        }

        public Update(String entityId, String messageId, String popReceipt, byte[] text, long visibilityTimeoutMillis,
                ActorRef<QueueReply> replyTo) {
            this(entityId, messageId, popReceipt, text, visibilityTimeoutMillis, replyTo, 0);
        }
    }

    /** Answered with {@link QueueReply.Done}. */
    record Delete(String entityId, String messageId, String popReceipt, ActorRef<QueueReply> replyTo, long call) implements QueueRequest {

        public Delete(String entityId, String messageId, String popReceipt, ActorRef<QueueReply> replyTo) {
            this(entityId, messageId, popReceipt, replyTo, 0);
        }
    }

    /** Answered with {@link QueueReply.Done}. */
    record Clear(String entityId, ActorRef<QueueReply> replyTo, long call) implements QueueRequest {}

    /** Answered with {@link QueueReply.Counted}. */
    record Count(String entityId, ActorRef<QueueReply> replyTo) implements QueueRequest {}

    /** Of the account: begin to serve. Answered with {@link QueueReply.Done}, also when asked again. */
    record Initialize(String entityId, ActorRef<QueueReply> replyTo) implements QueueRequest {}

    /** Of the account: remove everything and never serve again. Answered with {@link QueueReply.Done}, also when asked again. */
    record Destroy(String entityId, ActorRef<QueueReply> replyTo) implements QueueRequest {}

    /**
     * Of the account: let another partition, in another group, have everything, and never serve again. Answered with
     * {@link QueueReply.Done}, also when asked again, or with {@link QueueReply.Stays}, then for ever. From format level 3 on.
     *
     * @param target id of the other partition, of a higher number
     */
    record HandOver(String entityId, String target, ActorRef<QueueReply> replyTo) implements QueueRequest {

        long targetNumber() {
            return QueueMove.numberOf(PartitionId.parse(target));
        }
    }

    @Override
    default boolean grows() {
        return switch (this) {
            case Put put -> true;
            case Update update -> update.text() != null;
            case Receive receive -> false;
            case Peek peek -> false;
            case Delete delete -> false;
            case Clear clear -> false;
            case Count count -> false;
            // Of a queue whose creation was taken.
            case Initialize initialize -> false;
            case Destroy destroy -> false;
            case HandOver handOver -> false;
        };
    }

    /** A receive that was done makes its messages invisible for a while: that is allowed, whoever asks again. */
    @Override
    default boolean repeatable() {
        return switch (this) {
            case Put put -> call() != 0;
            case Update update -> call() != 0;
            case Delete delete -> call() != 0;
            case Clear clear -> call() != 0;
            case Receive receive -> true;
            case Peek peek -> true;
            case Count count -> true;
            case Initialize initialize -> true;
            case Destroy destroy -> true;
            case HandOver handOver -> true;
        };
    }

    @Override
    default Transaction transaction() {
        return switch (this) {
            case Put put -> Transaction.WRITE;
            case Update update -> Transaction.WRITE;
            case Delete delete -> Transaction.DELETE;
            case Clear clear -> Transaction.DELETE;
            default -> Transaction.NONE;
        };
    }
}
