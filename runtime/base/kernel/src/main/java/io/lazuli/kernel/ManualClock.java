package io.lazuli.kernel;

import java.util.concurrent.atomic.AtomicLong;

/** A clock for tests: it stands still until told to move. Safe for use by several threads. */
public final class ManualClock implements Clock {

    private final AtomicLong epochMillis;
    private final AtomicLong nanos = new AtomicLong();
    private volatile long heldAtMillis = Long.MAX_VALUE;
    private volatile long steadySinceMillis;

    public ManualClock(long epochMillis) {
        this.epochMillis = new AtomicLong(epochMillis);
    }

    @Override
    public long epochMillis() {
        return epochMillis.get();
    }

    @Override
    public long nanos() {
        return nanos.get();
    }

    @Override
    public long settledMillis() {
        return Math.min(heldAtMillis, epochMillis());
    }

    @Override
    public long steadySinceMillis() {
        return steadySinceMillis;
    }

    /** Sets the wall clock ahead, and holds what ended by that, as {@link CloudClock} does. {@link #settle} ends it. */
    public void jumpAndHold(long epochMillis) {
        heldAtMillis = settledMillis();
        steadySinceMillis = epochMillis;
        jumpTo(epochMillis);
    }

    /** What has ended may be destroyed again. */
    public void settle() {
        heldAtMillis = Long.MAX_VALUE;
    }

    /** Lets both clocks go on by {@code millis}, at least 0. */
    public void advanceMillis(long millis) {
        if (millis < 0) {
            throw new IllegalArgumentException("millis " + millis);
        }
        nanos.addAndGet(millis * 1_000_000);
        epochMillis.addAndGet(millis);
    }

    /** Sets the wall clock alone, also back, as an operator or NTP would. */
    public void jumpTo(long epochMillis) {
        this.epochMillis.set(epochMillis);
    }
}
