package io.lazuli.fabric.api;

/**
 * A change of a role's count that its rule has made.
 *
 * @param revision of the deployment with that count; later decisions have greater ones
 * @param reason one line with the numbers, of at most {@value #MAX_REASON_CHARS} characters
 */
public record ScaleDecision(long revision, String role, int from, int to, String reason, long atMillis) {
    public static final int MAX_REASON_CHARS = 240;

    public ScaleDecision {
        reason = reason.length() > MAX_REASON_CHARS ? reason.substring(0, MAX_REASON_CHARS - 1) + "…" : reason;
    }
}
