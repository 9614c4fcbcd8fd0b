package io.lazuli.host.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.host.disk.DiskJudge.Look;
import io.lazuli.host.disk.DiskJudge.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Sizes are in MiB, and the reserve is 1,000. */
class DiskJudgeTest {

    private static final FileOwner CACHE = new FileOwner("shop", "cache");
    private static final FileOwner LEAK = new FileOwner("shop", "leak");
    private static final Verdict NOTHING = new Verdict(List.of(), Optional.empty());

    private final DiskJudge judge = new DiskJudge(1_000L << 20);

    @Test
    void aGrowingRoleIsNamedThenStoppedAndItsLargerNeighbourIsNot() {
        assertEquals(NOTHING, look(5_000, 9_000, 0));
        assertEquals(new Verdict(List.of(CACHE), Optional.empty()), look(1_100, 9_000, 10));
        assertEquals(new Verdict(List.of(CACHE, LEAK), Optional.empty()), look(1_010, 9_000, 100));
        assertEquals(Optional.of(LEAK), look(990, 9_000, 115).toStop());
        assertEquals(Optional.empty(), look(989, 9_001, 115).toStop());
    }

    @Test
    void aRoleThatFillsTheDiskBetweenTwoLooksIsStopped() {
        look(5_000, 0, 0);
        assertEquals(Optional.of(LEAK), look(0, 100, 5_000).toStop());
    }

    @Test
    void noRoleIsStoppedWhenStoredDataFillTheDisk() {
        look(2_500, 800, 0);
        for (long free = 1_900; free > 0; free -= 100) {
            assertEquals(new Verdict(List.of(CACHE), Optional.empty()), look(free, 800, (2_000 - free) / 10));
        }
    }

    @Test
    void aRoleIsOnlyNamedIfTheDiskWouldBeFullWithoutItsFiles() {
        assertEquals(NOTHING, look(900, 0, 0));
        assertEquals(new Verdict(List.of(LEAK), Optional.empty()), look(400, 0, 500));
    }

    @Test
    void filesThatGrewBeforeRoomWasMadeAreNotBlamedLater() {
        look(1_500, 0, 0);
        look(1_100, 400, 0);
        look(1_600, 400, 0);
        assertEquals(Optional.empty(), look(990, 400, 0).toStop());
    }

    @Test
    void aRoleThatTakesTheDiskAtOnceIsNamedAloneAlthoughItsNeighbourIsLarger() {
        look(5_000, 9_000, 0);

        assertEquals(new Verdict(List.of(LEAK), Optional.of(LEAK)), look(0, 9_020, 4_980));
        assertEquals(new Verdict(List.of(LEAK), Optional.empty()), look(0, 9_020, 4_980));
    }

    @Test
    void aRoleThatLeavesJustTheReserveIsStoppedInPlaceOfTheNeighbourThatWritesNext() {
        look(5_000, 9_000, 0);

        assertEquals(new Verdict(List.of(LEAK), Optional.empty()), look(1_001, 9_000, 3_999));
        assertEquals(new Verdict(List.of(LEAK), Optional.of(LEAK)), look(951, 9_050, 3_999));
        assertEquals(new Verdict(List.of(LEAK), Optional.empty()), look(901, 9_100, 3_999));
        assertEquals(Optional.of(CACHE), look(601, 9_400, 3_999).toStop());
    }

    @Test
    void aNeighbourThatHasGrownLessIsNotStoppedWhileTheStoppedRoleStillHasItsFiles() {
        look(2_100, 9_000, 0);
        look(1_650, 9_450, 0);

        assertEquals(Optional.of(LEAK), look(950, 9_450, 700).toStop());
        assertEquals(Optional.empty(), look(950, 9_450, 700).toStop());
        assertEquals(Optional.empty(), look(900, 9_500, 700).toStop());
    }

    @Test
    void aRoleThatHasMadeTheDiskTightIsNamedBesideTheOneThatFillsIt() {
        look(2_001, 9_000, 0);

        assertEquals(List.of(CACHE, LEAK), look(1_901, 9_000, 100).named());
    }

    @Test
    void aSmallRoleIsNotNamedForALargeLossThatNoRoleExplains() {
        look(50_000, 800, 0);

        assertEquals(NOTHING, look(0, 800, 0));
    }

    @Test
    void aRoleThatFillsItsSparseFileIsStopped() {
        look(5_000, HeldSpace.NONE, new HeldSpace(9_000L << 20, 0));

        assertEquals(Optional.of(LEAK), look(0, HeldSpace.NONE, new HeldSpace(9_000L << 20, 5_000L << 20)).toStop());
    }

    @Test
    void aNewSparseFileIsNotBlamedForAnothersGrowth() {
        look(5_000, 0, 0);

        assertEquals(new Verdict(List.of(LEAK), Optional.of(LEAK)),
                look(0, new HeldSpace(20_000L << 20, 0), HeldSpace.of(5_000L << 20)));
    }

    private Verdict look(long free, long cache, long leak) {
        return look(free, HeldSpace.of(cache << 20), HeldSpace.of(leak << 20));
    }

    private Verdict look(long free, HeldSpace cache, HeldSpace leak) {
        return judge.judge(new Look(free << 20, Map.of(CACHE, cache, LEAK, leak)));
    }
}
