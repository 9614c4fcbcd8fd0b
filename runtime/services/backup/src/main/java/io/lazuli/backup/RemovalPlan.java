package io.lazuli.backup;

import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.Catalog.Copy;
import io.lazuli.backup.pack.Catalog.Pack;
import io.lazuli.backup.pack.PackFiles;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What becomes of each pack. Of a needed piece one usable copy is live; if it has none, all its copies are.
 *
 * @param live by row
 * @param kept have live pieces and stay
 * @param rewritten their live pieces go into new packs
 * @param dead have no live piece, or no index
 */
record RemovalPlan(BitSet live, List<Pack> kept, List<Pack> rewritten, Set<String> dead) {

    /** Of a pack's room. So a destination takes at most twice what its generations need. */
    private static final double MIN_LIVE_SHARE = 0.5;
    /** Each backup ends with a small pack. When there are more than this, they are joined. */
    static final int MAX_SMALL_PACKS = 32;
    private static final int SMALL_PACKS_IN_A_FULL_ONE = 8;

    /**
     * @param needed the rows of all copies of the pieces that generations name
     * @param sparedRuns their packs stay as they are, unless they are retired
     */
    static RemovalPlan of(Catalog catalog, BitSet needed, Set<String> sparedRuns, int packBytes) {
        BitSet live = chooseCopies(catalog, needed);
        PackFiles files = catalog.files();
        Set<String> dead = new TreeSet<>(files.all());
        dead.removeIf(pack -> sparedRuns.contains(PackFiles.runOf(pack)) && !files.retired().contains(pack));
        List<Pack> kept = new ArrayList<>();
        List<Pack> rewritten = new ArrayList<>();
        List<Pack> small = new ArrayList<>();
        for (Pack pack : catalog.packs()) {
            double share = share(catalog, pack, live);
            if (share == 0) {
                continue;
            }
            boolean isSpared = !dead.remove(pack.name());
            if (!pack.usable() || (!isSpared && share < MIN_LIVE_SHARE)) {
                rewritten.add(pack);
            } else if (!isSpared && pack.lengthBytes() < packBytes / SMALL_PACKS_IN_A_FULL_ONE) {
                small.add(pack);
            } else {
                kept.add(pack);
            }
        }
        (small.size() > MAX_SMALL_PACKS ? rewritten : kept).addAll(small);
        return new RemovalPlan(live, kept, rewritten, dead);
    }

    /** The fullest pack wins, so the copies that an interrupted removal has made are not made again. */
    private static BitSet chooseCopies(Catalog catalog, BitSet needed) {
        double[] shares = catalog.packs().stream().mapToDouble(pack -> share(catalog, pack, needed)).toArray();
        Comparator<Copy> byShare = Comparator.comparingDouble(copy -> shares[copy.pack().number()]);
        BitSet live = new BitSet();
        needed.stream().forEach(row -> {
            int chosen = catalog.copies(row).stream().filter(copy -> copy.pack().usable())
                    .max(byShare.thenComparingInt(Copy::row)).map(Copy::row).orElse(row);
            live.set(chosen);
        });
        return live;
    }

    private static double share(Catalog catalog, Pack pack, BitSet rows) {
        long allBytes = 0;
        long chosenBytes = 0;
        for (int row = pack.firstRow(); row < pack.firstRow() + pack.pieces(); row++) {
            int roomBytes = catalog.copy(row).roomBytes();
            allBytes += roomBytes;
            chosenBytes += rows.get(row) ? roomBytes : 0;
        }
        return chosenBytes == 0 ? 0 : (double) chosenBytes / allBytes;
    }
}
