package io.lazuli.storage.chunk.local;

import io.lazuli.kernel.config.FileDescriptors;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Judges from a disk's syncs whether it is slow or keeps failing. It reads no clock and touches no disk. Any thread. */
final class SyncHealth {

    /** A sync is slow if it takes this much longer than its bytes need. */
    static final long SLOW_MILLIS = 250;
    /** What one of two lanes gets of a slow spinning disk. */
    private static final long MIN_BYTES_PER_SECOND = 40L << 20;
    /** A poll finds the disk slow if this many syncs, and this share of all since the poll before, were slow. */
    private static final int MIN_SLOW_SYNCS = 3;
    private static final int MIN_SLOW_PERCENT = 80;
    /** For so long all polls must contradict the verdict before it changes. */
    private static final long SLOW_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long SOUND_AFTER_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final int MIN_FAILURES = 3;

    private long completedSyncs;
    private long syncs;
    private long slowSyncs;
    private boolean slow;
    private boolean contradicted;
    private long contradictedSinceNanos;
    private long failures;
    private long lastFailureNanos;
    private String lastFailure;

    /** Notes a sync of chunks, which also proves that writes work. */
    synchronized void synced(long bytes, long tookNanos) {
        failures = 0;
        probed(tookNanos - TimeUnit.SECONDS.toNanos(bytes) / MIN_BYTES_PER_SECOND);
    }

    synchronized void probed(long tookNanos) {
        completedSyncs++;
        syncs++;
        slowSyncs += tookNanos > TimeUnit.MILLISECONDS.toNanos(SLOW_MILLIS) ? 1 : 0;
    }

    synchronized void failed(Throwable failure, long nowNanos) {
        // The next file may open. An index that has met a shortage stays stopped, so its failures count.
        boolean shortage = FileDescriptors.isShortage(failure);
        if (shortage && failure instanceof IOException) {
            return;
        }
        // The text stays, because each new one would be logged and sent to all nodes.
        if (++failures <= MIN_FAILURES) {
            lastFailure = shortage ? FileDescriptors.SHORTAGE
                    : failure.getMessage() == null ? failure.toString() : failure.getMessage();
        }
        lastFailureNanos = nowNanos;
    }

    /** Whether the next poll lacks syncs to judge by, as when writers avoid the disk. A few probes always end this. */
    synchronized boolean needsProbe() {
        return syncs == slowSyncs && slowSyncs < MIN_SLOW_SYNCS;
    }

    /** Judges the syncs since the poll before. */
    synchronized void poll(long nowNanos) {
        if (nowNanos - lastFailureNanos >= SOUND_AFTER_NANOS) {
            failures = 0;
        }
        boolean slowNow = slowSyncs >= MIN_SLOW_SYNCS && slowSyncs * 100 >= syncs * MIN_SLOW_PERCENT;
        syncs = 0;
        slowSyncs = 0;
        if (slowNow == slow) {
            contradicted = false;
        } else if (!contradicted) {
            contradicted = true;
            contradictedSinceNanos = nowNanos;
        } else if (nowNanos - contradictedSinceNanos >= (slow ? SOUND_AFTER_NANOS : SLOW_AFTER_NANOS)) {
            slow = slowNow;
            contradicted = false;
        }
    }

    synchronized long completedSyncs() {
        return completedSyncs;
    }

    synchronized boolean isSlow() {
        return slow;
    }

    /** Returns the error of a disk that keeps failing. */
    synchronized Optional<String> failure() {
        return failures >= MIN_FAILURES ? Optional.of(lastFailure) : Optional.empty();
    }
}
