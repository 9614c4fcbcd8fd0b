package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.ScalingApi.Rule;
import io.lazuli.api.fabric.ScalingApi.Scaling;
import io.lazuli.cli.deployment.StartJudge.Verdict;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StartJudgeTest {

    private static final Verdict UP = new Verdict.Up();
    private static final Verdict OPEN = new Verdict.Open(0);

    private final StartJudge judge = new StartJudge(StartJudge.Policy.DEFAULT);
    private String kind = "web";

    private Verdict look(long nowMillis, String state, int restarts, String error) {
        Deployment shop = new Deployment(
                "shop", "", 0, false, List.of(new Deployment.Role("app", kind, 1, 0, null)), null, null, null,
                null, null);
        return judge.judge(
                shop, List.of(new Instance(1, "shop", "app", 0, "node-1", 7L, state, restarts, 0, error, null, null, null)),
                nowMillis, nowMillis);
    }

    /** A role with a rule, whose instances have these states. */
    private Verdict lookAtScaled(long nowMillis, String mode, int min, int count, String... states) {
        Scaling scaling = new Scaling(mode, new Rule(min, 9, null, null, 20, null, null, null, null, 1_000), List.of());
        Deployment shop = new Deployment(
                "shop", "", 0, false, List.of(new Deployment.Role("app", kind, count, 0, null, null, scaling)), null, null, null,
                null, null);
        return judge.judge(shop, IntStream.range(0, states.length).mapToObj(index ->
                new Instance(1, "shop", "app", index, "node-1", 7L, states[index], 0, 0, "no room", null, null, null)).toList(),
                nowMillis, nowMillis);
    }

    @Test
    void instancesThatTheScalerAddsAreNeitherAwaitedNorAFailure() {
        assertEquals(OPEN, lookAtScaled(0, "following", 0, 3, "Starting", "Ready", "Pending"));
        assertEquals(OPEN, lookAtScaled(60_000, "following", 0, 3, "Starting", "Ready", "Pending"));
        assertEquals(UP, lookAtScaled(61_000, "following", 0, 9, "Ready", "Starting", "Pending"));
    }

    @Test
    void theFirstInstanceOfARuleIsAwaitedAndMayFail() {
        assertEquals(OPEN, lookAtScaled(0, "following", 0, 1));
        assertEquals("app/0 has failed: no room", why(lookAtScaled(1, "following", 0, 1, "Failed")));
    }

    @Test
    void aRoleThatHasGoneToZeroIsUp() {
        kind = "worker";
        assertEquals(new Verdict.Open(2_000), lookAtScaled(0, "following", 0, 1, "Ready"));
        assertEquals(UP, lookAtScaled(1_500, "following", 0, 0, "Stopping"));
    }

    @Test
    void theMinOfARuleIsAwaitedButNotForEver() {
        assertEquals(OPEN, lookAtScaled(0, "following", 2, 2, "Ready", "Starting"));
        assertEquals(OPEN, lookAtScaled(1_000, "following", 2, 1, "Ready"));
        assertTrue(why(lookAtScaled(1_000 + StartJudge.MAX_BELOW_MIN_MILLIS, "following", 2, 1, "Ready"))
                .startsWith("app has 1 of the 2 instances"));
    }

    @Test
    void aRuleThatDoesNotDecideChangesNoWait() {
        assertEquals(OPEN, lookAtScaled(0, "paused", 0, 2, "Ready", "Starting"));
        assertEquals(OPEN, lookAtScaled(1, "stopped", 1, 0, "Stopping"));
        assertEquals(UP, lookAtScaled(2, "held", 1, 0));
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
    void theWaitForAnotherRoleHasNoLimitOfItsOwn() {
        assertEquals(OPEN, look(0, "Pending", 0, Instance.AWAITS_ROLE + "db'"));
        assertEquals(OPEN, look(StartJudge.MAX_UNSTARTED_MILLIS, "Pending", 0, Instance.AWAITS_ROLE + "db'"));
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
