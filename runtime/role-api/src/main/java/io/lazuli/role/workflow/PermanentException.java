package io.lazuli.role.workflow;

/** A step throws this, or a subclass, when another attempt would not help. */
public class PermanentException extends RuntimeException {

    public PermanentException(String message) {
        super(message);
    }

    public PermanentException(String message, Throwable cause) {
        super(message, cause);
    }
}
