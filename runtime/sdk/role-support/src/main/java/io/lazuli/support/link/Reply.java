package io.lazuli.support.link;

import io.lazuli.role.EntityException;
import io.lazuli.role.EntityException.Reason;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** What a {@link Request} is answered. */
public sealed interface Reply {

    Done DONE = new Done();

    /** What was to be stored is durable. */
    record Done() implements Reply {}

    /** One page of a journal. */
    record Events(long highestSequenceNr, List<JournalEntry> events, boolean more) implements Reply {}

    /** The newest of those selected. */
    record Snapshot(Optional<JournalEntry> snapshot) implements Reply {}

    /** The copy has ended before it began this command. */
    record Skipped() implements Reply {}

    /**
     * @param error empty if the copy has not failed
     * @param begunAny whether it got as far as a command
     */
    record Ended(String error, boolean begunAny) implements Reply {
        public Ended {
            error = RequestException.shortened(error);
        }
    }

    /**
     * What has become of a command. It also travels between nodes.
     *
     * @param body the answer's JSON, or the failure's message; empty for a command without an answer
     */
    record Result(Optional<Reason> failure, byte[] body) implements Reply {

        public static final Result HANDLED = of(new byte[0]);
        public static final Result TIMED_OUT = failed(Reason.TIMED_OUT, "no answer came in time; the command may be handled");

        public static Result of(byte[] answer) {
            return new Result(Optional.empty(), answer);
        }

        public static Result failed(Reason reason, String message) {
            return new Result(Optional.of(reason), RequestException.shortened(message).getBytes(StandardCharsets.UTF_8));
        }

        /** Whether the entity has handled or refused the command. */
        public boolean isAnswer() {
            return failure.isEmpty() || failure.get() == Reason.REFUSED;
        }

        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        /** @throws EntityException if it is a failure */
        public byte[] orThrow() {
            if (failure.isPresent()) {
                throw new EntityException(failure.get(), text());
            }
            return body;
        }
    }
}
