package io.lazuli.gateway.policy;

import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/** A token bucket for each role and client. A bucket is stored as the time at which it is full again. Thread-safe. */
public final class RateLimiter {

    /** These take about 10 MiB. Beyond them the client that has been silent longest is forgotten. */
    static final int MAX_BUCKETS = 65_536;
    /** More than one, so that the table shrinks after a peak. */
    private static final int EVICTIONS_PER_REQUEST = 2;
    private static final int INITIAL_BUCKETS = 16;
    private static final float LOAD_FACTOR = 0.75f;

    /** It includes the limits, so a new rate begins with full buckets. */
    private record Key(String deployment, String role, boolean staged, RequestLimits limits, String client) {}

    private final SequencedMap<Key, Long> fullAtNanos = new LinkedHashMap<>(INITIAL_BUCKETS, LOAD_FACTOR, true);

    /** For a role with a rate limit. Takes a token and returns 0, or returns the nanoseconds until there is one. */
    public synchronized long tryAcquire(WebRoleInfo role, String client, long nowNanos) {
        RequestLimits limits = role.policy().limits();
        long intervalNanos = TimeUnit.MILLISECONDS.toNanos(limits.ratePeriodMillis()) / limits.rateRequests();
        Key key = new Key(role.deployment(), role.role(), role.staged(), limits, client);
        long refillNanos = Math.max(0, fullAtNanos.getOrDefault(key, nowNanos) - nowNanos);
        long waitNanos = refillNanos - (limits.rateBurst() - 1) * intervalNanos;
        if (waitNanos > 0) {
            return waitNanos;
        }
        fullAtNanos.put(key, nowNanos + refillNanos + intervalNanos);
        for (int i = 0; i < EVICTIONS_PER_REQUEST; i++) {
            if (fullAtNanos.size() > MAX_BUCKETS || fullAtNanos.firstEntry().getValue() - nowNanos < 0) {
                fullAtNanos.pollFirstEntry();
            }
        }
        return 0;
    }
}
