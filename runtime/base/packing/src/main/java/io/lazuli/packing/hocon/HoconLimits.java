package io.lazuli.packing.hocon;

/**
 * What a HOCON text may be at most, with each substitution replaced by what it names.
 *
 * @param maxChars of all keys and values
 * @param maxSteps of merging and resolving; one takes about 100 ns, or keeps a few bytes of heap
 */
public record HoconLimits(int maxChars, int maxValues, int maxSteps) {

    public static final HoconLimits FILE = new HoconLimits(4 << 20, 500_000, 10_000_000);
    /** Of a key that is newly set by hand. One request can bring hundreds. */
    public static final HoconLimits VALUE = new HoconLimits(32 << 10, 2_000, 20_000);

    /** Each bracket, part of a path and substitution is a level. The library recurses for all of them. */
    static final int MAX_DEPTH = 256;
    static final String TOO_DEEP = "its brackets, paths and substitutions are nested more than " + MAX_DEPTH
            + " levels deep; write the values out";
}
