package io.lazuli.volume.snapshot;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The packs whose live chunks a new snapshot stores again, so that it needs few and well-filled ones. Each new byte pays for one
 * that is stored again.
 *
 * @param creditBytes is left for the next snapshot, so that small changes can save up for a whole pack
 */
record Compaction(Set<Integer> packs, long creditBytes) {

    static final Compaction NONE = new Compaction(Set.of(), 0);

    private static final int ALLOWANCE_BYTES = 16 << 10;
    private static final int TOLERATED_TINY_PACKS = 16;
    private static final int MAX_TINY_PACKS = 64;
    private static final int MAX_PACKS = 64;
    /** A pack is tiny below this part of a full one. It is sparse, or nearly dead, when less than these parts are live. */
    private static final int TINY_DIVISOR = 4;
    private static final int SPARSE_DIVISOR = 2;
    private static final int NEARLY_DEAD_DIVISOR = 16;

    /**
     * As {@link #plan}, for a snapshot that answers wait for. Most of its small packs die by themselves, as those of a log do. So
     * it saves up, and compacts only when the packs have become many or its credit is full. A full credit goes to sparse packs
     * alone.
     */
    static Compaction planForHead(Manifest base, long newBytes, int packBytes) {
        long creditBytes = base.creditBytes() + newBytes + ALLOWANCE_BYTES;
        return creditBytes < packBytes && countTinyPacks(base, packBytes) <= MAX_TINY_PACKS
                ? new Compaction(Set.of(), creditBytes) : plan(base, newBytes, packBytes, MAX_TINY_PACKS, packBytes);
    }

    private static long countTinyPacks(Manifest base, int packBytes) {
        return base.packs().values().stream().filter(pack -> pack.lengthBytes() < packBytes / TINY_DIVISOR).count();
    }

    static Compaction plan(Manifest base, long newBytes, int packBytes) {
        return plan(base, newBytes, packBytes, TOLERATED_TINY_PACKS, Long.MAX_VALUE);
    }

    /** @param maxForcedBytes about so much is merged without a budget, if the tiny packs are too many */
    private static Compaction plan(Manifest base, long newBytes, int packBytes, int toleratedTinyPacks, long maxForcedBytes) {
        int tinyBytes = packBytes / TINY_DIVISOR;
        long tinyPacks = countTinyPacks(base, packBytes);
        List<Pack> candidates = base.packs().values().stream()
                .filter(pack -> pack.liveBytes() < pack.lengthBytes() / SPARSE_DIVISOR
                        || (tinyPacks > toleratedTinyPacks && pack.lengthBytes() < tinyBytes))
                .sorted(Comparator.comparingDouble(pack -> (double) pack.liveBytes() / (pack.lengthBytes() + tinyBytes)))
                .limit(MAX_PACKS).toList();
        long earnedBytes = newBytes + ALLOWANCE_BYTES;
        long budgetBytes = Math.max(earnedBytes, Math.min(earnedBytes + base.creditBytes(), packBytes));
        Set<Integer> chosen = new HashSet<>();
        long forcedBytes = 0;
        for (Pack pack : candidates) {
            boolean isForced = tinyPacks > MAX_TINY_PACKS && pack.lengthBytes() < tinyBytes && forcedBytes < maxForcedBytes;
            if (isForced || pack.liveBytes() <= budgetBytes || pack.liveBytes() < pack.lengthBytes() / NEARLY_DEAD_DIVISOR) {
                forcedBytes += isForced ? pack.liveBytes() : 0;
                chosen.add(pack.number());
                budgetBytes -= pack.liveBytes();
            }
        }
        return new Compaction(chosen, candidates.size() == chosen.size() ? 0 : Math.clamp(budgetBytes, 0, packBytes));
    }
}
