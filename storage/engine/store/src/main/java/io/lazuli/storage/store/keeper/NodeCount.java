package io.lazuli.storage.store.keeper;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * How many storage nodes the cloud has, those included that have been away for a while. One for each address that a
 * node had meanwhile.
 */
final class NodeCount {

    private final long forgetAfterNanos;
    private final Map<String, Long> seenAtNanos = new HashMap<>();

    NodeCount(long forgetAfterNanos) {
        this.forgetAfterNanos = forgetAfterNanos;
    }

    /**
     * @param present Raft addresses of those that are there
     * @param voters and of those that must have been, as groups have them as voters
     * @param leaving and of those that do not count, because they are to hold nothing
     */
    int count(Set<String> present, Set<String> voters, Set<String> leaving, long nowNanos) {
        voters.forEach(address -> seenAtNanos.putIfAbsent(address, nowNanos));
        present.forEach(address -> seenAtNanos.put(address, nowNanos));
        return (int) seenAtNanos.entrySet().stream()
                .filter(seen -> nowNanos - seen.getValue() < forgetAfterNanos && !leaving.contains(seen.getKey()))
                .count();
    }
}
