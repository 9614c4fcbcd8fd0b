package io.lazuli.meter;

import io.lazuli.kernel.ServiceRefusal;

/** A request is refused. The message is for the user. */
public final class MeterException extends RuntimeException implements ServiceRefusal {
    public enum Reason {
        INVALID,
        NOT_FOUND,
        CONFLICT,
        UNAVAILABLE
    }

    private final Reason reason;

    public MeterException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public static MeterException invalid(String message) {
        return new MeterException(Reason.INVALID, message);
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public boolean isTemporary() {
        return reason == Reason.UNAVAILABLE;
    }
}
