package io.lazuli.kernel.pacing;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Lets each client address do something a number of times at once, and then once in an interval. It remembers the addresses that
 * were charged last. Not thread-safe.
 */
public final class TokenBuckets {

    private final int burst;
    private final long intervalNanos;
    private final int maxAddresses;
    /** When an address has its whole burst again. */
    private final SequencedMap<String, Long> fullAtNanos = new LinkedHashMap<>();

    public TokenBuckets(int burst, long intervalMillis, int maxAddresses) {
        this.burst = burst;
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMillis);
        this.maxAddresses = maxAddresses;
    }

    public boolean allows(String address, long nowNanos) {
        return debtNanos(address, nowNanos) <= (burst - 1) * intervalNanos;
    }

    public void charge(String address, long nowNanos) {
        fullAtNanos.putLast(address, nowNanos + debtNanos(address, nowNanos) + intervalNanos);
        if (fullAtNanos.size() > maxAddresses) {
            fullAtNanos.pollFirstEntry();
        }
    }

    /** Takes one {@link #charge} back. */
    public void refund(String address) {
        fullAtNanos.computeIfPresent(address, (same, nanos) -> nanos - intervalNanos);
    }

    private long debtNanos(String address, long nowNanos) {
        return Math.max(0, fullAtNanos.getOrDefault(address, nowNanos) - nowNanos);
    }
}
