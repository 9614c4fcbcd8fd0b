package io.lazuli.api.backup;

/** A backup or restore cannot go on. The message is one line for a person, and names the cause. */
public final class BackupException extends RuntimeException {

    /** What the caller can do about it. */
    public enum Reason {
        /** The same call may succeed later. */
        BUSY,
        /** The cloud works on the call, perhaps for hours. Repeat it until the answer is another. */
        WORKING,
        /** The checkpoint or the unfinished restore of an item has ended. Begin it again. */
        GONE,
        /** The item exists, and may not be replaced. */
        EXISTS,
        /** Repeating does not help. */
        FAILED
    }

    private final Reason reason;

    public BackupException(Reason reason, String message) {
        this(reason, message, null);
    }

    public BackupException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
