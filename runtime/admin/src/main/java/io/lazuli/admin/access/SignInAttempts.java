package io.lazuli.admin.access;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the rate of failed sign-ins: a client address may fail {@value #BURST} times at once, and then once in
 * {@value #INTERVAL_SECONDS} seconds. Remembers the {@value #MAX_ADDRESSES} addresses that have failed last.
 */
public final class SignInAttempts {

    public static final int BURST = 10;
    public static final int INTERVAL_SECONDS = 6;
    static final int MAX_ADDRESSES = 4_096;

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(INTERVAL_SECONDS);

    /** When all failures of an address are forgiven. */
    private final SequencedMap<String, Long> forgivenNanos = new LinkedHashMap<>();

    boolean allows(String address, long nowNanos) {
        return debtNanos(address, nowNanos) <= (BURST - 1) * INTERVAL_NANOS;
    }

    void failed(String address, long nowNanos) {
        forgivenNanos.putLast(address, nowNanos + debtNanos(address, nowNanos) + INTERVAL_NANOS);
        if (forgivenNanos.size() > MAX_ADDRESSES) {
            forgivenNanos.pollFirstEntry();
        }
    }

    private long debtNanos(String address, long nowNanos) {
        return Math.max(0, forgivenNanos.getOrDefault(address, nowNanos) - nowNanos);
    }
}
