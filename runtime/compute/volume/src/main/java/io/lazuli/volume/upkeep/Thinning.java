package io.lazuli.volume.upkeep;

import io.lazuli.fabric.volume.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the snapshots that stay. One stays if it was the volume's state at a point of a grid that gets wider with age. So its
 * age counts from when the next one replaced it, and the first change after a quiet month can be undone. Pure.
 *
 * @param settledMillis as of {@link io.lazuli.kernel.Clock}, so also {@code steadySinceMillis}
 */
record Thinning(long nowMillis, long settledMillis, long steadySinceMillis) {

    /** Of each cause that marks an update or a restore. */
    static final int MAX_MARKED = 20;

    /** Each step is a multiple of the one before, so a wider grid needs nothing that a finer one has dropped. */
    private record Grid(Duration step, Duration reach) {}

    private static final Duration MAX_AGE = Duration.ofDays(7);
    private static final List<Grid> GRIDS = List.of(
            new Grid(Duration.ofMinutes(1), Duration.ofMinutes(10)), new Grid(Duration.ofMinutes(5), Duration.ofHours(1)),
            new Grid(Duration.ofHours(1), Duration.ofDays(1)), new Grid(Duration.ofHours(6), MAX_AGE));
    /** So many of the last ones stay for {@link #RECENT}, however close together they are. */
    private static final int MAX_RECENT = 10;
    private static final Duration RECENT = Duration.ofHours(1);

    /** Both lists have the oldest first. */
    List<Snapshot> keep(List<Snapshot> snapshots) {
        List<Snapshot> kept = new ArrayList<>();
        Map<Snapshot.Cause, Integer> counts = new HashMap<>();
        long replacedAtMillis = Long.MAX_VALUE;
        for (Snapshot snapshot : snapshots.reversed()) {
            long trustedMillis = snapshot.atMillis() >= steadySinceMillis ? nowMillis : settledMillis;
            long ageMillis = trustedMillis - snapshot.atMillis();
            boolean staysByCause = switch (snapshot.cause()) {
                case MANUAL, STRANDED -> true;
                case UPDATE, BEFORE_RESTORE, RESTORED ->
                        counts.merge(snapshot.cause(), 1, Integer::sum) <= MAX_MARKED && ageMillis < MAX_AGE.toMillis();
                case PERIODIC, STOP, HEAD -> kept.size() < MAX_RECENT && ageMillis < RECENT.toMillis();
            };
            if (staysByCause || coversGridPoint(snapshot.atMillis(), replacedAtMillis, trustedMillis)) {
                kept.add(snapshot);
            }
            if (snapshot.cause() != Snapshot.Cause.STRANDED) {
                replacedAtMillis = snapshot.atMillis();
            }
        }
        return kept.reversed();
    }

    private static boolean coversGridPoint(long fromMillis, long untilMillis, long trustedMillis) {
        if (untilMillis < fromMillis) {
            // The clock was set back, so nothing tells how long this state has lasted.
            return trustedMillis - fromMillis < MAX_AGE.toMillis();
        }
        return untilMillis > trustedMillis || GRIDS.stream().anyMatch(grid -> {
            long lastPointMillis = untilMillis - 1 - Math.floorMod(untilMillis - 1, grid.step().toMillis());
            return lastPointMillis >= fromMillis && trustedMillis - lastPointMillis < grid.reach().toMillis();
        });
    }
}
