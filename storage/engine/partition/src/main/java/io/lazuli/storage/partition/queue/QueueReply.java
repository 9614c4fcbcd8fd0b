package io.lazuli.storage.partition.queue;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.queue.QueueService.EnqueuedMessage;
import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import io.lazuli.storage.partition.queue.QueueService.UpdatedMessage;
import io.lazuli.storage.partition.writer.Refusal;
import java.util.List;

/** What a queue partition answers, after what it tells is durable. */
public sealed interface QueueReply extends WireMessage {

    record Enqueued(EnqueuedMessage message) implements QueueReply {}

    record Messages(List<QueueMessage> messages) implements QueueReply {

        public Messages {
            messages = List.copyOf(messages);
        }
    }

    record Updated(UpdatedMessage message) implements QueueReply {}

    record Counted(long messageCount) implements QueueReply {}

    record Done() implements QueueReply {}

    /** @param askAgain see {@link Refusal#askAgain} */
    record Refused(StorageErrorCode error, boolean askAgain) implements QueueReply, Refusal {

        /** One that does not pass. */
        public Refused(StorageErrorCode error) {
            this(error, false);
        }
    }

    /** The queue is not handed over to the partition that was named, and never will be: it is too long just now, or that takes too long. */
    record Stays() implements QueueReply {}

    /** No queue is here, or no more: ask the account where it is. */
    record Moved() implements QueueReply {}
}
