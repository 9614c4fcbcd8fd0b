package io.lazuli.fabric.scaler;

import java.util.OptionalLong;

/** A number that is read again and again, one read at a time. Times are those of a monotonic clock. */
final class Reading {
    /** What is older is missing. */
    static final long MAX_AGE_MILLIS = 4_000;

    private OptionalLong value = OptionalLong.empty();
    private long valueMillis;
    private OptionalLong begunMillis = OptionalLong.empty();
    private boolean underWay;
    private boolean failing;

    /** Whether the caller shall read now. It then has to call {@link #ended} or {@link #failed}. */
    boolean begin(long periodMillis, long nowMillis) {
        if (underWay || (begunMillis.isPresent() && nowMillis - begunMillis.getAsLong() < periodMillis)) {
            return false;
        }
        underWay = true;
        begunMillis = OptionalLong.of(nowMillis);
        return true;
    }

    void ended(OptionalLong read) {
        underWay = false;
        failing = false;
        value = read;
        valueMillis = begunMillis.orElseThrow();
    }

    /** The last value stays until it is too old. Tells whether the read before this one was good. */
    boolean failed() {
        boolean first = !failing;
        underWay = false;
        failing = true;
        return first;
    }

    OptionalLong at(long nowMillis) {
        return nowMillis - valueMillis <= MAX_AGE_MILLIS ? value : OptionalLong.empty();
    }
}
