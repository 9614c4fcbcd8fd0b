package io.lazuli.storage.chunk.moves;

import io.lazuli.kernel.pacing.ByteRate;
import java.util.concurrent.TimeUnit;

/** Limits the bytes that a node sends for the moves of others. Repair goes before rebalancing. Any thread may call. */
final class SendLimiter {

    /** After a repair was refused, no rebalancing is admitted for so long. */
    private static final long REPAIR_PRIORITY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ByteRate all;
    private final ByteRate rebalancing;
    private long repairRefusedNanos;

    SendLimiter(long allBytesPerSecond, long rebalanceBytesPerSecond, long nowNanos) {
        all = ByteRate.full(allBytesPerSecond, nowNanos);
        rebalancing = ByteRate.full(rebalanceBytesPerSecond, nowNanos);
        repairRefusedNanos = nowNanos - REPAIR_PRIORITY_NANOS;
    }

    synchronized boolean admits(boolean repair, long nowNanos) {
        if (all.waitNanos(nowNanos) > 0) {
            if (repair) {
                repairRefusedNanos = nowNanos;
            }
            return false;
        }
        return repair || nowNanos - repairRefusedNanos >= REPAIR_PRIORITY_NANOS && rebalancing.waitNanos(nowNanos) == 0;
    }

    void sent(boolean repair, long bytes) {
        all.spend(bytes);
        if (!repair) {
            rebalancing.spend(bytes);
        }
    }
}
