package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.ScaleSchedule;
import io.lazuli.spec.role.Sizing;
import io.lazuli.testsupport.TestSeed;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The keys scale, resources and rebalance, in a package and set by hand. */
class SizingConfTest {
    private static final LocalDateTime MONDAY = LocalDateTime.parse("2026-03-02T00:00");
    private static final int MINUTES_PER_WEEK = 7 * 24 * 60;

    private static Sizing sizing(String conf, Map<String, String> keys) throws InvalidPackageException {
        return new PackageDescription("roles.work { class = a.Role, " + conf + " }", Optional.empty(), false)
                .manifest(keys.isEmpty() ? Map.of() : Map.of("work", keys)).roles().getFirst().options().sizing();
    }

    private static ScaleRule rule(String conf) throws InvalidPackageException {
        return sizing(conf, Map.of()).scale();
    }

    private static Random random() {
        return new Random(TestSeed.get());
    }

    @Test
    void aRuleWithoutAMetricFollowsTheUsualOneOfItsKind() throws InvalidPackageException {
        assertEquals(new ScaleRule(1, 10, 0, "", 20, 0, 0, "", "UTC", 300_000), rule("kind = web, scale {}"));
        assertEquals(100, rule("kind = queue, scale.min = 0").messagesPerInstance());
        assertEquals(100, rule("kind = workflow, scale.min = 0").workPerInstance());
        assertEquals(70, rule("kind = worker, scale.max = 3").cpuPercent());
        assertEquals(new ScaleRule(0, 10, 100, "jobs", 0, 0, 0, "", "UTC", 300_000),
                rule("kind = worker, scale { min = 0, queue = jobs }"));
    }

    @Test
    void aKeySetByHandChangesOnlyItselfWithinTheBlock() throws InvalidPackageException {
        assertEquals(sizing("kind = web, scale { min = 2, max = 7, shrink-after = 2 min }, rebalance = false", Map.of()),
                sizing("kind = web, scale { min = 2, max = 3 }",
                        Map.of("scale.max", "7", "scale.shrink-after", "120s", "rebalance", "false")));
    }

    @Test
    void cpuIsReadAsPeopleWriteIt() throws InvalidPackageException {
        for (String half : List.of("0.5", "0,5", "500m", "500 m", ".5", "0.5 cores", "0.5 vCPU")) {
            assertEquals(new Resources(0, 500), sizing("kind = web", Map.of("resources.cpu", half)).resources(), half);
        }
    }

    @Test
    void whatCannotWorkIsRefusedWithItsCause() {
        Map.ofEntries(
                Map.entry("kind = web, scale = 3", "must be an object"),
                Map.entry("kind = web, scale.maxi = 3", "unknown key 'maxi' in 'scale'"),
                Map.entry("kind = web, scale { min = 4, max = 3 }", "must not be more than max"),
                Map.entry("kind = web, scale.messages-per-instance = 3", "needs a queue"),
                Map.entry("kind = queue, scale.requests-per-instance = 3", "only for roles that take requests"),
                Map.entry("kind = worker, scale.min = 0", "only if something wakes the role"),
                Map.entry("kind = entity, scale.min = 0", "must be at least 1"),
                Map.entry("kind = job, scale.max = 2", "a job has runs"),
                Map.entry("kind = worker, isolation = node, scale.max = 2", "not measured"),
                Map.entry("kind = web, scale.timetable = \"Mon = 11\"", "more than max"),
                Map.entry("kind = web, scale.timetable = \"Di 8-9 = 1\"", "'di' is no day"),
                Map.entry("kind = web, scale.timetable = \"9-5pm = 1\"", "am or pm at both"),
                Map.entry("kind = web, scale { timetable = \"Mon = 1\", time-zone = Mars }", "must be a zone"),
                Map.entry("kind = web, resources.cpu = 1.500", "1500"),
                Map.entry("kind = web, resources.cpu = lots", "such as 2, 0.5 or 500m")).forEach((conf, cause) -> {
                    String message = assertThrows(InvalidPackageException.class, () -> rule(conf), conf).getMessage();
                    assertTrue(message.contains(cause), message);
                });
    }

    @Test
    void aTimetableCoversExactlyItsMinutesHoweverItIsSpelled() {
        Random random = random();
        for (int round = 0; round < 200; round++) {
            int firstDay = random.nextInt(7);
            int days = 1 + random.nextInt(7);
            int from = random.nextInt(24 * 60);
            int length = 1 + random.nextInt(24 * 60 - 1);
            String dash = List.of("-", " - ", "–", " to ").get(random.nextInt(4));
            boolean twelveHours = random.nextBoolean();
            String text = day(firstDay, random) + dash + day(firstDay + days - 1, random) + " " + time(from, twelveHours) + dash
                    + time((from + length) % (24 * 60), twelveHours) + (random.nextBoolean() ? "=3" : "\u00a0= 3;");
            ScaleSchedule table = ScaleSchedule.parse(text);
            for (int minute = random.nextInt(7); minute < MINUTES_PER_WEEK; minute += 7) {
                int since = Math.floorMod(minute - firstDay * 24 * 60 - from, MINUTES_PER_WEEK);
                assertEquals(since / (24 * 60) < days && since % (24 * 60) < length,
                        table.at(MONDAY.plusMinutes(minute)).isPresent(), text);
            }
        }
    }

    private static String day(int sinceMonday, Random random) {
        String name = DayOfWeek.MONDAY.plus(sinceMonday).name();
        String cut = name.substring(0, 2 + random.nextInt(name.length() - 1));
        return random.nextBoolean() ? cut : cut.toLowerCase(Locale.ROOT);
    }

    private static String time(int minute, boolean twelveHours) {
        int hour = minute / 60;
        return twelveHours ? String.format(Locale.ROOT, "%d:%02d %s", (hour + 11) % 12 + 1, minute % 60, hour < 12 ? "AM" : "pm")
                : String.format(Locale.ROOT, "%02d:%02d", hour, minute % 60);
    }

    @Test
    void anyTextIsATimetableOrRefusedWithItsEntry() {
        Random random = random();
        List<String> parts = List.of("mon", "Fri", "daily", "-", ",", " ", "=", "8", "24", ":", "60", "00", "pm", ";", "\n", "ß");
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(10), 0, parts.size()).forEach(index -> text.append(parts.get(index)));
            try {
                ScaleSchedule.parse(text + "=1").entries().forEach(entry -> assertTrue(!entry.days().isEmpty(), text.toString()));
            } catch (IllegalArgumentException e) {
                assertTrue(e.getMessage().startsWith("has '"), e.toString());
            }
        }
    }
}
