package io.lazuli.storage.partition.queue;

import io.lazuli.kernel.Clock;

/**
 * Makes the {@link QueueTime} of a partition's decisions: the order goes on by the monotonic clock from where a former owner left it, and by what the
 * date says has passed since. If the date has gone back, because it was wrong then or is now, nothing has passed.
 */
final class PartitionTime {

    /** Between two machines. */
    private static final long MAX_SKEW_MILLIS = 1_000;

    private final Clock clock;
    private final long beganNanos;
    private final long beganOrderMillis;
    private final boolean wentBack;

    /** @param progress says by which time a former owner decided last */
    PartitionTime(Clock clock, Progress progress) {
        long passedMillis = clock.epochMillis() - progress.dateMillis();
        this.clock = clock;
        this.beganNanos = clock.nanos();
        this.beganOrderMillis = progress.timeMillis() + Math.max(0, passedMillis);
        this.wentBack = passedMillis < -MAX_SKEW_MILLIS;
    }

    /** Whether order and date have a new relation, to be written down: else time would stand still for a queue that is opened only now and then. */
    boolean wentBack() {
        return wentBack;
    }

    QueueTime now() {
        return new QueueTime(
                beganOrderMillis + (clock.nanos() - beganNanos) / 1_000_000, clock.epochMillis(), clock.settledMillis(), clock.steadySinceMillis());
    }
}
