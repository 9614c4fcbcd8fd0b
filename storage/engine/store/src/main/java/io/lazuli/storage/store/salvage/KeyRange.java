package io.lazuli.storage.store.salvage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The keys from {@code from} up to, but without, {@code to}, in the order of their bytes. Nobody changes the arrays. */
public record KeyRange(byte[] from, byte[] to) {

    /** No key of the store begins with this byte, nor does the part of a key behind a partition's prefix. */
    public static final KeyRange ALL = new KeyRange(new byte[0], new byte[] {(byte) 0xFF});

    /** The first key behind this one. */
    public static byte[] behind(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /** The same keys in ascending ranges that do not touch. */
    public static List<KeyRange> union(Collection<KeyRange> ranges) {
        List<KeyRange> joined = new ArrayList<>();
        ranges.stream().sorted((one, other) -> Arrays.compareUnsigned(one.from, other.from)).forEach(next -> {
            if (joined.isEmpty() || Arrays.compareUnsigned(joined.getLast().to, next.from) < 0) {
                joined.add(next);
            } else if (Arrays.compareUnsigned(joined.getLast().to, next.to) < 0) {
                joined.add(new KeyRange(joined.removeLast().from, next.to));
            }
        });
        return joined;
    }

    public boolean contains(byte[] key) {
        return Arrays.compareUnsigned(from, key) <= 0 && Arrays.compareUnsigned(key, to) < 0;
    }

    /** Empty if they share no key. */
    public Optional<KeyRange> within(KeyRange other) {
        byte[] low = Arrays.compareUnsigned(from, other.from) < 0 ? other.from : from;
        byte[] high = Arrays.compareUnsigned(to, other.to) < 0 ? to : other.to;
        return Arrays.compareUnsigned(low, high) < 0 ? Optional.of(new KeyRange(low, high)) : Optional.empty();
    }
}
