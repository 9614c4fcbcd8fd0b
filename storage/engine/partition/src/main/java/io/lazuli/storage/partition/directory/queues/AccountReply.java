package io.lazuli.storage.partition.directory.queues;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.writer.Refusal;

/** What an account partition answers, after what it tells is durable. */
public sealed interface AccountReply extends WireMessage {

    /** @param isNew false if the queue existed with the same metadata */
    record Created(boolean isNew) implements AccountReply {}

    record Done() implements AccountReply {}

    /** @param partition the id of the one that is to be filled */
    record Importing(String partition) implements AccountReply {}

    /** What was to be changed is not as whoever asked has read it. */
    record Outdated() implements AccountReply {}

    /** @param askAgain see {@link Refusal#askAgain} */
    record Refused(StorageErrorCode error, boolean askAgain) implements AccountReply, Refusal {

        /** One that does not pass. */
        public Refused(StorageErrorCode error) {
            this(error, false);
        }
    }
}
