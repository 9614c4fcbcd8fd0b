package io.lazuli.host.disk;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides from one look at the disk after the other which roles fill it. It touches no file.
 *
 * <p>The size of a role's files is not enough to stop it: when stored data fill the disk, any files are at some time the ones
 * that make the difference. So the files of roles must also be the greater part of what the disk has lost since the baseline.
 * That is the look with the most room since the disk ran low, or since a role was stopped.
 */
final class DiskJudge {

    /** Less growth is no cause. On a small disk the limit is a part of the reserve. */
    private static final long MIN_GROWTH_BYTES = 16L << 20;
    private static final int MIN_GROWTH_PARTS = 16;
    /** Files of this part of the reserve are named even if they do not grow. */
    private static final int NAMED_PARTS = 4;
    private static final int MAX_NAMED = 3;

    /** @param bytes empty if the disk is not {@link #isLow} */
    record Look(long freeBytes, Map<FileOwner, Long> bytes) {}

    /** @param named the largest first */
    record Verdict(List<FileOwner> named, Optional<FileOwner> toStop) {}

    private final long reserveBytes;
    /** Null before the first look. */
    private Look baseline;

    DiskJudge(long reserveBytes) {
        this.reserveBytes = reserveBytes;
    }

    /** Only then do files have to be measured. */
    boolean isLow(long freeBytes) {
        return freeBytes < 2 * reserveBytes;
    }

    Verdict judge(Look now) {
        boolean isFull = now.freeBytes() < reserveBytes;
        // A disk that is full from one look to the next has no measured baseline, and all files count as new.
        if (baseline == null || now.freeBytes() >= baseline.freeBytes() || (!isLow(baseline.freeBytes()) && !isFull)) {
            baseline = now;
        }
        long grownBytes = now.bytes().keySet().stream().mapToLong(owner -> growthBytes(owner, now)).sum();
        boolean rolesFill = 2 * grownBytes >= baseline.freeBytes() - now.freeBytes();
        long minGrowthBytes = Math.clamp(reserveBytes / MIN_GROWTH_PARTS, 1, MIN_GROWTH_BYTES);
        Predicate<FileOwner> fills = owner -> rolesFill && growthBytes(owner, now) >= minGrowthBytes;
        List<FileOwner> named = now.bytes().keySet().stream()
                .filter(fills.or(owner -> now.bytes().get(owner) >= reserveBytes / NAMED_PARTS))
                .sorted(Comparator.<FileOwner, Long>comparing(now.bytes()::get).reversed()).limit(MAX_NAMED).toList();
        Optional<FileOwner> toStop = now.bytes().keySet().stream().filter(fills)
                .max(Comparator.comparingLong(owner -> growthBytes(owner, now)))
                .filter(owner -> isFull && now.freeBytes() + now.bytes().get(owner) >= reserveBytes);
        if (toStop.isPresent()) {
            baseline = now;
        }
        return new Verdict(named, toStop);
    }

    private long growthBytes(FileOwner owner, Look now) {
        return Math.max(0, now.bytes().get(owner) - baseline.bytes().getOrDefault(owner, 0L));
    }
}
