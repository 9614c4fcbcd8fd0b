package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BroadcastPaceTest {

    private final BroadcastPace pace = new BroadcastPace();

    @Test
    void aSmallCloudRepeatsAtEveryOccasion() {
        assertTrue(pace.isDue("a", nodes(8), 0));
        assertTrue(pace.isDue("a", nodes(8), 1));
    }

    @Test
    void aLargeCloudRepeatsRarely() {
        assertTrue(pace.isDue("a", nodes(20), 0));
        assertFalse(pace.isDue("a", nodes(19), BroadcastPace.REPEAT_NANOS - 1));
        assertTrue(pace.isDue("a", nodes(19), BroadcastPace.REPEAT_NANOS));
        long secondNanos = BroadcastPace.REPEAT_NANOS + BroadcastPace.RARE_REPEAT_NANOS;
        assertFalse(pace.isDue("a", nodes(19), secondNanos - 1));
        assertTrue(pace.isDue("a", nodes(19), secondNanos));
        assertTrue(pace.isDue("b", nodes(19), secondNanos));
        assertTrue(pace.isDue("b", nodes(19), secondNanos + BroadcastPace.REPEAT_NANOS));
    }

    @Test
    void newsAndNewNodesDoNotWait() {
        assertTrue(pace.isDue("a", nodes(20), 0));
        assertTrue(pace.isDue("b", nodes(20), 1));
        assertTrue(pace.isDue("b", nodes(21), 2));
    }

    private static Set<Integer> nodes(int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toSet());
    }
}
