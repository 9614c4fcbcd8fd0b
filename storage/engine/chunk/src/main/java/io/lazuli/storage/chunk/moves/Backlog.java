package io.lazuli.storage.chunk.moves;

import io.lazuli.storage.chunk.Slots;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The moves of one kind that a survey has found. All are counted, and a limited number is listed. It is for one thread. */
final class Backlog {

    /** The next survey finds those beyond this limit. */
    private static final int MAX_LISTED_MOVES = 32_768;

    private final List<Move> listed = new ArrayList<>();
    private final Map<Integer, Long> chunksByGroup = new HashMap<>();
    private long bytes;

    /** A move without peers cannot be made yet, and is only counted. */
    void add(Move move) {
        chunksByGroup.merge(move.id().group(), 1L, Long::sum);
        bytes += move.estimatedBytes();
        if (!move.peers().isEmpty() && listed.size() < MAX_LISTED_MOVES) {
            listed.add(move);
        }
    }

    /** Chunks with the fewest copies come first. Then comes the order of writing, which is nearly that on the disks. */
    List<Move> moves() {
        return listed.stream()
                .sorted(Comparator.<Move>comparingInt(move -> move.peers().size()).thenComparing(Move::id, Slots.ORDER)).toList();
    }

    boolean isCapped() {
        return listed.size() == MAX_LISTED_MOVES;
    }

    boolean isEmpty() {
        return chunksByGroup.isEmpty();
    }

    Map<Integer, Long> chunksByGroup() {
        return chunksByGroup;
    }

    long bytes() {
        return bytes;
    }
}
