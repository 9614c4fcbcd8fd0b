package io.lazuli.cluster.membership;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Members that have missed heartbeats, until {@link Downing} has taken note. Addresses are those of {@link EndedPeers}.
 */
final class OverduePeers {

    private final Set<String> addresses = ConcurrentHashMap.newKeySet();

    void add(String address) {
        addresses.add(address);
    }

    /** Those that were added since the last call. */
    Set<String> drain() {
        Set<String> drained = Set.copyOf(addresses);
        addresses.removeAll(drained);
        return drained;
    }
}
