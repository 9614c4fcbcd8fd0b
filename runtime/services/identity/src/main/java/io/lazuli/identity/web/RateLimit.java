package io.lazuli.identity.web;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.pacing.TokenBuckets;

/** Lets each client address do something a number of times at once, and then at a steady rate. Any thread. */
final class RateLimit {

    private static final int MAX_ADDRESSES = 8_192;

    private final TokenBuckets buckets;
    private final Clock clock;

    RateLimit(int burst, long intervalMillis, Clock clock) {
        this.buckets = new TokenBuckets(burst, intervalMillis, MAX_ADDRESSES);
        this.clock = clock;
    }

    /** @throws OAuthException 429 if the address has used up its share */
    synchronized void take(String address) {
        long nowNanos = clock.nanos();
        if (!buckets.allows(address, nowNanos)) {
            throw new OAuthException(429, "slow_down", "too many tries have come from your address; try again in a moment");
        }
        buckets.charge(address, nowNanos);
    }

    /** For a try that has turned out right. */
    synchronized void giveBack(String address) {
        buckets.refund(address);
    }
}
