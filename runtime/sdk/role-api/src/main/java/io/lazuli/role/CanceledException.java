package io.lazuli.role;

/**
 * Thrown once inside a workflow that somebody has canceled. Let it pass: the compensations then run, and the workflow ends as
 * Canceled. Later calls work as always. A step in a {@code finally} block may itself be the call that throws, unless it has
 * {@link Step.Builder#evenIfCanceled()}. A {@link Pending} that was canceled throws it, too.
 */
public final class CanceledException extends RuntimeException {

    /** @param reason what the person or role has given */
    public CanceledException(String reason) {
        super(reason);
    }
}
