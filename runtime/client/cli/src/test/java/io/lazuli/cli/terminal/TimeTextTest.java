package io.lazuli.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.testsupport.TestSeed;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TimeTextTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @Test
    void aDayOrMinuteCountsToItsEndInTheLocalZone() {
        assertEquals(Instant.parse("2030-01-31T22:59:59.999999999Z"), TimeText.latestOf("--at", "2030-01-31", BERLIN));
        assertEquals(Instant.parse("2030-07-01T12:00:59.999999999Z"), TimeText.latestOf("--at", " 2030-07-01 14:00 ", BERLIN));
        assertEquals(Instant.parse("2030-07-01T14:00:05.999999999Z"),
                TimeText.latestOf("--at", "2030-07-01t14:00:05 utc", BERLIN));
        assertEquals(Instant.parse("2030-07-01T08:30:00.25Z"), TimeText.latestOf("--at", "2030-07-01T14:00:00.25+05:30", BERLIN));
    }

    @Test
    void itsEarliestInstantIsItsStart() {
        assertEquals(Instant.parse("2030-01-30T23:00:00Z"), TimeText.earliestOf("--since", "2030-01-31", BERLIN));
        assertEquals(Instant.parse("2030-07-01T12:00:00Z"), TimeText.earliestOf("--since", "2030-07-01 14:00", BERLIN));
    }

    @Test
    void localFormsOfDayAndTimeAreRead() {
        for (String text : List.of("31.01.2030 14:05", "1/31/2030 2:05 PM", "Jan 31, 2030, 2:05pm", "31-01-2030 13:05 UTC",
                "2030-1-31 8:05-05:00")) {
            assertEquals(Instant.parse("2030-01-31T13:05:00Z"), TimeText.earliestOf("--at", text, BERLIN), text);
        }
        for (String text : List.of("31-01-2030", "2030-01-31+01", "1/31/2030 12:00 AM")) {
            assertEquals(Instant.parse("2030-01-30T23:00:00Z"), TimeText.earliestOf("--at", text, BERLIN), text);
        }
    }

    @Test
    void anAmbiguousTimeIsRefusedWithBothMeanings() {
        assertEquals("--at: '01/02/2030' can be read in two ways; write 2030-02-01 or 2030-01-02",
                assertThrows(CliException.class, () -> TimeText.latestOf("--at", "01/02/2030 10:00", BERLIN)).getMessage());
        assertEquals("--at: the clocks of Europe/Berlin change at '2030-10-27 02:30'; write 2030-10-27T02:30+02:00 or "
                + "2030-10-27T02:30+01:00",
                assertThrows(CliException.class, () -> TimeText.latestOf("--at", "2030-10-27 02:30", BERLIN)).getMessage());
    }

    @Test
    void whatIsNoTimeIsRefused() {
        for (String text : List.of("", "yesterday", "31.01.30", "2030-02-30", "2030-01-31 25:00", "2030-01-31T12:00+99")) {
            assertThrows(CliException.class, () -> TimeText.latestOf("--at", text, BERLIN), text);
        }
    }

    @Test
    void theTimeThatTheListShowsSelectsItsBackup() {
        long seed = TestSeed.get();
        new Random(seed).longs(2_000, 0, 4_000_000_000_000L).mapToObj(Instant::ofEpochMilli).forEach(time -> {
            Instant latest = TimeText.latestOf("--at", time.toString(), BERLIN);
            assertFalse(latest.isBefore(time) || latest.isAfter(time.plusSeconds(1)), time.toString());
        });
    }
}
