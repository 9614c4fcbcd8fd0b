package io.lazuli.fabric.controller;

import io.lazuli.spec.packages.PackageSource.Stored;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which packages have been unused and unchanged for the grace time. That time is counted in rounds of collection,
 * so neither a clock that jumps nor a process that stands still uses it up.
 */
final class UnusedPackages {

    static final int ROUNDS_OF_GRACE = 10;

    private Map<Stored, Integer> roundsUnused = Map.of();

    /** Counts a round, and returns the packages whose grace is over. */
    List<Stored> round(List<Stored> listed, Set<String> needed) {
        Map<Stored, Integer> counted = new HashMap<>();
        for (Stored stored : listed) {
            if (!needed.contains(stored.digest())) {
                counted.put(stored, roundsUnused.getOrDefault(stored, 0) + 1);
            }
        }
        roundsUnused = counted;
        return listed.stream().filter(stored -> counted.getOrDefault(stored, 0) > ROUNDS_OF_GRACE).toList();
    }
}
