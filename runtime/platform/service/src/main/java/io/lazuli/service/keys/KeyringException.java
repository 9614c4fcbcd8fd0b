package io.lazuli.service.keys;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.ServiceRefusal;

/** A value was not sealed or opened. */
public final class KeyringException extends RuntimeException implements ServiceRefusal {

    private static final long serialVersionUID = 1;

    /** Why. */
    public enum Reason {
        /** The cloud has not decided yet whether it has a master key. */
        NOT_YET,
        /** This node lacks the cloud's master key. */
        MISSING,
        /** The value is damaged, or its master key was given up. It has to be set anew. */
        LOST
    }

    private final Reason reason;

    public KeyringException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    /** Whether a stage has failed for this reason. */
    public static boolean is(Reason reason, Throwable failure) {
        return Failures.cause(failure) instanceof KeyringException refused && refused.reason == reason;
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public boolean isTemporary() {
        return reason == Reason.NOT_YET;
    }
}
