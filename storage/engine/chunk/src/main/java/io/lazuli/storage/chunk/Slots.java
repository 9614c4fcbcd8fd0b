package io.lazuli.storage.chunk;

import java.util.Comparator;

/** Divides all chunks into slots, the units of placement. Stored data depend on the count and the hash, so neither may change. */
public final class Slots {

    public static final int COUNT = 1_024;

    /** The order of the chunks within a slot, oldest first. */
    public static final Comparator<ChunkId> ORDER =
            Comparator.comparingLong(ChunkId::createdMillis).thenComparing(Comparator.naturalOrder());

    private Slots() {}

    /** Returns the chunk's slot, from 0 to {@code COUNT - 1}. */
    public static int of(ChunkId id) {
        return (int) (hash(id) & (COUNT - 1));
    }

    /** Returns the hash of the whole id. */
    public static long hash(ChunkId id) {
        return mix(mix(mix(mix(id.group()) ^ id.createdMillis()) ^ id.nonce()) ^ id.index());
    }

    /** The finalizer of SplitMix64 (Steele, Lea, Flood 2014). */
    public static long mix(long value) {
        long z = value + 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
