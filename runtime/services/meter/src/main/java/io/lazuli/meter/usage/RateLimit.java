package io.lazuli.meter.usage;

/**
 * One node's token bucket for an account. It fills at the node's share of the quota: what the other nodes leave, or, if all ask
 * for too much, a part in proportion to what is asked here. It holds the share of one second. Any thread.
 */
final class RateLimit {

    private static final double SECOND_NANOS = 1e9;
    /** Time constant of the moving averages. Nodes report at different moments, so one second alone says little. */
    private static final double SMOOTHING_SECONDS = 2;
    /** Of the quota. Refused anonymous requests are no demand, so a node with only those would never get a share again. */
    private static final double MIN_SHARE = 0.02;

    private final double quota;
    private double share;
    private double tokens;
    private long filledNanos;
    private long unreported;
    private long reported;
    /** The cloud's counter when it was last read; negative before that. */
    private long total = -1;
    private long totalNanos;
    private double ownRate;
    private double othersRate;

    RateLimit(long perSecond, long nowNanos) {
        quota = perSecond;
        share = quota;
        tokens = quota;
        filledNanos = nowNanos;
    }

    synchronized boolean hasToken(long nowNanos) {
        if (nowNanos - filledNanos > 0) {
            tokens = Math.min(Math.max(1, share), tokens + share * (nowNanos - filledNanos) / SECOND_NANOS);
            filledNanos = nowNanos;
        }
        return tokens >= 1;
    }

    synchronized boolean tryTake(long nowNanos) {
        unreported++;
        boolean taken = hasToken(nowNanos);
        tokens -= taken ? 1 : 0;
        return taken;
    }

    /** Takes a token even if there is none. The debt is bounded by the quota of one second. */
    synchronized void take(long nowNanos) {
        if (!tryTake(nowNanos)) {
            tokens = Math.max(-quota, tokens - 1);
        }
    }

    /** Requests since the last call, also refused ones, to be added to the cloud's counter. */
    synchronized long report() {
        long asked = unreported;
        reported += asked;
        unreported = 0;
        return asked;
    }

    /** The cloud's counter was read after all reports were added to it. */
    synchronized void learn(long newTotal, long nowNanos) {
        double seconds = (nowNanos - totalNanos) / SECOND_NANOS;
        if (total >= 0 && seconds > 0) {
            double weight = 1 - Math.exp(-seconds / SMOOTHING_SECONDS);
            ownRate += weight * (reported / seconds - ownRate);
            othersRate += weight * (Math.max(0, newTotal - total - reported) / seconds - othersRate);
            share = ownRate + othersRate <= quota ? quota - othersRate : quota * ownRate / (ownRate + othersRate);
            share = Math.max(share, quota * MIN_SHARE);
        }
        total = newTotal;
        totalNanos = nowNanos;
        reported = 0;
    }
}
