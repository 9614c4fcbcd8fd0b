package io.lazuli.database.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.report.Schedule.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScheduleTest {

    static final Schedule.Folder FOLDER = new Schedule.Folder("blue", "blue", "exports", "sales");
    static final long START = millis("2030-10-26T12:00:00Z");

    private static final long MINUTE = 60_000;

    @Test
    void itIsWrittenAtOnceAndThenOnceForEachDueTimeUnderTheDateOfItsZone() {
        assertEquals(List.of("sales/2030-10-26.csv", "sales/2030-10-27.csv", "sales/2030-10-28.csv"),
                written(schedule("30 0 * * *"), Duration.ofDays(2)));
    }

    @Test
    void runsOfOneDayHaveNamesOfTheirOwnAlsoInAnHourThatIsRepeated() {
        List<String> names = written(schedule("@hourly"), Duration.ofDays(1));
        assertEquals(25, names.stream().distinct().count());
        assertEquals(List.of("sales/2030-10-26T1200Z.csv", "sales/2030-10-26T1300Z.csv"), names.subList(0, 2));
    }

    @Test
    void ofTheMissedTimesOnlyTheLastIsMadeUp() {
        long back = millis("2034-03-10T12:00:30Z");
        Map.of("* * * * *", "2034-03-10T1200Z", "0 6 * * mon", "2034-03-06", "0 0 29 2 *", "2032-02-29").forEach((cron, date) -> {
            Schedule done = schedule(cron).at(START).succeeded(START).at(back).succeeded(back);
            assertEquals("sales/" + date + ".csv", done.outcome().lastBlob());
            assertEquals(done, done.at(back));
        });
    }

    @Test
    void aFailureIsTriedAgainUpToALimitAndStaysUntilARunSucceeds() {
        Schedule schedule = schedule("@daily");
        List<Long> minutes = new ArrayList<>();
        for (long minute = 0; minute < 500; minute++) {
            schedule = schedule.at(START + minute * MINUTE);
            if (schedule.run().underWay()) {
                minutes.add(minute);
                schedule = schedule.failed(Fault.QUERY, "x".repeat(5_000), START + minute * MINUTE);
            }
        }
        assertEquals(List.of(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L), minutes);
        assertEquals(START, schedule.outcome().failingSinceMillis());
        long later = START + 500 * MINUTE;
        Schedule again = schedule.mended(later).at(later);
        assertTrue(again.run().underWay());
        assertEquals(Fault.QUERY, again.outcome().fault());
        assertNull(again.succeeded(later).outcome().fault());
    }

    @Test
    void anAttemptHoldsOffAllOthersUntilItsLeaseHasEnded() {
        Schedule begun = schedule("* * * * *").at(START);
        long end = START + Schedule.ATTEMPT_LEASE.toMillis();
        assertEquals(begun, begun.at(end - 1));
        Schedule lost = begun.at(end);
        assertEquals(Fault.LOST, lost.outcome().fault());
        assertTrue(lost.at(end).run().underWay());
        assertFalse(lost.at(end).isAt(begun));
    }

    @Test
    void aClockThatIsSetBackRepeatsNothingUnlessItWasFarAhead() {
        Schedule done = schedule("@hourly").at(START).succeeded(START);
        assertEquals(done, done.at(START - 120 * MINUTE));
        assertEquals("sales/2029-01-01T0000Z.csv", done.at(millis("2029-01-01T00:00:00Z")).datedBlob());
    }

    @Test
    void nothingRevivesAScheduleWhoseAccountHasLeft() {
        Schedule stopped = schedule("@hourly").failed(Fault.ACCOUNT_LEFT, "", START);
        long later = START + 999 * MINUTE;
        assertEquals(stopped, stopped.mended(later).restored(later).at(later));
        assertEquals(0, stopped.nextMillis());
    }

    private static List<String> written(Schedule first, Duration time) {
        List<String> names = new ArrayList<>();
        Schedule schedule = first;
        for (long now = START; now <= START + time.toMillis(); now += 5 * MINUTE) {
            schedule = schedule.at(now);
            if (schedule.run().underWay()) {
                names.add(schedule.datedBlob());
                schedule = schedule.succeeded(now);
            }
        }
        return names;
    }

    static Schedule schedule(String cron) {
        return Schedule.of(cron, "Europe/Berlin", FOLDER, Map.of(), "admin", START);
    }

    private static long millis(String time) {
        return Instant.parse(time).toEpochMilli();
    }
}
