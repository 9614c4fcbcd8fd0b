package io.lazuli.image.store;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which blobs have been unused and unchanged for the grace time. That time is counted in rounds, so neither a clock that
 * jumps nor a process that stands still uses it up. One thread at a time.
 */
final class UnusedBlobs {

    static final int ROUNDS_OF_GRACE = 10;

    private Map<ImageBlobs.Stored, Integer> roundsUnused = Map.of();

    /** Counts a round, and returns the blobs whose grace is over. */
    List<ImageBlobs.Stored> round(Collection<ImageBlobs.Stored> listed, Set<String> neededDigests) {
        roundsUnused = listed.stream().filter(stored -> !neededDigests.contains(stored.blob().digest()))
                .collect(Collectors.toMap(stored -> stored, stored -> roundsUnused.getOrDefault(stored, 0) + 1));
        return listed.stream().filter(stored -> roundsUnused.getOrDefault(stored, 0) > ROUNDS_OF_GRACE).toList();
    }

    void forget() {
        roundsUnused = Map.of();
    }
}
