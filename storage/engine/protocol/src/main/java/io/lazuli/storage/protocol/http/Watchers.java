package io.lazuli.storage.protocol.http;

import java.util.HashMap;
import java.util.Map;

/**
 * The places of requests that wait for changes, over all event loops of a front end. One account gets half of them at most, and
 * all requests without credentials together an eighth.
 */
final class Watchers {

    private static final String ANONYMOUS = "";
    private static final int ANONYMOUS_PART = 8;

    private final int max;
    private final Map<String, Integer> byOwner = new HashMap<>();
    private int count;

    Watchers(int max) {
        this.max = max;
    }

    /** Whether there is room; if so, it is taken until {@link #leave}. */
    synchronized boolean enter(ServiceRequest request) {
        String owner = ownerOf(request);
        if (count >= max || byOwner.getOrDefault(owner, 0) >= Math.ceilDiv(max, owner.equals(ANONYMOUS) ? ANONYMOUS_PART : 2)) {
            return false;
        }
        count++;
        byOwner.merge(owner, 1, Integer::sum);
        return true;
    }

    synchronized void leave(ServiceRequest request) {
        count--;
        byOwner.computeIfPresent(ownerOf(request), (owner, held) -> held == 1 ? null : held - 1);
    }

    synchronized int inside() {
        return count;
    }

    private static String ownerOf(ServiceRequest request) {
        return request.credentials().areOfAccount() ? request.account() : ANONYMOUS;
    }
}
