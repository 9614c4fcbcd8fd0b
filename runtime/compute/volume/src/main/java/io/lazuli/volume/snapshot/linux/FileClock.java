package io.lazuli.volume.snapshot.linux;

import java.util.concurrent.locks.LockSupport;

/** The coarse clock from which the kernel takes the times of files. */
public final class FileClock {

    static final long SECOND_NANOS = 1_000_000_000;

    private static final int CLOCK_REALTIME = 0;
    private static final int CLOCK_REALTIME_COARSE = 5;
    private static final long MAX_SECONDS = Long.MAX_VALUE / SECOND_NANOS - 1;
    private static final long COARSEST_TICK_NANOS = 2 * SECOND_NANOS;
    private static final long POLL_NANOS = 500_000;
    private static final int MAX_POLLS = 60;

    private FileClock() {}

    public static long nowNanos() {
        return read(CLOCK_REALTIME_COARSE);
    }

    /** Waits a few milliseconds, until the clock has passed all changes made so far. Returns its time. */
    public static long awaitTick() {
        long startNanos = read(CLOCK_REALTIME);
        for (int poll = 0; poll < MAX_POLLS && nowNanos() <= startNanos; poll++) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        return nowNanos();
    }

    /** Whether a later change gets another ctime. Some file systems keep whole seconds, and a clock can be set back. */
    public static boolean isSettled(long ctimeNanos, long nowNanos) {
        long tickNanos = ctimeNanos % SECOND_NANOS == 0 ? COARSEST_TICK_NANOS : 0;
        return ctimeNanos < nowNanos - tickNanos || ctimeNanos > nowNanos + COARSEST_TICK_NANOS;
    }

    /** Times outside the years 1678 to 2262 become the nearest inside. */
    static long nanos(long seconds, long nanos) {
        return Math.clamp(seconds, -MAX_SECONDS, MAX_SECONDS) * SECOND_NANOS + nanos;
    }

    private static long read(int clock) {
        long[] time = new long[2];
        Libc.clock_gettime(clock, time);
        return nanos(time[0], time[1]);
    }
}
