package io.lazuli.volume.upkeep;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.service.usage.UsageSink;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Bills the stored bytes of all volumes to their deployments. One thread at a time. */
final class VolumeMeter {

    /** The word in bills. */
    static final String RESOURCE = "volume";
    /** While a node was paused for longer, another has counted. */
    static final long MAX_GAP_SECONDS = 30;

    private final UsageSink usage;
    private OptionalLong countedUntilNanos = OptionalLong.empty();

    VolumeMeter(UsageSink usage) {
        this.usage = usage;
    }

    /** Counts the whole seconds since the last call. The time is monotonic. */
    void count(List<Volume> volumes, long nowNanos) {
        long fromNanos = countedUntilNanos.orElse(nowNanos);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nowNanos - fromNanos);
        countedUntilNanos = OptionalLong.of(fromNanos + TimeUnit.SECONDS.toNanos(seconds));
        for (Volume volume : volumes) {
            long byteSeconds = Math.min(seconds, MAX_GAP_SECONDS) * volume.history().storedBytes();
            if (!volume.isDeleted() && byteSeconds > 0) {
                usage.add(new UsageKey(Owner.deployment(volume.instance().deployment()), Meter.STORAGE, RESOURCE, ""),
                        byteSeconds);
            }
        }
    }

    void resign() {
        countedUntilNanos = OptionalLong.empty();
    }
}
