package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.cli.deployment.StartJudge.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartJudgeTest {

    private static final Verdict UP = new Verdict.Up();
    private static final Verdict OPEN = new Verdict.Open(0);

    private final StartJudge judge = new StartJudge(StartJudge.Policy.DEFAULT);
    private String kind = "web";

    private Verdict look(long nowMillis, String state, int restarts, String error) {
        Deployment shop = new Deployment(
                "shop", "", 0, false, List.of(new Deployment.Role("app", kind, 1, 0, null)), null, null, null);
        return judge.judge(
                shop, List.of(new Instance(1, "shop", "app", 0, "node-1", 7L, state, restarts, 0, error, null, null, null)),
                nowMillis, nowMillis);
    }

    private static String why(Verdict verdict) {
        return assertInstanceOf(Verdict.Failed.class, verdict).why();
    }

    @Test
    void aSlowStartIsAwaitedUntilItsNodeGivesUp() {
        assertEquals(OPEN, look(0, "Starting", 0, ""));
        assertEquals(OPEN, look(7_200_000, "Starting", 0, "the program does not listen"));
        assertEquals("app/0 has failed: exceeded 'start-timeout' (3 h)",
                why(look(10_800_000, "Cycling", 0, "exceeded 'start-timeout' (3 h)")));
    }

    @Test
    void crashesEndTheWaitOnlyWhenTheInstanceHasFailed() {
        assertEquals(OPEN, look(0, "Cycling", 3, "boom"));
        assertEquals("app/0 has failed: boom", why(look(8_000, "Failed", 4, "boom")));
    }

    @Test
    void codeThatHasCrashedSucceedsOnceItStaysReady() {
        assertEquals(OPEN, look(0, "Cycling", 1, "boom"));
        assertEquals(new Verdict.Open(5_000), look(2_000, "Ready", 2, "boom"));
        assertEquals(UP, look(7_000, "Ready", 2, "boom"));
    }

    @Test
    void aWorkerThatCrashesSoonIsNoSuccess() {
        kind = "worker";
        assertEquals(new Verdict.Open(2_000), look(0, "Ready", 0, ""));
        assertEquals(new Verdict.Open(5_000), look(2_000, "Ready", 1, "boom"));
    }

    @Test
    void aWorkerThatHasRunForLongIsNotAwaited() {
        kind = "worker";
        assertEquals(UP, look(60_000, "Ready", 1, "boom"));
    }

    @Test
    void anInstanceThatNoNodeTakesEndsTheWait() {
        assertEquals(OPEN, look(0, "Pending", 0, "no node has room"));
        assertEquals(OPEN, look(10_000, "Pending", 0, "waiting for node-2, where it may still be running"));
        assertEquals("app/0 has no node: no node has room", why(look(10_000, "Pending", 0, "no node has room")));
    }

    @Test
    void anInstanceThatNeverStopsEndsTheWait() {
        assertEquals(OPEN, look(0, "Stopping", 0, ""));
        assertEquals("app/0 has not stopped on node-1", why(look(StartJudge.MAX_UNSTARTED_MILLIS, "Stopping", 0, "")));
    }

    @Test
    void theLastLinesAreThoseOfTheRunThatFailedAndControlNoTerminal() {
        String log = String.join("\n2030-01-31T10:00:00.000Z ", "", "OUT old", "INFO stopped",
                "OUT \033[31mError\033[0m\033]0;title\007", "INFO ended: exited with code 1", "OUT old again");
        assertEquals(List.of("Error ]0;title "), LastLines.select(log, "app/0 failed 3 times in a row: exited with code 1"));
        assertEquals(List.of("old again"), LastLines.select(log, "app/0 was not healthy"));
        assertEquals(LastLines.MAX_LINES, LastLines.select("line\n".repeat(100), "").size());
    }
}
