package io.lazuli.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EnteringTest {

    @Test
    void slowAnswersAreWaitedForOnACrowdedMachineAndAfterAWhile() {
        long second = 1_000_000_000;
        assertEquals(2 * second, Entering.patienceNanos(2 * second, 10 * second, 1));
        assertEquals(18 * second, Entering.patienceNanos(2 * second, 10 * second, 9));
        assertEquals(30 * second, Entering.patienceNanos(2 * second, 10 * second, 100));
        assertEquals(6 * second, Entering.patienceNanos(2 * second, 3_600 * second, 1));
    }

    @Test
    void inASmallCloudAllOthersAreAskedAtOnce() {
        assertEquals(List.of(1, 2, 3, 4), Entering.inTurn(List.of(1, 2, 3, 4), 0));
    }

    @Test
    void inALargeCloudAFewAreAskedAtATimeAndAllWithinSeconds() {
        List<Integer> seeds = IntStream.range(0, 19).boxed().toList();
        TreeSet<Integer> asked = new TreeSet<>();
        for (int second = 0; second < 12; second++) {
            List<Integer> now = Entering.inTurn(seeds, TimeUnit.SECONDS.toNanos(second));
            assertEquals(5, now.size());
            asked.addAll(now);
        }
        assertEquals(new TreeSet<>(seeds), asked);
    }
}
