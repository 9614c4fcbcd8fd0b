package io.lazuli.kernel.ids;

/** Consecutive user or group ids of the machine. */
public record IdRange(long first, long count) {

    /** The first id after it. */
    long end() {
        return first + count;
    }

    boolean overlaps(IdRange other) {
        return first < other.end() && other.first < end();
    }

    /** As {@code usermod} takes it. */
    @Override
    public String toString() {
        return first + "-" + (end() - 1);
    }
}
