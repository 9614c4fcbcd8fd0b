package io.lazuli.spec.role;

/**
 * A role's own limits at the gateway. Where a timeout or size is 0, the node's setting holds.
 *
 * @param rateRequests that one client address may send to one gateway in {@code ratePeriodMillis}; 0 for no limit
 * @param rateBurst how many of them may come at once; at least 1 if there is a limit
 */
public record RequestLimits(
        long silenceTimeoutMillis, long streamSilenceTimeoutMillis, long maxBodyBytes, int rateRequests, long ratePeriodMillis,
        int rateBurst) {

    public static final RequestLimits NONE = new RequestLimits(0, 0, 0, 0, 0, 0);
}
