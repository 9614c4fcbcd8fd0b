package io.lazuli.storage.workflow.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Execution;
import io.lazuli.storage.workflow.proto.ScheduleTask;
import io.lazuli.storage.workflow.proto.SendSignal;
import io.lazuli.storage.workflow.proto.Start;
import io.lazuli.storage.workflow.proto.Started;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a hub does only for the workflows of roles. */
class RoleWorkTest {

    private static final WorkerProfile ROLE = new WorkerProfile(
            "", List.of(new WorkerProfile.Filter(true, "order", List.of())), 1, 1, true, false, "code", false, true, "");

    private final SimulatedHub hub = new SimulatedHub(Seeds.random());

    @Test
    void aWorkerWithoutFiltersGetsOnlyTheWorkOfPrograms() {
        start("of role", "Order");
        start("of program", "orders");
        hub.state.backlog.reserve(Reserved.ALL);
        assertNull(hub.lease());

        hub.state.backlog.reserve(new Reserved(false, List.of("order")));
        Lease program = hub.lease();
        assertEquals("of program", program.work.key.id());
        answer(program, Stream.of("order.charge", "orders.charge")
                .map(name -> Action.newBuilder().setTask(ScheduleTask.newBuilder().setName(name))).toList());
        assertEquals("orders.charge", hub.lease().work.lane.key.name());
        assertNull(hub.lease());

        hub.state.backlog.leave(null);
        assertEquals("of role", hub.lease(ROLE).work.key.id());
    }

    @Test
    void aRoleCancelsItsChildButNoOtherWorkflowWithSuchAnId() {
        start("taken", "other");
        start("parent", "order");
        answer(hub.lease(ROLE), Stream.of("taken", "free").flatMap(id -> Stream.of(
                Action.newBuilder().setChild(Child.newBuilder().setName("other").setId(id)),
                Action.newBuilder().setSignal(SendSignal.newBuilder().setName(Events.CANCEL_SIGNAL)
                        .setTarget(Execution.newBuilder().setId(id))))).toList());
        while (hub.deliverMail()) {
            hub.forget("parent");
        }
        assertEquals(1, hub.workflow("taken").head.getInboxCount());
        assertEquals(2, hub.workflow("free").head.getInboxCount());
    }

    private void start(String id, String name) {
        hub.apply(Command.newBuilder().setId(id).setStart(Start.newBuilder().setStarted(Started.newBuilder().setName(name))));
    }

    private void answer(Lease lease, List<Action.Builder> actions) {
        hub.eventsOf(lease);
        EpisodeAnswer.Builder answer = EpisodeAnswer.newBuilder().setToken(lease.token);
        actions.forEach(action -> answer.addActions(action.setId(answer.getActionsCount())));
        assertEquals(HubReply.CHANGED, hub.apply(Command.newBuilder().setId(lease.work.key.id()).setAnswer(answer)));
    }
}
