package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HistoryTest {

    /** Large enough to use both halves of an LSN. */
    private static final long RECORD_BYTES = 0x7000_0008L;

    /** Logs are lists of their records' timelines. Each new one continues a prefix of an earlier one. */
    @Test
    void commonLsnIsTheEndOfTheLastEqualRecord() {
        Random random = new Random(TestSeed.get());
        List<List<Integer>> logs = new ArrayList<>(List.of(List.of(1, 1, 1)));
        for (int timeline = 2; timeline < 500; timeline += random.nextInt(1, 4)) {
            List<Integer> parent = logs.get(random.nextInt(logs.size()));
            List<Integer> log = new ArrayList<>(parent.subList(0, random.nextInt(parent.size()) + 1));
            log.addAll(Collections.nCopies(random.nextInt(1, 5), timeline));
            logs.add(log);

            List<Integer> other = logs.get(random.nextInt(logs.size()));
            int replayed = random.nextInt(other.size()) + 1;
            int equal = 0;
            while (equal < Math.min(replayed, log.size()) && log.get(equal).equals(other.get(equal))) {
                equal++;
            }
            assertEquals(equal * RECORD_BYTES,
                    history(other).commonLsn(replayed * RECORD_BYTES, history(log), log.size() * RECORD_BYTES));
            assertEquals(other.get(replayed - 1), history(other).positionAt(replayed * RECORD_BYTES).timeline());
        }
    }

    @Test
    void damagedTextIsRefused() {
        for (String text : List.of("1", "1\t0/", "x\t0/1", "1\t0/123456789", "\0\0")) {
            assertThrows(NumberFormatException.class, () -> History.parse(2, text));
        }
    }

    private static History history(List<Integer> log) {
        StringBuilder text = new StringBuilder("# comment\n");
        for (int index = 1; index < log.size(); index++) {
            if (!log.get(index).equals(log.get(index - 1))) {
                long lsn = index * RECORD_BYTES;
                text.append("%d\t%X/%X\tsome reason\n\n".formatted(log.get(index - 1), lsn >>> Integer.SIZE, (int) lsn));
            }
        }
        return History.parse(log.getLast(), text.toString());
    }
}
