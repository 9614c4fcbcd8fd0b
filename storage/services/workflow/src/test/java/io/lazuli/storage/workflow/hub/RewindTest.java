package io.lazuli.storage.workflow.hub;

import static io.lazuli.storage.workflow.hub.ScriptedWork.child;
import static io.lazuli.storage.workflow.hub.ScriptedWork.end;
import static io.lazuli.storage.workflow.hub.ScriptedWork.failure;
import static io.lazuli.storage.workflow.hub.ScriptedWork.kinds;
import static io.lazuli.storage.workflow.hub.ScriptedWork.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Compensation;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Execution;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.SendSignal;
import io.lazuli.storage.workflow.proto.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a rewind undoes, and what it leaves. */
class RewindTest {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final Failure PASSING = Failure.newBuilder().setMessage("not yet").build();

    private final SimulatedHub hub = new SimulatedHub(Seeds.random());
    private final ScriptedWork sdk = new ScriptedWork(hub, ScriptedWork.SDK);
    private final ScriptedWork role = new ScriptedWork(hub, ScriptedWork.ROLE);

    @Test
    void onlyTheFailedStepRunsAgainAndTheExecutionKeepsItsId() {
        chargeAndFailToShip(sdk);
        sdk.answer("order", failure("no stock"));
        Head failed = sdk.head("order");

        assertEquals(HubReply.CHANGED, sdk.rewind("order"));

        assertEquals(List.of(Status.RUNNING, failed.getExecutionId(), List.of(1)),
                List.of(sdk.status("order"), sdk.head("order").getExecutionId(), sdk.openTasks("order")));
        assertEquals(HubReply.UNCHANGED, sdk.fail("order", failed.getExecution(), 1, PASSING), "a repeated failure is fenced");
        sdk.succeed("order", 1);
        assertEquals(List.of("STARTED", "TASK_SCHEDULED 0", "TASK_COMPLETED 0", "TASK_SCHEDULED 1", "REWOUND",
                "TASK_COMPLETED 1"), kinds(sdk.answer("order", end(Status.COMPLETED))));
        hub.apply(Command.newBuilder().setId("order").setPurge(Events.NOTHING));
        assertEquals(List.of("H", 0L), List.of(hub.tags(), hub.state.header.getBytes()));
    }

    @Test
    void aRefundedOrderNeverShips() {
        chargeAndFailToShip(sdk);
        sdk.answer("order", task("refund"));
        sdk.succeed("order", 2);
        sdk.answer("order", failure("no stock"));

        sdk.rewind("order");

        assertEquals(List.of(), sdk.openTasks("order"));
        assertTrue(kinds(sdk.answer("order", failure("no stock"))).containsAll(List.of("TASK_FAILED 1", "TASK_COMPLETED 2")));
    }

    @Test
    void aRefundThatHasFailedIsWhatRunsAgain() {
        chargeAndFailToShip(sdk);
        sdk.answer("order", task("refund"));
        sdk.fail("order", 2, "the bank is closed");
        sdk.answer("order", failure("the bank is closed"));

        sdk.rewind("order");

        assertEquals(List.of(2), sdk.openTasks("order"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStepThatHasLostAgainstItsTimeoutDoesNotRunAfterTheRefund(boolean failsLate) {
        sdk.start("order");
        sdk.answer("order", task("ship"), sdk.timer(HOUR_MILLIS));
        sdk.pass(HOUR_MILLIS);
        sdk.answer("order", task("refund"));
        if (failsLate) {
            sdk.fail("order", 0, "late");
        }
        sdk.succeed("order", 2);
        sdk.answer("order", failure("too late"));

        sdk.rewind("order");

        assertEquals(List.of(), sdk.openTasks("order"));
    }

    @Test
    void aTimeoutKeepsTheTimeThatWasLeftWhileItsStepRunsAgain() {
        sdk.start("order");
        sdk.answer("order", task("ship"), sdk.timer(HOUR_MILLIS));
        sdk.fail("order", 0, "no stock");
        sdk.answer("order", failure("no stock"));
        sdk.pass(24 * HOUR_MILLIS);

        sdk.rewind("order");
        sdk.pass(HOUR_MILLIS - 1_000);

        assertFalse(kinds(sdk.answer("order")).contains("TIMER_FIRED 1"));
        sdk.pass(1_000);
        assertTrue(kinds(sdk.answer("order")).contains("TIMER_FIRED 1"));
    }

    @Test
    void aStepThatSucceedsAfterTheFailureOrAfterTheRewindDoesNotRunAgain() {
        sdk.start("order");
        sdk.answer("order", task("a"), task("b"), task("c"), task("d"));
        long execution = sdk.head("order").getExecution();
        sdk.fail("order", 0, "broken");
        sdk.answer("order", failure("broken"));
        sdk.succeed("order", 1);
        sdk.succeed("order", 1);

        sdk.rewind("order");
        sdk.succeed("order", execution, 2, "");

        assertEquals(List.of(0, 3), sdk.openTasks("order"));
        assertEquals(List.of("REWOUND", "TASK_COMPLETED 1", "TASK_COMPLETED 2"), kinds(sdk.answer("order")).subList(5, 8));
    }

    @Test
    void aStepThatHasRunBesideOthersRunsAgainIfItsFailureHasEndedTheWorkflow() {
        sdk.start("order");
        sdk.answer("order", task("audit"), task("charge"));
        sdk.succeed("order", 1);
        sdk.answer("order", task("ship"));
        sdk.fail("order", 0, "no auditor");
        sdk.succeed("order", 2);
        sdk.answer("order", failure("Task failed: no auditor"));

        sdk.rewind("order");

        assertEquals(List.of(0), sdk.openTasks("order"));
    }

    @Test
    void afterABugTheLastEventsComeAgainInAFreshEpisode() {
        sdk.start("order");
        sdk.answer("order", task("charge"));
        sdk.succeed("order", 0);
        sdk.answer("order");
        sdk.signal("order", "approved", "");
        sdk.answer("order", failure("a bug"));

        sdk.rewind("order");

        assertEquals(2, sdk.head("order").getInboxCount());
        assertEquals(List.of("STARTED", "TASK_SCHEDULED 0", "REWOUND", "TASK_COMPLETED 0", "SIGNAL"),
                kinds(sdk.answer("order", task("ship"))));
    }

    @Test
    void aWorkflowWhoseLastEpisodeHasSentASignalGetsAnEpisodeWithoutEvents() {
        sdk.start("order");
        sdk.answer("order", Action.newBuilder().setSignal(
                SendSignal.newBuilder().setName("placed").setTarget(Execution.newBuilder().setId("other"))), failure("a bug"));

        sdk.rewind("order");

        assertEquals(List.of("STARTED", "SIGNAL_SENT 0", "REWOUND"), kinds(sdk.answer("order", task("ship"))));
        assertNull(hub.state.backlog.find("order", WorkToken.EPISODE));
    }

    @Test
    void failedChildrenGoOnWithTheirParentAndOthersTellTheirEnd() {
        sdk.start("order");
        sdk.answer("order", child("failed"), child("open"), child("late"), child("terminated"), child("purged"));
        sdk.answer("failed", child("grandchild"));
        sdk.answer("grandchild", task("ship"));
        sdk.fail("grandchild", 0, "no stock");
        List.of("grandchild", "failed", "purged").forEach(id -> sdk.answer(id, failure("no stock")));
        sdk.terminateWithDescendants("terminated");
        sdk.answer("order", failure("no stock"));
        sdk.answer("late", end(Status.COMPLETED));
        hub.apply(Command.newBuilder().setId("purged").setPurge(Events.NOTHING));

        sdk.rewind("order");

        assertEquals(List.of(0), sdk.openTasks("grandchild"));
        sdk.succeed("grandchild", 0);
        List.of("grandchild", "failed", "open").forEach(id -> sdk.answer(id, end(Status.COMPLETED)));
        assertEquals(List.of("CHILD_COMPLETED 2", "CHILD_FAILED 3", "CHILD_FAILED 4", "CHILD_COMPLETED 0", "CHILD_COMPLETED 1"),
                kinds(sdk.answer("order")).subList(7, 12));
    }

    @Test
    void aRoleIsRefusedOnceItHasBegunToCompensate() {
        chargeAndFailToShip(role);
        role.answer("order", task("refund"));
        role.fail("order", 2, "the bank is closed");
        role.answer("order", failure("no stock", Compensation.COMPENSATION_BEGUN));

        assertRefused("has begun to compensate", role.rewind("order"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRetriesOfOtherStepsDoNotKeepAFailure(boolean ofRole) {
        ScriptedWork work = ofRole ? role : sdk;
        work.start("order");
        work.answer("order", task("a"), task("b"));
        work.fail("order", 0, "a is down");
        work.fail("order", work.head("order").getExecution(), 1, PASSING);
        work.answer("order", work.timer(1));
        work.pass(5);
        work.answer("order", retryOf("b", 1));
        work.fail("order", 3, "b is down");
        work.answer("order", failure("a is down"));

        work.rewind("order");

        assertEquals(List.of(0, 3), work.openTasks("order"));
        assertEquals(List.of("STARTED", "TASK_SCHEDULED 0", "TASK_SCHEDULED 1", "TASK_FAILED 1", "TIMER_CREATED 2",
                "TIMER_FIRED 2", "TASK_SCHEDULED 3", "REWOUND"), kinds(work.answer("order")));
    }

    @Test
    void aFailureWhoseRetryIsStillToComeStays() {
        sdk.start("order");
        sdk.answer("order", task("a"), task("b"));
        sdk.fail("order", 0, "not yet");
        sdk.answer("order", sdk.timer(HOUR_MILLIS));
        sdk.fail("order", 1, "b is down");
        sdk.answer("order", failure("b is down"));

        sdk.rewind("order");

        assertEquals(List.of(1), sdk.openTasks("order"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryBehindTheRefundDoesNotShipEvenIfBothFailAlike(boolean ofRole) {
        ScriptedWork work = ofRole ? role : sdk;
        work.start("order");
        work.answer("order", task("ship"), task("check"));
        work.fail("order", 1, "fraud");
        work.answer("order", task("refund"));
        work.fail("order", work.head("order").getExecution(), 0, PASSING);
        work.answer("order", work.timer(1));
        work.pass(5);
        work.answer("order", retryOf("ship", 0));
        work.fail("order", 2, "no network");
        work.answer("order");
        work.fail("order", 4, "no network");
        work.answer("order", failure("no network"));

        work.rewind("order");

        assertEquals(List.of(2), work.openTasks("order"));
    }

    @Test
    void aStepThatHasTimedOutWithoutAnyEffectSinceGetsItsWholeTimeAgain() {
        sdk.start("order");
        sdk.answer("order", task("ship"), sdk.timer(HOUR_MILLIS));
        sdk.pass(HOUR_MILLIS);
        sdk.answer("order", failure("too late"));

        sdk.rewind("order");
        sdk.pass(HOUR_MILLIS - 1_000);

        assertEquals(List.of(0), sdk.openTasks("order"));
        assertEquals("REWOUND", kinds(sdk.answer("order")).getLast());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStepThatHasLostAgainstASignalBeforeABugDoesNotRunAtAnyRewind(boolean ofRole) {
        ScriptedWork work = ofRole ? role : sdk;
        work.start("order");
        work.answer("order", task("ship"));
        work.signal("order", "withdrawn", "");
        work.answer("order", failure("a bug"));

        work.rewind("order");
        String notRepeated = work.answer("order").getLast().getTaskFailed().getFailure().getMessage();
        work.signal("order", "more", "");
        work.answer("order", failure(notRepeated));
        work.rewind("order");

        assertEquals(List.of(), work.openTasks("order"));
    }

    @Test
    void aRefundThatRepeatsAnEarlierFailedCallIsNoRetry() {
        sdk.start("order");
        sdk.answer("order", task("release"));
        sdk.fail("order", 0, "nothing to release");
        sdk.answer("order", task("ship"));
        sdk.fail("order", 1, "no stock");
        sdk.answer("order", task("release"));
        sdk.succeed("order", 2);
        sdk.answer("order", failure("no stock"));

        sdk.rewind("order");

        assertEquals(List.of(), sdk.openTasks("order"));
    }

    @Test
    void aReplayThatFailsHalfwayStartsNoChildAgain() {
        sdk.start("order");
        sdk.answer("order", child("done"));
        sdk.answer("done", end(Status.COMPLETED));
        Lease lease = sdk.lease("order", WorkToken.EPISODE);
        hub.eventsOf(lease);
        hub.apply(Command.newBuilder().setId("order").setAnswer(EpisodeAnswer.newBuilder().setToken(lease.token)
                .addActions(child("done")).addActions(failure("the code differs").setId(1))));

        sdk.rewind("order");

        assertEquals(Status.COMPLETED, sdk.status("done"));
        assertEquals(List.of("STARTED", "CHILD_CREATED 0", "REWOUND", "CHILD_COMPLETED 0"), kinds(sdk.answer("order")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRoleThatHasFailedInTheReleaseBeforeGoesOnOnlyIfNoStepFollowedItsFailure(boolean refunded) {
        ScriptedWork old = new ScriptedWork(new SimulatedHub(Seeds.random(), false), ScriptedWork.ROLE);
        chargeAndFailToShip(old);
        if (refunded) {
            old.answer("order", task("refund"));
            old.succeed("order", 2);
        }
        old.answer("order", failure("no stock"));
        old.hub.upgrade();

        if (refunded) {
            assertRefused("may have run compensations", old.rewind("order"));
        } else {
            assertEquals(List.of(HubReply.CHANGED, List.of(1)), List.of(old.rewind("order"), old.openTasks("order")));
        }
    }

    @Test
    void onlyAFailedWorkflowIsRewound() {
        sdk.start("order");
        assertRefused("is Pending", sdk.rewind("order"));
        sdk.terminateWithDescendants("order");
        assertRefused("is Terminated", sdk.rewind("order"));
    }

    private static void chargeAndFailToShip(ScriptedWork work) {
        work.start("order");
        work.answer("order", task("charge"));
        work.succeed("order", 0);
        work.answer("order", task("ship"));
        work.fail("order", 1, "no stock");
    }

    private static Action.Builder retryOf(String name, int firstStep) {
        Action.Builder retry = task(name);
        retry.getTaskBuilder().putTags("firstStep", Integer.toString(firstStep));
        return retry;
    }

    private static void assertRefused(String words, HubReply reply) {
        assertTrue(assertInstanceOf(HubReply.Rejected.class, reply).message().contains(words), reply.toString());
    }
}
