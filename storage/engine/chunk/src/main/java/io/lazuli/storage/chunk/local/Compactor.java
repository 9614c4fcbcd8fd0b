package io.lazuli.storage.chunk.local;

import io.lazuli.kernel.Clock;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Gives room back: hands the extents that {@link CompactionPolicy} finds worth it to the {@link ExtentShrinker}, the best first.
 * An extent with damaged chunks is left alone: the repair makes them garbage, and without one their good slices are still worth
 * something; so is one that could not be read when the node started: the next start may read it. Runs on one thread at a time.
 */
final class Compactor {

    /** Drops count as going on for so long after the last one. */
    private static final long DROPPING_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** An extent whose compaction has failed is passed over for so long. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** Some file systems report freed space only after a moment. */
    private static final long FREEING_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Usage(Extent extent, long sizeBytes, long garbageBytes) {

        double garbagePercent() {
            return sizeBytes == 0 ? 100 : 100.0 * garbageBytes / sizeBytes;
        }
    }

    /** The extents with garbage, after so many changes of index and extents. */
    private record Compactable(long changes, List<Usage> usages, long garbageBytes) {}

    private final Extents extents;
    private final ChunkIndex index;
    private final ChunkWriter writer;
    private final DiskSpace space;
    private final Clock clock;
    private final CompactionPolicy policy;
    private final Pace pace;
    private final ExtentShrinker shrinker;
    private final Map<Extent, Long> failedAtNanos = new HashMap<>();
    private boolean lastFailed;
    private long droppedAtNanos;
    private long freedAtNanos;
    private long seenRefusals;
    private volatile long seenRemovals;
    private volatile boolean roomComing;
    private volatile Compactable cached = new Compactable(-1, List.of(), 0);

    Compactor(Extents extents, ChunkIndex index, ChunkReader reader, ChunkWriter writer, DiskSpace space, Clock clock,
            CompactionPolicy policy, Pace pace) {
        this.extents = extents;
        this.index = index;
        this.writer = writer;
        this.space = space;
        this.clock = clock;
        this.policy = policy;
        this.pace = pace;
        shrinker = new ExtentShrinker(extents, index, reader, writer, space, policy, pace);
        droppedAtNanos = clock.nanos() - DROPPING_NANOS;
        freedAtNanos = clock.nanos() - FREEING_NANOS;
        survey();
    }

    /** Compacts whatever is worth it. */
    void run() throws IOException {
        while (pace.worked(0)) {
            space.ask();
            List<Usage> chosen = choose(survey());
            if (chosen.isEmpty() || !compactBest(chosen)) {
                return;
            }
        }
    }

    /** Whether a write that finds the disk full should try again. Drops since the last survey count until the next. Any thread. */
    boolean isRoomComing() {
        return seenRemovals != index.removals() || roomComing;
    }

    /** Returns the garbage that a full disk would give back. Any thread. */
    long garbageBytes() {
        return compactable().garbageBytes();
    }

    private Compactable compactable() {
        long changes = extents.changes() + index.tallies().changes();
        Compactable known = cached;
        if (known.changes() != changes) {
            List<Usage> usages = findCompactable().toList();
            known = new Compactable(changes, usages, usages.stream().mapToLong(Usage::garbageBytes).sum());
            cached = known;
        }
        return known;
    }

    private Stream<Usage> findCompactable() {
        Extent last = extents.last();
        return extents.list().stream()
                .filter(extent -> !extent.isUnread() && !index.tallies().hasDamaged(extent.number))
                .map(extent -> {
                    // The size is read first and grows last, so an append under way never looks like garbage.
                    long sizeBytes = extent.sizeBytes();
                    return new Usage(extent, sizeBytes, Math.max(0, sizeBytes - index.tallies().liveBytes(extent.number)));
                })
                .filter(usage -> usage.sizeBytes() > 0 || (!usage.extent().isOpen() && usage.extent() != last))
                .filter(usage -> usage.garbagePercent() >= CompactionPolicy.MIN_GARBAGE_PERCENT);
    }

    /** Returns the extents that can be compacted now, and notes whether that would make room for a chunk. */
    private List<Usage> survey() {
        long nowNanos = clock.nanos();
        long removals = index.removals();
        if (removals != seenRemovals) {
            droppedAtNanos = nowNanos;
        }
        failedAtNanos.values().removeIf(nanos -> nowNanos - nanos >= RETRY_NANOS);
        List<Usage> usages = compactable().usages().stream().filter(usage -> !failedAtNanos.containsKey(usage.extent())).toList();
        long garbageBytes = usages.stream().mapToLong(Usage::garbageBytes).sum();
        long lackingBytes = space.reserveBytes() + ExtentShrinker.BATCH_BYTES - space.freeBytes();
        boolean stalled = lastFailed && !failedAtNanos.isEmpty();
        roomComing = !stalled && (garbageBytes >= Math.max(1, lackingBytes) || nowNanos - freedAtNanos < FREEING_NANOS);
        seenRemovals = removals;
        return usages;
    }

    private List<Usage> choose(List<Usage> usages) {
        long refusals = space.refusals();
        boolean refusing = refusals != seenRefusals;
        seenRefusals = refusals;
        if (refusing || policy.isShort(space.freeBytes(), index.tallies().recordBytes())) {
            int percent = policy.shortPercent(space.freeBytes(), clock.nanos() - droppedAtNanos < DROPPING_NANOS, refusing);
            return usages.stream().filter(usage -> usage.garbagePercent() >= percent).toList();
        }
        return usages.stream()
                .filter(usage -> !usage.extent().isOpen() && usage.garbagePercent() >= policy.garbagePercent()).toList();
    }

    /** @return whether to go on */
    private boolean compactBest(List<Usage> chosen) throws IOException {
        Usage best = chosen.stream().max(Comparator.comparingDouble(Usage::garbagePercent)).orElseThrow();
        lastFailed = true;
        try {
            // All are closed first, so that no chunk moves into an extent that is compacted next.
            chosen.stream().map(Usage::extent).filter(Extent::isOpen).forEach(open -> writer.leave(open).join());
            lastFailed = !shrinker.shrink(best.extent()) && !index.tallies().hasDamaged(best.extent().number);
        } finally {
            if (lastFailed) {
                failedAtNanos.put(best.extent(), clock.nanos());
                roomComing = false;
            } else if (best.garbageBytes() > 0) {
                freedAtNanos = clock.nanos();
            }
        }
        return !lastFailed;
    }
}
