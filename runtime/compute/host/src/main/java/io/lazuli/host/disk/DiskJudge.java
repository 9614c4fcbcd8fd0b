package io.lazuli.host.disk;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides from one look at the disk after the other which roles fill it. It touches no file.
 *
 * <p>The size of a role's files is not enough to stop it: when stored data fill the disk, any files are at some time the ones
 * that make the difference. So the files of roles must also be the greater part of what the disk has lost since the baseline.
 * That is the look with the most room since the disk ran low, or since a role was stopped.
 *
 * <p>A role can also take the room at once and leave just the reserve, so that the next writes of another role fill the disk. So
 * the judge first compares with the last look at an ample disk. The roles that explain the loss since then are its takers. They
 * stay the cause after their stop, which frees no block of a volume.
 */
final class DiskJudge {

    /** Less growth is no cause. On a small disk the limit is a part of the reserve. */
    private static final long MIN_GROWTH_BYTES = 16L << 20;
    private static final int MIN_GROWTH_PARTS = 16;
    /** Files of this part of the reserve are named even if they do not grow. */
    private static final int NAMED_PARTS = 4;
    private static final int MAX_NAMED = 3;

    record Look(long freeBytes, Map<FileOwner, HeldSpace> spaces) {

        long countedBytes(FileOwner owner) {
            return spaces.get(owner).countedBytes();
        }

        long allocatedBytes(FileOwner owner) {
            return spaces.getOrDefault(owner, HeldSpace.NONE).allocatedBytes();
        }
    }

    /** @param named the largest first */
    record Verdict(List<FileOwner> named, Optional<FileOwner> toStop) {}

    private final long reserveBytes;
    /** Null before the first look. */
    private Look baseline;
    /** The last look at a disk that was not low. Null if there was none. */
    private Look ample;
    /** The roles that were stopped since then. */
    private final Set<FileOwner> stopped = new HashSet<>();

    DiskJudge(long reserveBytes) {
        this.reserveBytes = reserveBytes;
    }

    /** Only then are roles named. */
    boolean isLow(long freeBytes) {
        return freeBytes < 2 * reserveBytes;
    }

    Verdict judge(Look now) {
        if (!isLow(now.freeBytes())) {
            baseline = now;
            ample = now;
            stopped.clear();
            return new Verdict(List.of(), Optional.empty());
        }
        boolean isFull = now.freeBytes() < reserveBytes;
        if (baseline == null || now.freeBytes() >= baseline.freeBytes() || (!isLow(baseline.freeBytes()) && !isFull)) {
            baseline = now;
        }
        long minGrowthBytes = Math.clamp(reserveBytes / MIN_GROWTH_PARTS, 1, MIN_GROWTH_BYTES);
        List<FileOwner> takers = takers(now, minGrowthBytes);
        // Beside the greatest taker, the ordinary writes of another role are not the cause.
        List<FileOwner> growing = fillers(baseline, now, minGrowthBytes).stream().filter(owner -> takers.isEmpty()
                || takers.getFirst().equals(owner) || growthBytes(owner, baseline, now) >= reserveBytes / NAMED_PARTS).toList();
        List<FileOwner> named = Stream.of(takers, growing, large(now, takers)).flatMap(List::stream).distinct()
                .sorted(Comparator.comparingLong(now::countedBytes).reversed()).limit(MAX_NAMED).toList();
        Predicate<FileOwner> isDecisive = owner -> isFull && now.freeBytes() + now.countedBytes(owner) >= reserveBytes;
        Optional<FileOwner> toStop = takers.stream().findFirst().filter(owner -> !stopped.contains(owner)).filter(isDecisive)
                .or(() -> growing.stream().findFirst().filter(isDecisive));
        if (toStop.isPresent()) {
            baseline = now;
            stopped.add(toStop.get());
        }
        return new Verdict(named, toStop);
    }

    /** The roles that have taken the room which the disk had when it was last ample, by falling growth. */
    private List<FileOwner> takers(Look now, long minGrowthBytes) {
        List<FileOwner> fillers = ample == null ? List.of() : fillers(ample, now, minGrowthBytes);
        return fillers.stream()
                .filter(owner -> growthBytes(owner, ample, now) > growthBytes(fillers.getFirst(), ample, now) / 2).toList();
    }

    /** The roles that have grown, by falling growth. It is empty unless roles have taken the greater part of the lost room. */
    private static List<FileOwner> fillers(Look before, Look now, long minGrowthBytes) {
        long grownBytes = now.spaces().keySet().stream().mapToLong(owner -> growthBytes(owner, before, now))
                .reduce(0, DiskUsage::sum);
        return 2 * grownBytes < before.freeBytes() - now.freeBytes() ? List.of()
                : now.spaces().keySet().stream().filter(owner -> growthBytes(owner, before, now) >= minGrowthBytes)
                        .sorted(Comparator.<FileOwner>comparingLong(owner -> growthBytes(owner, before, now)).reversed())
                        .toList();
    }

    /**
     * The roles whose files are large beside the reserve, and beside what the disk has lost. Beside takers only larger roles are
     * named, and only if the disk was tight before.
     */
    private List<FileOwner> large(Look now, List<FileOwner> takers) {
        if (!takers.isEmpty() && !isLow(ample.freeBytes() / 2)) {
            return List.of();
        }
        long lostBytes = ample == null ? 0 : ample.freeBytes() - now.freeBytes();
        long minBytes =
                takers.stream().mapToLong(now::countedBytes).max().orElse(Math.max(reserveBytes, lostBytes) / NAMED_PARTS);
        return now.spaces().keySet().stream().filter(owner -> now.countedBytes(owner) >= minBytes).toList();
    }

    private static long growthBytes(FileOwner owner, Look before, Look now) {
        return Math.max(0, now.allocatedBytes(owner) - before.allocatedBytes(owner));
    }
}
