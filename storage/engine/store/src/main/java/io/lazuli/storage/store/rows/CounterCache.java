package io.lazuli.storage.store.rows;

import io.lazuli.storage.store.Counters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The {@link Counters} of one replica as of the last applied change, which may not be in the database yet. Replicas write their
 * databases at different moments, and no sum may depend on those. For the group's thread.
 */
public final class CounterCache {

    /** Between two runs of entries. */
    private static final int MAX_CACHED = 20_000;

    private record Range(byte[] from, byte[] to) {
        boolean covers(byte[] key) {
            return Arrays.compareUnsigned(from, key) <= 0 && Arrays.compareUnsigned(key, to) < 0;
        }
    }

    private final UnaryOperator<byte[]> database;
    private final NavigableMap<byte[], Long> sums = new TreeMap<>(Arrays::compareUnsigned);
    private final List<Range> unwrittenDeletions = new ArrayList<>();

    /** The database gives the value of a key, or null. */
    public CounterCache(UnaryOperator<byte[]> database) {
        this.database = database;
    }

    /** Returns the row's new value. */
    public byte[] add(byte[] rowKey, long amount) {
        return Counters.value(sums.compute(rowKey, (key, sum) -> (sum == null ? stored(rowKey) : sum) + amount));
    }

    private long stored(byte[] rowKey) {
        return unwrittenDeletions.stream().anyMatch(range -> range.covers(rowKey)) ? 0 : Counters.sum(database.apply(rowKey));
    }

    /** The value is null if the row was deleted. */
    public void set(byte[] rowKey, byte[] value) {
        sums.put(rowKey, Counters.sum(value));
    }

    public void deleted(byte[] from, byte[] to) {
        sums.subMap(from, to).clear();
        unwrittenDeletions.add(new Range(from, to));
    }

    /** All changes are in the database. */
    public void written() {
        unwrittenDeletions.clear();
        if (sums.size() > MAX_CACHED) {
            sums.clear();
        }
    }

    /** The database was replaced. */
    void clear() {
        unwrittenDeletions.clear();
        sums.clear();
    }
}
