package io.lazuli.cluster.membership;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * When the ports of other nodes were last found closed. Holds one number for each address that ever was a member's.
 */
final class EndedPeers {

    private final Map<String, Long> foundNanos = new ConcurrentHashMap<>();

    /** @param address as the cluster writes it, {@code pekko://system@host:port} */
    void found(String address, long nowNanos) {
        foundNanos.put(address, nowNanos);
    }

    /** Whether the ports were found closed at or after this time. */
    boolean foundSince(String address, long nanos) {
        Long found = foundNanos.get(address);
        return found != null && found - nanos >= 0;
    }
}
