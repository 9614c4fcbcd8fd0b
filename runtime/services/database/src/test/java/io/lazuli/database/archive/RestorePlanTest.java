package io.lazuli.database.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.engine.History;
import io.lazuli.database.model.WalPosition;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestorePlanTest {

    private static final History HISTORY = new History(2, List.of(new WalPosition(1, 10)));
    private static final WalRange.Base BASE = new WalRange.Base("b", 0, 10, 100, 1, 1, 1, 0);

    /** Each unit of WAL is a commit. Steps fail after some of their pieces, primaries change, and watermarks are taken slowly. */
    @Test
    void theSearchCoversTheFirstCommitThatIsTooLateWhateverFailedStepsHaveLeft() throws IOException {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 200; round++) {
            List<WalPiece> stored = new ArrayList<>(List.of(new WalPiece("s", 0, 2, 10, 99, 0)));
            List<Long> commitMillis = new ArrayList<>(Collections.nCopies(10, 0L));
            long endLsn = 10;
            long untilMillis = 100;
            int timeline = 2;
            for (long nowMillis = 101; nowMillis < 400; nowMillis += random.nextInt(4, 20)) {
                // The last commits of a watermark may be later than its time.
                for (int commit = random.nextInt(4); commit > 0; commit--) {
                    commitMillis.add(nowMillis + 2 - commit);
                }
                if (commitMillis.size() > endLsn) {
                    stored.add(new WalPiece("s", endLsn, timeline, commitMillis.size(), nowMillis, 0));
                }
                if (random.nextInt(3) > 0) {
                    endLsn = commitMillis.size();
                    untilMillis = nowMillis;
                } else if (random.nextBoolean()) {
                    stored.add(new WalPiece("s", endLsn, timeline++, endLsn + 1_000, nowMillis, 0));
                }
            }
            Collections.shuffle(stored, random);
            WalRange walRange = new WalRange("s", HISTORY, endLsn, 0, untilMillis, 0, List.of(BASE));
            long toMillis = random.nextLong(100, untilMillis + 1);
            long wantedLsn = commitMillis.stream().limit(endLsn).takeWhile(millis -> millis <= toMillis).count();
            RestorePlan plan = RestorePlan.of(walRange, toMillis, stored);
            assertTrue(plan.searchFromLsn() <= wantedLsn && wantedLsn <= plan.endLsn()
                    && plan.endLsn() <= endLsn, plan::toString);
        }
    }

    @Test
    void aCommitHasTheSkewOfItsOwnServerAlsoInAPieceOfTheSuccessor() throws IOException {
        WalRange walRange = new WalRange("s", new History(3, List.of(new WalPosition(2, 15))), 20, 0, 200, 0, List.of(BASE));
        RestorePlan plan = RestorePlan.of(
                walRange, 150, List.of(new WalPiece("s", 0, 2, 10, 99, 7_000), new WalPiece("s", 10, 3, 20, 200, 0)));
        assertEquals(List.of(7_000L, 7_000L, 0L), Stream.of(10L, 15L, 16L).map(plan.skews()::applyAsLong).toList());
    }

    @Test
    void aMissingPieceFailsThePlan() {
        WalRange walRange = new WalRange("s", HISTORY, 30, 0, 300, 0, List.of(BASE));
        assertThrows(IOException.class, () -> RestorePlan.of(walRange, 300,
                List.of(new WalPiece("s", 0, 2, 10, 99, 0), new WalPiece("s", 20, 2, 30, 300, 0))));
    }

    @Test
    void theNameOfAPieceTellsAllOfItAndSortsByItsStart() {
        WalPiece piece = new WalPiece("ab", 0x1_0000_0000L, 12, 0x1_0000_00f8L, 1_800_000_000_000L, -5_000);
        assertEquals("wal/ab/0000000100000000_12_00000001000000f8_1800000000000_-5000", piece.name());
        assertEquals(Optional.of(piece), WalPiece.parse(piece.name()));
        assertTrue(WalPiece.firstName("ab", 0xffff_ffffL).compareTo(piece.name()) < 0);
    }
}
