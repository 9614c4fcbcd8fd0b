package io.lazuli.gateway;

import io.lazuli.gateway.routing.RoleDemand;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Limits the number and the bytes of held requests across all roles and event loops. A role gets more only while it holds no
 * more than stays free. So one role takes half at most, two take a third each, and capacity remains for the next. Thread-safe.
 */
final class HeldRequestLimiter {

    private static final class Share {
        private int requests;
        private long bytes;
        private final Map<HoldRefusal, Long> refused = new EnumMap<>(HoldRefusal.class);
    }

    private final Map<RoleDemand, Share> shares = new HashMap<>();
    private int freeRequests;
    private long freeBytes;
    private volatile Runnable holdingBegins = () -> { };

    HeldRequestLimiter(GatewaySettings.Hold limits) {
        freeRequests = limits.requests();
        freeBytes = limits.memoryBytes();
    }

    /** The listener is called on an event loop, when a role that had no held request gets one. */
    void onHolding(Runnable listener) {
        holdingBegins = listener;
    }

    /** Acquires a slot and the bytes of a request head, or neither. */
    boolean tryEnter(RoleDemand role, long bytes) {
        boolean first;
        synchronized (this) {
            Share share = shareOf(role);
            if (share.requests + 1 > freeRequests - 1 || !tryGrow(role, bytes)) {
                return false;
            }
            freeRequests--;
            first = share.requests++ == 0;
        }
        if (first) {
            holdingBegins.run();
        }
        return true;
    }

    /** Acquires more bytes for a request that has a slot. */
    synchronized boolean tryGrow(RoleDemand role, long bytes) {
        Share share = shareOf(role);
        if (share.bytes + bytes > freeBytes - bytes) {
            return false;
        }
        share.bytes += bytes;
        freeBytes -= bytes;
        return true;
    }

    /** @param bytes all that the request has taken */
    synchronized void leave(RoleDemand role, long bytes) {
        Share share = shareOf(role);
        share.requests--;
        share.bytes -= bytes;
        freeRequests++;
        freeBytes += bytes;
    }

    synchronized void refused(RoleDemand role, HoldRefusal reason) {
        shareOf(role).refused.merge(reason, 1L, Long::sum);
    }

    synchronized int held(RoleDemand role) {
        return shareOf(role).requests;
    }

    synchronized Map<HoldRefusal, Long> refused(RoleDemand role) {
        return Map.copyOf(shareOf(role).refused);
    }

    /** Forgets the other roles, unless they still hold requests. */
    synchronized void keepOnly(Set<RoleDemand> roles) {
        shares.entrySet().removeIf(entry -> !roles.contains(entry.getKey()) && entry.getValue().requests == 0);
    }

    private Share shareOf(RoleDemand role) {
        return shares.computeIfAbsent(role, first -> new Share());
    }
}
