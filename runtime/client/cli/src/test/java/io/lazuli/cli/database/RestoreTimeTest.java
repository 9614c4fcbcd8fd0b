package io.lazuli.cli.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The times that people give to {@code database restore}, on a machine in Berlin. */
class RestoreTimeTest {

    /** The clocks were put back in the night before. */
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2030-10-27T12:00+01:00[Europe/Berlin]");

    private static void assertMeans(String instant, String... texts) {
        for (String text : texts) {
            assertEquals(Instant.parse(instant), RestoreTime.of(text, NOW), text);
        }
    }

    @Test
    void aTimeStandsForItsBeginningInTheZoneOfTheMachineUnlessItHasAnOffset() {
        assertMeans("2030-10-27T10:50:00Z", "2030-10-27T10:50Z", "2030-10-27T11:50", "2030-10-27 11:50:00", " 11:50 ",
                "today 11:50", "10:50 UTC", "2030-10-27 16:20:00+05:30", "10m ago", "10 minutes ago", "600s");
        assertMeans("2030-10-26T11:00:00Z", "yesterday 13:00", "1d ago", "Yesterday 1:00 pm");
        assertMeans("2030-10-25T22:00:00Z", "2030-10-26");
        assertMeans("2030-10-27T10:50:07.123456Z", "2030-10-27 10:50:07.123456+00", "2030-10-27 11:50:07.123456+01");
    }

    @Test
    void whatIsAmbiguousMissingOrNoTimeIsRefusedWithTheRemedy() {
        Map.of("2:30", "write 2030-10-27T02:30+02:00 or 2030-10-27T02:30+01:00", "2030-03-31 02:30", "clocks of Europe/Berlin",
                "a while ago", "a length of time", "1M ago", "months", "", "must be a time", "25:00", "must be a time",
                "2030-02-30 10:00", "must be a time").forEach((text, cause) -> {
                    String message = assertThrows(CliException.class, () -> RestoreTime.of(text, NOW)).getMessage();
                    assertTrue(message.contains(cause), message);
                });
    }

    @Test
    void eachPrintedTimeIsReadBackAndADamagedOneIsReadOrRefused() {
        Random random = new Random(1);
        List<String> strays = List.of("", " ", ":", "9", "+", " ago", "T", "\n", "é");
        for (int i = 0; i < 1_000; i++) {
            long millis = NOW.toInstant().toEpochMilli() - random.nextLong(Duration.ofDays(3_000).toMillis());
            String printed = ArchiveText.time(millis);
            assertEquals(millis, RestoreTime.of(printed, NOW).toEpochMilli(), printed);
            int at = random.nextInt(printed.length());
            String damaged = printed.substring(0, at) + strays.get(random.nextInt(strays.size())) + printed.substring(at + 1);
            try {
                RestoreTime.of(damaged, NOW);
            } catch (CliException e) {
                assertTrue(e.getMessage().startsWith("--to"), e::getMessage);
            }
        }
    }
}
