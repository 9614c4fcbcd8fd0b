package io.lazuli.host.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MaskTest {

    @Test
    void valuesAreHiddenWholeByLineFoldedAndCutOff() {
        Mask mask = Mask.of(List.of("first line\r\n}\r\nsecond line\n", "abab-1", "1-cdcd", "on"));

        assertEquals("a [hidden] } on", mask.apply("a second line } on"));
        assertEquals("([hidden])", mask.apply("(first line } second line)"));
        assertEquals("[hidden]", mask.apply("abab-1-cdcd"));
        assertEquals("error: [hidden]…", mask.apply("error: first l…"));
    }

    @Test
    void noValueSurvivesInAnyText() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 500; round++) {
            List<String> values = Stream.generate(() -> word(random, 4 + random.nextInt(3))).limit(3).toList();
            String masked = Mask.of(values).apply(word(random, 60));
            assertTrue(values.stream().noneMatch(masked::contains), values + " in " + masked);
        }
    }

    private static String word(Random random, int length) {
        return random.ints(length, 0, 2).mapToObj(Integer::toString).collect(Collectors.joining());
    }
}
