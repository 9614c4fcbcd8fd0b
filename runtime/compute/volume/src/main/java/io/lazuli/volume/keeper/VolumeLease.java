package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.Clock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Keeps the programs of one unit from running on after their volumes have failed over. A renewal is a linearizable read that
 * finds their tokens without a revocation, so it needs no write and no free disk. The lease counts from before that read. Whoever
 * has seen a revocation for longer than {@link #DURATION} may therefore release the volumes. Any thread.
 */
public final class VolumeLease {

    public static final Duration DURATION = Duration.ofSeconds(10);

    private final Clock clock;
    private boolean required;
    private long deadlineNanos;
    private boolean ended;

    VolumeLease(Clock clock) {
        this.clock = clock;
        this.deadlineNanos = clock.nanos();
    }

    /** Whether the records renew the lease for these volumes. */
    static boolean isGrantedBy(List<Volume> records, List<Volume> held) {
        return held.stream().allMatch(volume -> records.stream().anyMatch(
                now -> now.home().token().equals(volume.home().token()) && now.protection().revocation().isEmpty()));
    }

    synchronized void require(boolean isRequired) {
        required = isRequired;
    }

    synchronized boolean isRequired() {
        return required;
    }

    /** @param readNanos from before the read that has granted it */
    synchronized void renewFrom(long readNanos) {
        deadlineNanos += Math.max(0, readNanos + DURATION.toNanos() - deadlineNanos);
    }

    /** It is empty while none is required. */
    synchronized OptionalLong deadlineNanos() {
        return required ? OptionalLong.of(deadlineNanos) : OptionalLong.empty();
    }

    /** Looks at the clock for {@link #hasEnded}, whose changes are thus events. */
    synchronized void check() {
        ended = required && clock.nanos() - deadlineNanos >= 0;
    }

    synchronized boolean hasEnded() {
        return ended;
    }
}
