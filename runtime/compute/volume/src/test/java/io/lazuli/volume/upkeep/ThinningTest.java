package io.lazuli.volume.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ThinningTest {

    private static final long MINUTE = 60_000;
    private static final long DAY = 1_440 * MINUTE;

    @Test
    void aBusyVolumeKeepsFewSnapshotsThatReachBackAWeek() {
        Random random = new Random(TestSeed.get());
        List<Snapshot> all = new ArrayList<>();
        List<Snapshot> kept = new ArrayList<>();
        long now = 0;
        while (now < 9 * DAY) {
            now += random.nextLong(2 * MINUTE);
            all.add(at(now, Cause.PERIODIC));
            kept.add(all.getLast());
            kept = new ArrayList<>(new Thinning(now, now, 0).keep(kept));
            assertTrue(kept.size() <= 77);
        }
        assertEquals(all.getLast(), kept.getLast());
        assertEquals(7 * DAY, now - kept.getFirst().atMillis(), DAY / 4.0);
        assertEquals(new Thinning(now, now, 0).keep(all), kept);
    }

    @Test
    void theStateBeforeTheFirstChangeInAMonthStays() {
        List<Snapshot> all = List.of(at(1, Cause.STOP), at(30 * DAY, Cause.PERIODIC));
        assertEquals(all, new Thinning(33 * DAY, 33 * DAY, 0).keep(all));
    }

    @Test
    void theNewestTheManualAndTheStrandedStayForGood() {
        List<Snapshot> all = List.of(at(1, Cause.UPDATE), at(2, Cause.MANUAL), at(3, Cause.STOP), at(4, Cause.STRANDED));
        assertEquals(all, new Thinning(6 * DAY, 6 * DAY, 0).keep(all));
        assertEquals(all.subList(1, 4), new Thinning(8 * DAY, 8 * DAY, 0).keep(all));
    }

    @Test
    void theSnapshotsOfUpdatesAreLimited() {
        List<Snapshot> all = IntStream.rangeClosed(1, 50).mapToObj(millis -> at(millis, Cause.UPDATE)).toList();
        assertEquals(all.subList(50 - Thinning.MAX_MARKED, 50), new Thinning(DAY, DAY, 0).keep(all));
    }

    @Test
    void aClockThatJumpsDestroysNothing() {
        List<Snapshot> all = List.of(at(DAY + 1, Cause.UPDATE), at(DAY + 2, Cause.STOP), at(DAY + 3, Cause.STOP));
        assertEquals(all, new Thinning(400 * DAY, DAY + 4, 400 * DAY).keep(all));
        assertEquals(all, new Thinning(5, 5, 5).keep(all));
    }

    private static Snapshot at(long millis, Cause cause) {
        return Snapshot.of(millis, cause, new SnapshotRoot("", 0, 0), "", "");
    }
}
