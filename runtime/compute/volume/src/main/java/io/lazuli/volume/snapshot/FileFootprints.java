package io.lazuli.volume.snapshot;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Caches how many bytes the large files of one snapshot have in each pack. The next snapshot then need not walk the block maps
 * of unchanged files, so its time does not grow with their length. For one thread.
 */
final class FileFootprints {

    /** A count is the bytes of one file in one pack. So many take about 5 MiB of the heap. Further files are walked. */
    static final int MAX_COUNTS = 32_768;
    /** A shorter or more scattered file is cheap to walk, compared with the heap that its counts take. */
    static final int MIN_BYTES_PER_COUNT = 128 << 10;

    /** By the top chunk of the block map. Its hash covers the places of all other chunks. */
    private final Map<Chunk, Map<Integer, Long>> bytesByPack = new HashMap<>();
    private int counts;

    /** Returns the file's bytes by pack. It is empty if the file is unknown, or has bytes in a compacted pack. */
    Optional<Map<Integer, Long>> find(Chunk map, Set<Integer> compacted) {
        return Optional.ofNullable(bytesByPack.get(map)).filter(known -> Collections.disjoint(known.keySet(), compacted));
    }

    void add(Chunk map, long lengthBytes, Map<Integer, Long> footprint) {
        if (lengthBytes >= (long) footprint.size() * MIN_BYTES_PER_COUNT && counts + footprint.size() <= MAX_COUNTS) {
            counts += footprint.size();
            bytesByPack.put(map, Map.copyOf(footprint));
        }
    }
}
