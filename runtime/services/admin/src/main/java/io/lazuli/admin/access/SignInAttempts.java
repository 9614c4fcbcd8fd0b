package io.lazuli.admin.access;

import io.lazuli.kernel.pacing.TokenBuckets;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the rate of failed sign-ins: a client address may fail {@value #BURST} times at once, and then once in
 * {@value #INTERVAL_SECONDS} seconds. Remembers the {@value #MAX_ADDRESSES} addresses that have failed last.
 */
public final class SignInAttempts {

    public static final int BURST = 10;
    public static final int INTERVAL_SECONDS = 6;
    static final int MAX_ADDRESSES = 4_096;

    private final TokenBuckets failures = new TokenBuckets(BURST, TimeUnit.SECONDS.toMillis(INTERVAL_SECONDS), MAX_ADDRESSES);

    boolean allows(String address, long nowNanos) {
        return failures.allows(address, nowNanos);
    }

    void failed(String address, long nowNanos) {
        failures.charge(address, nowNanos);
    }
}
