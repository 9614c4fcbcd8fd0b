package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronScheduleTest {

    private static final long SEED = TestSeed.get();
    private static final String SEED_HINT = ", -Dlazuli.seed=" + SEED;

    private final Random random = new Random(SEED);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 3 * * *          | UTC           | 2026-01-31T03:00Z      | 2026-02-01T03:00Z      | 2026-02-02T03:00Z
            5/30 8 ? * MON-Fri | UTC           | 2026-01-02T08:34:59Z   | 2026-01-02T08:35Z      | 2026-01-05T08:05Z
            0 0 * * sat-sun    | UTC           | 2026-01-03T00:00Z      | 2026-01-04T00:00Z      | 2026-01-10T00:00Z
            0 0 13 * fri       | UTC           | 2026-01-09T00:00Z      | 2026-01-13T00:00Z      | 2026-01-16T00:00Z
            0 0 29 feb *       | Europe/Berlin | 2093-01-01T00:00Z      | 2096-02-29T00:00+01:00 | 2104-02-29T00:00+01:00
            @weekly            | Asia/Kolkata  | 2026-01-01T00:00Z      | 2026-01-04T00:00+05:30 | 2026-01-11T00:00+05:30
            0,30 2,3 * * *     | Europe/Berlin | 2026-03-29T01:59+01:00 | 2026-03-29T03:00+02:00 | 2026-03-29T03:30+02:00
            30 2 * * *         | Europe/Berlin | 2026-10-25T02:00+02:00 | 2026-10-25T02:30+02:00 | 2026-10-26T02:30+01:00
            30 * * * *         | Europe/Berlin | 2026-03-29T01:00+01:00 | 2026-03-29T01:30+01:00 | 2026-03-29T03:30+02:00
            @hourly            | Europe/Berlin | 2026-10-25T01:00+02:00 | 2026-10-25T02:00+02:00 | 2026-10-25T02:00+01:00
            """)
    void theNextTimesFollowTheExpression(
            String expression, ZoneId zone, OffsetDateTime after, OffsetDateTime first, OffsetDateTime second) {
        CronSchedule schedule = CronSchedule.parse(expression, zone);

        assertEquals(first.toInstant(), Instant.ofEpochMilli(schedule.nextMillis(after.toInstant().toEpochMilli())));
        assertEquals(second.toInstant(), Instant.ofEpochMilli(schedule.nextMillis(first.toInstant().toEpochMilli())));
    }

    @Test
    void aNightlyJobIsDueOnceEachNightInEveryZoneWheneverItIsAsked() {
        for (String id : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
            ZoneId zone = ZoneId.of(id);
            LocalDateTime night = LocalDateTime.of(2025, 1, 1, (23 + random.nextInt(5)) % 24, 15 * random.nextInt(4));
            CronSchedule schedule = CronSchedule.parse(night.getMinute() + " " + night.getHour() + " * * *", zone);
            for (int day = 0; day < 365; day++) {
                long asked = dueMillis(night.plusDays(day), zone) + random.nextInt(2) * random.nextLong(7_200_000);
                assertEquals(dueMillis(night.plusDays(day + 1L), zone), schedule.nextMillis(asked), () -> id + SEED_HINT);
            }
        }
    }

    @Test
    void anyTextIsRefusedWithAReasonOrHasANextTime() {
        List<String> pieces = List.of("*", "*", "*", "0", "2", "7", "31", "99999999999", "-", "/", ",", "feb", "sun", "é", " ");
        for (int round = 0; round < 10_000; round++) {
            String text = Stream.generate(() -> random.ints(random.nextInt(4) == 0 ? 3 : 1, 0, pieces.size())
                    .mapToObj(pieces::get).collect(Collectors.joining())).limit(5).collect(Collectors.joining(" "));
            try {
                assertTrue(CronSchedule.parse(text, ZoneOffset.UTC).nextMillis(0) > 0, text + SEED_HINT);
            } catch (IllegalArgumentException e) {
                assertTrue(e.getMessage().matches("(has '|must have five|is never due).*"), text + SEED_HINT);
            }
        }
    }

    private static long dueMillis(LocalDateTime time, ZoneId zone) {
        boolean skipped = zone.getRules().getValidOffsets(time).isEmpty();
        return (skipped ? zone.getRules().getTransition(time).getInstant() : time.atZone(zone).toInstant()).toEpochMilli();
    }
}
