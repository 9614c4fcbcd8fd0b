package io.lazuli.storage.workflow.hub;

import static io.lazuli.storage.workflow.hub.ScriptedWork.child;
import static io.lazuli.storage.workflow.hub.ScriptedWork.failure;
import static io.lazuli.storage.workflow.hub.ScriptedWork.kinds;
import static io.lazuli.storage.workflow.hub.ScriptedWork.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.HoldRequest;
import io.lazuli.storage.workflow.proto.Status;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A role is told of a limit and of a cancellation, so that it can compensate. */
class RoleLimitsTest {

    private static final String MEBIBYTE = "m".repeat(WorkflowLimits.MAX_PAYLOAD_BYTES);

    private final SimulatedHub hub = new SimulatedHub(Seeds.random());
    private final ScriptedWork role = new ScriptedWork(hub, ScriptedWork.ROLE);

    @Test
    void aFullHistoryKeepsTheLastResultAndHasRoomForCompensations() {
        role.start("order");
        role.answer("order", IntStream.range(0, 60).mapToObj(i -> task("read")).toArray(Action.Builder[]::new));
        role.lease("order", 49);
        IntStream.range(0, 50).forEach(step -> role.succeed("order", role.head("order").getExecution(), step, MEBIBYTE));

        List<String> seen = kinds(role.answer("order", task("refund")));

        assertEquals(1, Collections.frequency(seen, "LIMIT_EXCEEDED"));
        assertEquals(List.of(60), role.openTasks("order"), "no step begins whose result could not be kept");
        assertTrue(seen.containsAll(List.of("TASK_COMPLETED 31", "TASK_FAILED 49")), seen.toString());
        assertInstanceOf(HubReply.Rejected.class, role.signal("order", "more", ""));
        role.succeed("order", 60);
        assertEquals("TASK_COMPLETED 60", kinds(role.answer("order", failure("the limit"))).getLast());
    }

    @Test
    void anAnswerBeyondALimitIsNotRecordedAndASecondOneEndsTheWorkflow() {
        role.start("order");
        for (Status status : List.of(Status.RUNNING, Status.FAILED)) {
            role.answer("order", IntStream.range(0, 2 * WorkflowLimits.MAX_OPEN_STEPS).mapToObj(i -> task("read"))
                    .toArray(Action.Builder[]::new));
            assertEquals(List.of(status, List.of()), List.of(role.status("order"), role.openTasks("order")));
        }
    }

    @Test
    void aWorkflowWithAllItsStepsOpenCanStillCompensate() {
        role.start("order");
        role.answer("order", IntStream.range(0, WorkflowLimits.MAX_OPEN_STEPS).mapToObj(i -> role.timer(1_000_000))
                .toArray(Action.Builder[]::new));
        role.signal("order", "more", "");
        role.answer("order", role.timer(1_000_000));

        role.answer("order", task("refund"));

        assertEquals(1, role.openTasks("order").size());
    }

    @ParameterizedTest
    @ValueSource(ints = {36, 150})
    void tenThousandChildrenStartAtOnceUnlessTheirIdsAreTooLong(int idChars) {
        String id = "p".repeat(idChars);
        role.start(id);

        role.answer(id, IntStream.range(0, WorkflowLimits.MAX_OPEN_STEPS).mapToObj(i -> child(id + ":%012d".formatted(i)))
                .map(child -> child.setChild(child.getChild().toBuilder().setInput(Events.text("12345"))))
                .toArray(Action.Builder[]::new));

        assertEquals(idChars == 36 ? WorkflowLimits.MAX_OPEN_STEPS : 0, hub.workflow(id).steps.size());
        assertEquals(idChars != 36, role.head(id).getOverLimit());
    }

    @Test
    void aCancellationDuringTheFirstEpisodeIsNotLeftBehindItsHold() {
        role.start("order");
        Lease lease = role.lease("order", WorkToken.EPISODE);
        role.signal("order", Events.CANCEL_SIGNAL, "");

        hub.apply(Command.newBuilder().setId("order").setHold(HoldRequest.newBuilder().setToken(lease.token).setCode("code")));

        assertEquals(List.of("STARTED", "SIGNAL"), kinds(role.answer("order")));
    }

    @Test
    void theCodeThatHasHeldAWorkflowGetsItsCancellationBehindAFullInbox() {
        role.start("order");
        Lease lease = role.lease("order", WorkToken.EPISODE);
        hub.apply(Command.newBuilder().setId("order").setHold(HoldRequest.newBuilder().setToken(lease.token).setCode("code")));
        IntStream.range(0, WorkflowLimits.MAX_INBOX_EVENTS).forEach(i -> role.signal("order", "more", ""));
        assertNull(hub.lease(ScriptedWork.ROLE));

        role.signal("order", Events.CANCEL_SIGNAL, "");

        assertEquals(Events.CANCEL_SIGNAL, role.answer("order").getLast().getSignal().getName());
    }
}
