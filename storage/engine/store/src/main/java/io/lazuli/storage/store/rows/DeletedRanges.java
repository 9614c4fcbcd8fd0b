package io.lazuli.storage.store.rows;

import java.util.ArrayList;
import java.util.List;

/**
 * Where rows were deleted since the last {@link #take}, for whoever wants the room back at once. Bounded: beyond
 * {@value #MAX_RANGES} ranges, new ones are left to RocksDB's own compactions. Nothing is kept over a restart. Any
 * thread.
 */
final class DeletedRanges {

    private static final int MAX_RANGES = 64;

    /** Keys {@code from <= key < to}. */
    record Range(byte[] from, byte[] to) {}

    /** @param ranges deleted as such; single rows may have been deleted besides */
    record Deleted(boolean any, List<Range> ranges) {}

    private final List<Range> ranges = new ArrayList<>();
    private boolean any;

    synchronized void row() {
        any = true;
    }

    synchronized void range(byte[] from, byte[] to) {
        any = true;
        if (ranges.size() < MAX_RANGES) {
            ranges.add(new Range(from, to));
        }
    }

    /** What was taken is still to be done. */
    synchronized void putBack(Deleted taken) {
        any |= taken.any();
        taken.ranges().forEach(range -> range(range.from(), range.to()));
    }

    synchronized Deleted take() {
        Deleted taken = new Deleted(any, List.copyOf(ranges));
        any = false;
        ranges.clear();
        return taken;
    }
}
