package io.lazuli.host.container;

/**
 * What the health checks of one container have shown so far. Pure.
 *
 * @param failures in a row
 * @param problem why it is not healthy; empty if it is
 */
record CheckHistory(boolean hasPassed, int failures, String problem) {

    static final CheckHistory EMPTY = new CheckHistory(false, 0, "its health check has not passed yet");

    private static final long MIN_WAIT_MILLIS = 100;
    private static final long MAX_START_WAIT_MILLIS = 5_000;

    /** @param failure empty if the check has passed */
    CheckHistory after(String failure, int retries) {
        return failure.isEmpty() ? new CheckHistory(true, 0, "")
                : new CheckHistory(hasPassed, failures + 1, !hasPassed || failures + 1 >= retries ? failure : "");
    }

    /** Checks come quickly while it gets no requests, so that a long interval delays neither a start nor a recovery. */
    long waitMillis(long intervalMillis) {
        long quickMillis = hasPassed ? MAX_START_WAIT_MILLIS : Math.min(MAX_START_WAIT_MILLIS, MIN_WAIT_MILLIS * failures);
        return Math.max(MIN_WAIT_MILLIS, problem.isEmpty() ? intervalMillis : Math.min(intervalMillis, quickMillis));
    }
}
