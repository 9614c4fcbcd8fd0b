package io.lazuli.node.membership;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Members that have missed heartbeats, until {@link Downing} has taken note. One for the process, like {@link EndedPeers}, and
 * with the same addresses.
 */
final class OverduePeers {

    private static final Set<String> ADDRESSES = ConcurrentHashMap.newKeySet();

    private OverduePeers() {}

    static void add(String address) {
        ADDRESSES.add(address);
    }

    /** Those that were added since the last call. */
    static Set<String> drain() {
        Set<String> drained = Set.copyOf(ADDRESSES);
        ADDRESSES.removeAll(drained);
        return drained;
    }
}
