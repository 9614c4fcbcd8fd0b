package io.lazuli.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DurationTextTest {

    @Test
    void unitsAreReadShortOrLongAndInAnyCase() {
        assertEquals(List.of(45L, 5_400L, 43_200L, 2_592_000L, 0L), Stream.of("45s", " 90 Minutes ", "12H", "30 days", "0")
                .map(text -> DurationText.of("--for", text).toSeconds()).toList());
    }

    @Test
    void whatHasNoClearUnitIsRefused() {
        for (String text : List.of("", "30", "-1d", "1.500h", "6M", "3 months", "5ms", "99999999999d")) {
            assertThrows(CliException.class, () -> DurationText.of("--for", text), text);
        }
    }

    @Test
    void whatIsShownCanBeTyped() {
        long seed = TestSeed.get();
        new Random(seed).longs(2_000, 0, 50_000).flatMap(count -> LongStream.of(count, count * 60, count * 86_400)).forEach(
                seconds -> assertEquals(seconds, DurationText.of("--for", DurationText.format(seconds)).toSeconds()));
    }
}
