package io.lazuli.database.watch;

import io.lazuli.database.model.DatabaseStatus.Role;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.LocalCopies.LocalCopy;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.service.usage.UsageSink;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Counts the seconds of this node's copies, and the bytes of its primaries with their archives. One thread at a time. */
final class CopyMeter {

    /** The word in bills. */
    static final String RESOURCE = "database";
    /** A copy is billed as an instance of this size, so that each stored price sheet has a price for it. */
    private static final String COPY_MIB = "256";
    /** A node that was paused for longer has served nobody meanwhile. */
    static final long MAX_GAP_SECONDS = 30;

    private final UsageSink usage;
    private final ToLongFunction<String> archivedBytes;
    private long countedUntilNanos;

    /** @param archivedBytes by the id of a database */
    CopyMeter(UsageSink usage, ToLongFunction<String> archivedBytes, long nowNanos) {
        this.usage = usage;
        this.archivedBytes = archivedBytes;
        this.countedUntilNanos = nowNanos;
    }

    /** Counts the whole seconds since the last call for the copies that serve now. The time is monotonic. */
    void count(List<LocalCopy> copies, long nowNanos) {
        long passedSeconds = TimeUnit.NANOSECONDS.toSeconds(nowNanos - countedUntilNanos);
        countedUntilNanos += TimeUnit.SECONDS.toNanos(passedSeconds);
        long seconds = Math.min(passedSeconds, MAX_GAP_SECONDS);
        for (LocalCopy local : copies) {
            Role role = local.copy().role();
            if (local.definition().life() == Definition.Life.LIVE && (role == Role.PRIMARY || role == Role.STANDBY)) {
                Owner owner = Owner.database(local.definition().name());
                usage.add(new UsageKey(owner, Meter.INSTANCES, RESOURCE, COPY_MIB), seconds);
                if (role == Role.PRIMARY) {
                    long bytes = local.copy().sizeBytes() + archivedBytes.applyAsLong(local.definition().id());
                    usage.add(new UsageKey(owner, Meter.STORAGE, RESOURCE, ""), seconds * bytes);
                }
            }
        }
    }
}
