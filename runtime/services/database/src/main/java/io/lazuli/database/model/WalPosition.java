package io.lazuli.database.model;

/**
 * The end of a log. No two promotions of a database take the same timeline, and a later one takes a greater number. So positions
 * compare as term and index do in Raft.
 *
 * @param timeline of the last whole record
 * @param lsn the byte after that record
 */
public record WalPosition(int timeline, long lsn) implements Comparable<WalPosition> {

    public static final WalPosition NONE = new WalPosition(0, 0);

    @Override
    public int compareTo(WalPosition other) {
        return timeline != other.timeline ? Integer.compare(timeline, other.timeline) : Long.compare(lsn, other.lsn);
    }

    @Override
    public String toString() {
        return "%X/%X on timeline %d".formatted(lsn >>> Integer.SIZE, (int) lsn, timeline);
    }
}
