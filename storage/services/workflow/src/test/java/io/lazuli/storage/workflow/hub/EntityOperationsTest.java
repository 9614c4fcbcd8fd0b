package io.lazuli.storage.workflow.hub;

import static io.lazuli.storage.workflow.hub.ScriptedEntities.call;
import static io.lazuli.storage.workflow.hub.ScriptedEntities.signal;
import static io.lazuli.storage.workflow.hub.ScriptedWork.end;
import static io.lazuli.storage.workflow.hub.ScriptedWork.failure;
import static io.lazuli.storage.workflow.hub.ScriptedWork.kinds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.OperationAction;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.SignalAction;
import io.lazuli.storage.workflow.proto.Status;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EntityOperationsTest {

    private static final String A = "@log@a";
    private static final String B = "@log@b";

    private final SimulatedHub hub = new SimulatedHub(Seeds.random());
    private final ScriptedEntities entities = new ScriptedEntities(hub);
    private final ScriptedWork flows = entities.flows;

    @Test
    void aFailedBatchCommitsNothingAndAnAnswerWithoutStateLeavesNoRow() {
        entities.send(A, "one", 0);
        entities.drain(A);
        entities.send(A, "two", 0);

        entities.complete(A, entities.run(A).clearState().setFailure(Events.failure("E", "no memory")));
        assertEquals("E: no memory", hub.entity(A).head.getLastFault().getMessage());
        assertEquals("one two", entities.drain(A));

        entities.send(A, "delete", 0);
        entities.complete(A, entities.run(A).clearState());
        assertEquals("H", hub.tags());
        assertEquals(0, hub.state.header.getBytes());
    }

    @Test
    void aBatchWhoseAnswerIsLostIsOfferedAgainWithMoreTime() {
        entities.send(A, "once", 0);
        BatchAnswer.Builder lost = entities.run(A);

        assertEquals(10, minutesUntilGivenUp(lost.getToken()));
        assertEquals(20, minutesUntilGivenUp(entities.run(A).getToken()));

        assertEquals(HubReply.UNCHANGED, entities.complete(A, lost));
        assertEquals("once", entities.drain(A));
    }

    @Test
    void batchesGrowSlowlyAfterAnAnswerThatHasNotArrived() {
        for (int i = 0; i < OperationBatch.MAX_OPERATIONS; i++) {
            entities.send(A, "large", 0);
        }
        hub.state.backlog.release(flows.lease(A, WorkToken.EPISODE), false);

        for (int size : List.of(64, 64, 128)) {
            BatchAnswer.Builder answer = entities.run(A);
            assertEquals(size, answer.getResultsCount());
            entities.complete(A, answer);
        }
    }

    @Test
    void overdueSignalsRunInTheOrderOfTheirTimes() {
        entities.send(A, "early", 600_000);
        flows.pass(590_000);
        entities.send(A, "late", 20_000);
        assertEquals("", entities.drain(A));

        hub.restart();
        flows.pass(60_000);

        assertEquals("early late", entities.drain(A));
    }

    @Test
    void anAnswerToAnEarlierRoundIsDropped() {
        entities.begin("loop", call(A, "first"), end(Status.CONTINUED_AS_NEW));
        flows.answer("loop", call(B, "second"));

        assertEquals("first", entities.drain(A));

        assertEquals(0, flows.head("loop").getInboxCount());
    }

    @Test
    void aFailingReplayDoesNotSendItsMessagesAgain() {
        entities.begin("order", signal(A, "once"), call(A, "twice"));
        entities.drain(A);
        Lease lease = flows.lease("order", WorkToken.EPISODE);
        hub.eventsOf(lease);

        hub.apply(Command.newBuilder().setId("order").setAnswer(EpisodeAnswer.newBuilder().setToken(lease.token)
                .addActions(signal(A, "once")).addActions(call(A, "twice").setId(1)).addActions(failure("bug").setId(2))));
        flows.pass(0);

        assertEquals("once twice", entities.drain(A));
    }

    @Test
    void aRewindRepeatsAFailedCallAndAwaitsAnUnansweredOne() {
        entities.begin("order", signal(A, "once"), call(A, "fail"), call(B, "slow"));
        entities.drain(A);
        flows.answer("order", failure("it has failed"));

        assertEquals(HubReply.CHANGED, flows.rewind("order"));
        entities.complete(A, entities.run(A).setResults(0, OperationResult.getDefaultInstance()));

        assertEquals(List.of("once", "slow"), List.of(entities.drain(A), entities.drain(B)));
        assertEquals(List.of("STARTED", "ENTITY_SIGNALED 0", "ENTITY_CALLED 1", "ENTITY_CALLED 2", "REWOUND",
                "ENTITY_COMPLETED 1", "ENTITY_COMPLETED 2"), kinds(flows.answer("order")));
    }

    @Test
    void aCallThatFailsAfterTheRewindIsAnswered() {
        entities.begin("order", call(A, "fail"), failure("bug"));
        flows.rewind("order");

        entities.drain(A);

        assertEquals("ENTITY_FAILED 0", kinds(flows.answer("order")).getLast());
    }

    @Test
    void aFullInboxRefusesClientsButLosesNoMessageOfAWorkflow() {
        for (int i = 0; i < WorkflowLimits.MAX_ENTITY_INBOX_OPERATIONS; i++) {
            assertEquals(HubReply.CHANGED, entities.send(A, "fail", 0));
        }

        assertEquals(Reason.LIMIT, assertInstanceOf(HubReply.Rejected.class, entities.send(A, "client", 0)).reason());
        entities.begin("order", signal(A, "mailed"));

        assertEquals("mailed", entities.drain(A));
        assertEquals(WorkflowLimits.MAX_ENTITY_INBOX_OPERATIONS, hub.state.header.getEntities().getFailedSignals());
    }

    @Test
    void aFullHubRefusesClientsAndThrottlesAFanOutWithoutStoppingIt() {
        entities.send(A, "spread", 0);
        hub.state.header.getEntitiesBuilder().setWaitingOperations(WorkflowLimits.MAX_WAITING_OPERATIONS);
        OperationAction toB =
                OperationAction.newBuilder().setSignal(SignalAction.newBuilder().setId(B).setOperation("x")).build();
        assertEquals(Hub.BUSY, entities.send(B, "client", 0));

        long throttled = Stream.generate(() -> entities.complete(A, entities.run(A).addActions(toB).addActions(toB))).limit(99)
                .takeWhile(HubReply.UNCHANGED::equals).count();

        assertEquals(10, throttled);
        assertEquals("x x", entities.drain(B));
    }

    /** The worker stays connected, and its session lists the token. */
    private long minutesUntilGivenUp(String token) {
        HubRequest.Sync sync = new HubRequest.Sync("", null, ScriptedEntities.WORKER, List.of(token), 0);
        Duration passed = Duration.ZERO;
        while (passed.toHours() == 0 && hub.state.backlog.sync(sync, 0).isEmpty()) {
            hub.state.backlog.tick();
            passed = passed.plusMillis(Backlog.TICK_MILLIS);
        }
        return passed.toMinutes();
    }
}
