package io.lazuli.storage.service.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.service.ScheduleState;
import io.lazuli.kernel.CronSchedule;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ScheduleStateTest {

    private static final CronSchedule NIGHTLY = CronSchedule.parse("0 3 * * *", ZoneOffset.UTC);
    private static final long DAY_MILLIS = 86_400_000;
    private static final long DUE = Instant.parse("2030-01-31T03:00:00Z").toEpochMilli();
    private static final ScheduleState IDLE = ScheduleState.first(DUE - 1_000);

    @Test
    void oneNodeMakesEachBackup() {
        assertTrue(IDLE.begin(NIGHTLY, "a", DUE - 1).isEmpty());
        ScheduleState running = IDLE.begin(NIGHTLY, "a", DUE).orElseThrow().renewed("a", DUE + 50_000);
        assertTrue(running.begin(NIGHTLY, "b", DUE + 100_000).isEmpty());
        ScheduleState done = running.succeeded("a", "", DUE + 100_000);
        assertTrue(done.begin(NIGHTLY, "b", DUE + DAY_MILLIS - 1).isEmpty());
        assertEquals("b", done.begin(NIGHTLY, "b", DUE + DAY_MILLIS).orElseThrow().runner());
    }

    @Test
    void anotherNodeTakesOverFromOneThatHasEnded() {
        ScheduleState taken = IDLE.begin(NIGHTLY, "a", DUE).orElseThrow()
                .begin(NIGHTLY, "b", DUE + ScheduleState.LEASE_MILLIS).orElseThrow();
        assertEquals("b", taken.runner());
        assertEquals(taken, taken.renewed("a", DUE + 70_000).failed("a", "late", DUE + 70_000).succeeded("a", "", DUE + 70_000));
    }

    @Test
    void aFailureIsTriedThreeTimesAndToldUntilABackupSucceeds() {
        ScheduleState state = IDLE;
        long nowMillis = DUE;
        for (int attempt = 0; attempt < 3; attempt++) {
            state = state.begin(NIGHTLY, "a", nowMillis).orElseThrow().failed("a", "disk full", nowMillis);
            assertTrue(state.begin(NIGHTLY, "a", nowMillis + 1).isEmpty());
            nowMillis += ScheduleState.RETRY_AFTER_MILLIS;
        }
        assertTrue(state.begin(NIGHTLY, "a", nowMillis).isEmpty());
        ScheduleState nextNight = state.begin(NIGHTLY, "a", DUE + DAY_MILLIS).orElseThrow();
        assertEquals("disk full", nextNight.error());
        assertEquals("", nextNight.succeeded("a", "", DUE + DAY_MILLIS).error());
    }

    @Test
    void missedNightsAreCaughtUpOnce() {
        long nowMillis = DUE + 5 * DAY_MILLIS + 1_000;
        ScheduleState done = IDLE.begin(NIGHTLY, "a", nowMillis).orElseThrow().succeeded("a", "", nowMillis);
        assertTrue(done.begin(NIGHTLY, "a", nowMillis + 1_000).isEmpty());
    }

    @Test
    void aClockThatWasAheadDoesNotStopBackups() {
        ScheduleState future = IDLE.begin(NIGHTLY, "a", DUE + 400 * DAY_MILLIS).orElseThrow()
                .succeeded("a", "", DUE + 400 * DAY_MILLIS);
        assertEquals("a", future.begin(NIGHTLY, "a", DUE).orElseThrow().runner());
    }

    @Test
    void aProblemOfTheRemovalIsStoredAndCausesNoFurtherBackup() throws Exception {
        ScheduleState done = IDLE.begin(NIGHTLY, "a", DUE).orElseThrow().succeeded("a", "no right to delete", DUE);
        assertTrue(done.begin(NIGHTLY, "a", DUE + DAY_MILLIS - 1).isEmpty());
        assertEquals("no right to delete", done.removalProblem());
        assertEquals(done, TransferJson.MAPPER.readValue(TransferJson.bytes(done), ScheduleState.class));
    }
}
