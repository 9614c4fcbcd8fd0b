package io.lazuli.host;

/**
 * A timeout that is counted in ticks of a timer with a fixed delay. A pause of the counting process costs one tick, however
 * long it is. So a process that was stopped or starved does not blame others for the lost time. Pure.
 */
public final class Countdown {

    public static final int TICKS = 10;

    private final long timeoutMillis;
    private int ticks;

    public Countdown(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    public long tickMillis() {
        return Math.ceilDiv(timeoutMillis, TICKS);
    }

    /** @return true for the one tick with which the time is over */
    public boolean tick() {
        return ++ticks == TICKS;
    }

    public void reset() {
        ticks = 0;
    }
}
