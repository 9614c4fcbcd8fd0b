package io.lazuli.host.queue;

import java.time.Duration;

/**
 * Decides what the time demands while a handler runs. The lease is counted from before the request that got it, so it ends here
 * before it ends in the queue. Pure.
 */
final class MessageLease {

    /** Of {@link #tick} in one visibility timeout. The other times are in this unit. */
    static final int TICKS = 60;

    private static final int RENEW_AT_TICKS = 20;
    private static final int BEGIN_BEFORE_TICKS = 30;
    private static final int INTERRUPT_AT_TICKS = 48;
    /** Counted in calls, so that a handler has this time after a pause of its JVM too. */
    private static final int GIVE_UP_AFTER_TICKS = 8;

    enum Step { NONE, RENEW, INTERRUPT, GIVE_UP }

    private final long tickNanos;
    private long askedNanos;
    private boolean lost;
    private int lostTicks;

    MessageLease(Duration visibilityTimeout, long askedNanos) {
        this.tickNanos = visibilityTimeout.toNanos() / TICKS;
        this.askedNanos = askedNanos;
    }

    /** False if the message was on its way for too long to be renewed in time. */
    boolean mayBegin(long nowNanos) {
        return ageTicks(nowNanos) < BEGIN_BEFORE_TICKS;
    }

    void renewed(long renewalAskedNanos) {
        askedNanos = renewalAskedNanos;
    }

    boolean isLost() {
        return lost;
    }

    Step tick(long nowNanos) {
        long age = ageTicks(nowNanos);
        if (age < INTERRUPT_AT_TICKS) {
            lostTicks = 0;
            return age < RENEW_AT_TICKS ? Step.NONE : Step.RENEW;
        }
        lost = true;
        return switch (lostTicks++) {
            case 0 -> Step.INTERRUPT;
            case GIVE_UP_AFTER_TICKS -> Step.GIVE_UP;
            default -> Step.NONE;
        };
    }

    private long ageTicks(long nowNanos) {
        return (nowNanos - askedNanos) / tickNanos;
    }
}
