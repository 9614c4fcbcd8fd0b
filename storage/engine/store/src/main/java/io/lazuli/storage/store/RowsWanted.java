package io.lazuli.storage.store;

import java.util.List;
import java.util.Optional;

/**
 * What {@link RowStore#read} reads: the range, if there is one, and the keys.
 *
 * @param keys at most {@link StoreLimits#MAX_READ_KEYS}
 * @param snapshot {@link #NO_SNAPSHOT}, {@link #NEW_SNAPSHOT}, or the {@link RowsRead#snapshot} of an earlier read, to read as of
 *     the same moment. If that one is gone, a new one is read: the answer tells which it was
 */
public record RowsWanted(Optional<RowRange> range, List<byte[]> keys, long snapshot) {

    public static final long NO_SNAPSHOT = 0;
    /** Has the moment of this read kept for a few seconds. */
    public static final long NEW_SNAPSHOT = -1;

    public RowsWanted(Optional<RowRange> range, List<byte[]> keys) {
        this(range, keys, NO_SNAPSHOT);
    }

    public RowsWanted {
        keys = List.copyOf(keys);
        if (keys.size() > StoreLimits.MAX_READ_KEYS) {
            throw new IllegalArgumentException(keys.size() + " keys");
        }
    }

    /** Whether it can share a batch of {@link PointReads}. */
    public boolean isPointRead() {
        return range.isEmpty() && snapshot == NO_SNAPSHOT;
    }
}
