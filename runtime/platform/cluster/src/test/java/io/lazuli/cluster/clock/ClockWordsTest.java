package io.lazuli.cluster.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClockWordsTest {

    @Test
    void differencesAreSaidInTheUnitThatFits() {
        assertEquals("30 days ahead of", ClockWords.difference(Duration.ofDays(30).toMillis() + 400));
        assertEquals("5 hours behind", ClockWords.difference(-Duration.ofHours(5).toMillis()));
        assertEquals("1 minute behind", ClockWords.difference(-61_000));
        assertEquals("119 minutes ahead of", ClockWords.difference(Duration.ofMinutes(119).toMillis()));
    }

    @Test
    void datesAreThoseOfUtc() {
        assertEquals("2023-11-14", ClockWords.date(1_700_000_000_000L));
    }
}
