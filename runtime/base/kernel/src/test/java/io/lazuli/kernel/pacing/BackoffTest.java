package io.lazuli.kernel.pacing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    @Test
    void exponentialDelaysDoubleUpToTheCap() {
        assertEquals(List.of(0L, 20L, 40L, 80L, 160L, 200L, 200L), delays(Backoff.exponential(20, 200)));
    }

    @Test
    void linearDelaysGrowByOneStepUpToTheCap() {
        assertEquals(List.of(0L, 250L, 500L, 750L, 900L, 900L, 900L), delays(Backoff.linear(250, 900)));
    }

    @Test
    void theCapHoldsForTheFirstDelay() {
        assertEquals(5, Backoff.exponential(20, 5).delayMillis(1));
    }

    @Test
    void noNumberOfFailuresOverflows() {
        for (int failures : new int[] {63, 64, 65, 129, Integer.MAX_VALUE}) {
            assertEquals(Long.MAX_VALUE, Backoff.exponential(3, Long.MAX_VALUE).delayMillis(failures));
            assertEquals(Long.MAX_VALUE, Backoff.linear(Long.MAX_VALUE / 2, Long.MAX_VALUE).delayMillis(failures));
            assertEquals(0, Backoff.exponential(0, 10).delayMillis(failures));
        }
    }

    @Test
    void jitterTakesEveryValueBelowTheDelay() {
        Random random = new Random(1);
        Backoff backoff = Backoff.exponential(2, 100);
        assertEquals(Set.of(0L, 1L, 2L, 3L),
                IntStream.range(0, 200).mapToObj(draw -> backoff.jitteredMillis(2, random)).collect(Collectors.toSet()));
        assertEquals(0, backoff.jitteredMillis(0, random));
    }

    @Test
    void negativeDelaysAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> Backoff.exponential(-1, 10));
        assertThrows(IllegalArgumentException.class, () -> Backoff.linear(1, -10));
    }

    private static List<Long> delays(Backoff backoff) {
        return IntStream.rangeClosed(0, 6).mapToObj(backoff::delayMillis).toList();
    }
}
