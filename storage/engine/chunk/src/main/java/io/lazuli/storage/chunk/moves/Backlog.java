package io.lazuli.storage.chunk.moves;

import io.lazuli.storage.chunk.Slots;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/** The moves of one kind that a survey has found. All are counted, and a limited number is listed. It is for one thread. */
final class Backlog {

    /** The next survey finds those beyond this limit. */
    static final int MAX_LISTED_MOVES = 32_768;

    private static final Comparator<Move> FEWEST_COPIES_FIRST = Comparator.comparingInt(move -> move.peers().size());

    /** Its head is the least urgent move. */
    private final PriorityQueue<Move> listed;
    private final Map<Integer, Long> chunksByGroup = new HashMap<>();
    private long bytes;

    /**
     * Among equally urgent moves, the list keeps those of some random minutes of writing. These lie together on the disks
     * and are in all slots, and moves that always fail cannot fill the list for good.
     */
    Backlog(long salt) {
        listed = new PriorityQueue<>(FEWEST_COPIES_FIRST
                .thenComparingLong(move -> Slots.mix(salt ^ TimeUnit.MILLISECONDS.toMinutes(move.id().createdMillis())))
                .reversed());
    }

    /** A move without peers cannot be made yet, and is only counted. */
    void add(Move move) {
        chunksByGroup.merge(move.id().group(), 1L, Long::sum);
        bytes += move.estimatedBytes();
        if (!move.peers().isEmpty()) {
            listed.add(move);
        }
        if (listed.size() > MAX_LISTED_MOVES) {
            listed.remove();
        }
    }

    /** Chunks with the fewest copies come first. Then comes the order of writing, which is nearly that on the disks. */
    List<Move> moves() {
        return listed.stream().sorted(FEWEST_COPIES_FIRST.thenComparing(Move::id, Slots.ORDER)).toList();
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
