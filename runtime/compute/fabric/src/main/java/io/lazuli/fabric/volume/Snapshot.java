package io.lazuli.fabric.volume;

/**
 * A volume's state at one instant.
 *
 * @param number grows from 1 within its volume, and is never used again
 * @param version of the deployment that had used the volume last; 0 if that is not known
 * @param nextVersion that was about to use it, if the cause is {@code UPDATE}; otherwise 0
 * @param requestId of the person's request that has made it; otherwise empty
 * @param note one line for people; it may be empty
 */
public record Snapshot(long number, long atMillis, Cause cause, SnapshotRoot root, int version, int nextVersion,
        String requestId, String note) {

    /** The names are stored. */
    public enum Cause {
        PERIODIC,
        STOP,
        /** Before another version started. */
        UPDATE,
        MANUAL,
        BEFORE_RESTORE,
        /** The volume was given this content by a restore, a {@code put} or a backup. */
        RESTORED,
        /** What a node had after the volume went on without it. It is no part of the volume's own past. */
        STRANDED,
        /** The newest state of a durable volume. The next snapshot replaces it, or makes it {@link #PERIODIC}. */
        HEAD
    }

    /** One without a number, which {@link Volume#append} gives it. */
    public static Snapshot of(long atMillis, Cause cause, SnapshotRoot root, String requestId, String note) {
        return new Snapshot(0, atMillis, cause, root, 0, 0, requestId, note);
    }

    public Snapshot between(int before, int after) {
        return new Snapshot(number, atMillis, cause, root, before, after, requestId, note);
    }

    /** A head becomes an ordinary snapshot. */
    Snapshot kept() {
        return cause != Cause.HEAD ? this
                : new Snapshot(number, atMillis, Cause.PERIODIC, root, version, nextVersion, requestId, note);
    }

    Snapshot numbered(long given) {
        return new Snapshot(given, atMillis, cause, root, version, nextVersion, requestId, note);
    }
}
