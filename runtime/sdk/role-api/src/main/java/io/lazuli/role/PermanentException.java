package io.lazuli.role;

/**
 * A step throws this, or a subclass, when another attempt would not help. From {@link WorkflowRole#run} it fails the workflow,
 * also in a role with {@code hold-on-exception}.
 */
public class PermanentException extends RuntimeException {

    /** The workflow gets the message as {@link StepFailedException#reason()}. */
    public PermanentException(String message) {
        super(message);
    }

    /** The cause is kept in the stack trace of the history. */
    public PermanentException(String message, Throwable cause) {
        super(message, cause);
    }
}
