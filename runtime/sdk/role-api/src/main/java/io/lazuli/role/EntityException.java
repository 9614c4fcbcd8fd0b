package io.lazuli.role;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A command to an entity or actor has no answer, or was refused. */
public final class EntityException extends RuntimeException {

    /** What has become of the command. */
    public enum Reason {
        /** The entity has answered with {@code StatusReply.error}. */
        REFUSED(409),
        /** Not handled: the role has no such command, or cannot read it. */
        INVALID(400),
        /** Not handled: the deployment has no such role or instance. */
        NOT_FOUND(404),
        /** Not handled: too many commands wait. It may be sent again. */
        BUSY(503),
        /** Not handled: no instance took it in time. It may be sent again. */
        UNAVAILABLE(503),
        /** The entity's code or its recovery has failed. What the command had stored until then stays. */
        FAILED(500),
        /** No answer came in time. The command may have been handled, or may yet be. */
        TIMED_OUT(504),
        /** The entity's process or node has ended, or lost the store. The command may have been handled. */
        OUTCOME_UNKNOWN(502);

        private final int httpStatus;

        Reason(int httpStatus) {
            this.httpStatus = httpStatus;
        }

        /** What a command by HTTP is answered with. */
        public int httpStatus() {
            return httpStatus;
        }

        /** The name in such an answer, as {@code OutcomeUnknown}. */
        public String code() {
            return Stream.of(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining());
        }
    }

    private final Reason reason;

    /** The message is one line for people; of a refusal it is the entity's own text. */
    public EntityException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Tells whether the command may have been handled. */
    public Reason reason() {
        return reason;
    }
}
