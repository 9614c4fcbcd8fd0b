package io.lazuli.role.workflow;

/**
 * Thrown once inside a workflow that somebody has canceled. Let it pass: the compensations then run, and the workflow ends as
 * Canceled. Steps in {@code catch} and {@code finally} blocks work as always. A {@link Pending} that was canceled throws it, too.
 */
public final class CanceledException extends RuntimeException {

    /** @param reason what the person or role has given */
    public CanceledException(String reason) {
        super(reason);
    }
}
