package io.lazuli.database.model;

/**
 * The backends of a primary that have ended a wait for a standby without one. Their clients must not hear of the commit yet.
 * Only the server's log tells of all of them. Any thread.
 */
public interface CancelledWaits {

    /** Whether this backend may have done so before the call. It blocks for some seconds at most, and errs towards true. */
    boolean mayInclude(int backendPid);

    /** How many were ever seen. */
    long count();

    /** A standby has all that the primary had flushed when {@link #count} was this. */
    void forgetUpTo(long count);
}
