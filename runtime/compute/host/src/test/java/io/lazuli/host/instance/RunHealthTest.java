package io.lazuli.host.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.Countdown;
import io.lazuli.host.HostSettings.HealthSettings;
import io.lazuli.host.instance.HealthProbe.Result;
import io.lazuli.host.instance.RunHealth.Verdict;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunHealthTest {

    private static final Result REFUSED = Result.failed("refused");
    private static final Result LATE = new Result("late", true);
    private static final Verdict AGAIN = new Verdict.Check(1_000);
    private static final HealthSettings SETTINGS = new HealthSettings(60_000, 1_000, 2_000, 3_000, 30_000);

    private final RunHealth health = new RunHealth(SETTINGS, RoleKind.WEB, RoleOptions.NONE, 20_000);

    @Test
    void aStartingInstanceIsPolledQuicklyAndOnlyItsStartTimeoutRecyclesIt() {
        assertEquals(List.of(new Verdict.Check(0)), health.codeReady());
        int checks = 0;
        for (long waitedMillis = 0; waitedMillis < 8_000; checks++) {
            long millis = ((Verdict.Check) health.checked(REFUSED).getLast()).afterMillis();
            assertTrue(millis <= Math.max(20, waitedMillis / 8), millis + " ms after " + waitedMillis);
            waitedMillis += millis;
        }
        assertTrue(checks < 50, checks + " checks");
        for (int i = 0; i < 100; i++) {
            assertEquals(AGAIN, health.checked(REFUSED).getLast());
        }
        for (int i = 1; i < Countdown.TICKS; i++) {
            assertEquals(List.of(new Verdict.Failing("refused")), health.startTick());
        }
        assertEquals(List.of(new Verdict.Recycle("exceeded 'start-timeout' (60 s): refused")), health.startTick());
    }

    @Test
    void keyAndCauseOfALateStartFitTheColumnOfPs() {
        for (RoleKind kind : RoleKind.values()) {
            for (List<String> command : List.of(List.<String>of(), List.of("server"))) {
                RunHealth late =
                        new RunHealth(SETTINGS, kind, new RoleOptions(command, "", 3_600_000, 0, List.of(), true), 20_000);
                for (int i = 1; i < Countdown.TICKS; i++) {
                    late.startTick();
                }
                String why = ((Verdict.Recycle) late.startTick().getFirst()).why();
                assertTrue(why.length() <= 80, why);
            }
        }
    }

    @Test
    void failuresInARowTakeAnInstanceOutAndThenRecycleIt() {
        health.checked(Result.PASSED);
        for (int second = 1; second < 30; second++) {
            assertEquals(second < 3 ? AGAIN : new Verdict.Failing("health check: refused"), health.checked(REFUSED).getFirst());
        }
        assertEquals(List.of(new Verdict.Recycle("failed its health check for 30 s: refused")), health.checked(REFUSED));
    }

    @Test
    void aLongIntervalDelaysNoStartAndStretchesNoneOfTheNodesTimes() {
        RunHealth rare = with(0, 300_000);
        for (int i = 0; i < 20; i++) {
            assertTrue(((Verdict.Check) rare.checked(REFUSED).getLast()).afterMillis() <= 1_000);
        }
        assertEquals(new Verdict.Check(300_000), rare.checked(Result.PASSED).getLast());
        for (int second = 1; second < 30; second++) {
            assertEquals(second < 3 ? AGAIN : new Verdict.Failing("health check: refused"), rare.checked(REFUSED).getFirst());
        }
        assertEquals(List.of(new Verdict.Recycle("failed its health check for 30 s: refused")), rare.checked(REFUSED));
    }

    @Test
    void withALongTimeoutAnInstanceIsStillUnhealthyBeforeItIsRecycled() {
        RunHealth slow = with(60_000, 0);
        assertEquals(60_000, slow.checkTimeoutMillis());
        slow.checked(Result.PASSED);
        assertEquals(List.of(AGAIN), slow.checked(LATE));
        assertEquals(new Verdict.Failing("health check: late"), slow.checked(LATE).getFirst());
        assertEquals(List.of(new Verdict.Recycle("failed its health check for 30 s: late")), slow.checked(LATE));
    }

    private static RunHealth with(long timeoutMillis, long intervalMillis) {
        WebOptions web = new WebOptions(timeoutMillis, intervalMillis, "", false, false, "", false, "", "");
        return new RunHealth(SETTINGS, RoleKind.WEB, RoleOptions.NONE.with("web", web), 20_000);
    }

    @Test
    void oneLateCheckAsAfterAPauseOfTheNodeChangesNothing() {
        for (int i = 0; i < 100; i++) {
            assertEquals(List.of(new Verdict.Healthy(), AGAIN), health.checked(Result.PASSED));
            assertEquals(List.of(AGAIN), health.checked(LATE));
            assertEquals(List.of(), health.startTick());
        }
        assertEquals(new Verdict.Failing("health check: late"), health.checked(LATE).getFirst());
    }
}
