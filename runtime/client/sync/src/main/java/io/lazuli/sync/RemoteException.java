package io.lazuli.sync;

/** The cloud did not do what was asked. The message is for the user. */
public final class RemoteException extends Exception {

    /** What the engine does next depends only on this. */
    public enum Reason {
        /** A condition has failed: the blob, or the source of a copy, has another ETag, is gone, or exists. */
        CHANGED,
        /** Somebody holds a lease on the blob. */
        LEASED,
        /** The cloud says no, and will say so again: no right, no container, a bad name, an archived blob, a failed copy. */
        REFUSED,
        CURSOR_EXPIRED,
        /** The cursor is of another history, or is none. */
        OTHER_HISTORY,
        /** No answer, or "busy". A write may have happened all the same. */
        UNREACHABLE
    }

    private final Reason reason;

    public RemoteException(Reason reason, String message) {
        this(reason, message, null);
    }

    public RemoteException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
