package io.lazuli.storage.workflow.hub;

import static io.lazuli.storage.workflow.hub.ScriptedEntities.call;
import static io.lazuli.storage.workflow.hub.ScriptedEntities.lock;
import static io.lazuli.storage.workflow.hub.ScriptedEntities.signal;
import static io.lazuli.storage.workflow.hub.ScriptedEntities.unlock;
import static io.lazuli.storage.workflow.hub.ScriptedWork.end;
import static io.lazuli.storage.workflow.hub.ScriptedWork.failure;
import static io.lazuli.storage.workflow.hub.ScriptedWork.kinds;
import static io.lazuli.storage.workflow.hub.ScriptedWork.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.Start;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CriticalSectionsTest {

    private static final String A = "@log@a";
    private static final String B = "@log@b";

    private final SimulatedHub hub = new SimulatedHub(Seeds.random());
    private final ScriptedEntities entities = new ScriptedEntities(hub);
    private final ScriptedWork flows = entities.flows;

    @Test
    void aLockComesBehindEarlierOperationsAndAdmitsOnlyItsHolder() {
        entities.send(A, "before", 0);
        entities.begin("holder", lock(B, "@LOG@a", A));
        entities.begin("stranger", call(A, "later"));
        assertEquals("", entities.holder(A));

        assertEquals("before", entities.drain(A));
        assertEquals("LOCK_GRANTED 0", kinds(flows.answer("holder", call(A, "own"))).getLast());
        assertEquals("before own", entities.drain(A));
        flows.answer("holder", unlock(A), unlock(B));

        assertEquals("before own later", entities.drain(A));
        assertNull(hub.entity(B).head);
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPLETED", "FAILED", "CONTINUED_AS_NEW", "TERMINATED"})
    void aLockEndsWithItsHolderWhoseLastCallStillRunsFirst(Status status) {
        entities.begin("holder", lock(A));
        entities.begin("next", signal(A, "waiting"), lock(A));
        hub.restart();

        if (status == Status.TERMINATED) {
            flows.answer("holder", call(A, "last"));
            flows.terminateWithDescendants("holder");
        } else {
            flows.answer("holder", call(A, "last"), end(status));
        }

        assertEquals("last waiting", entities.drain(A));
        assertEquals("next", entities.holder(A));
    }

    @Test
    void aHalfGrantedRequestEndsWhenItsWorkflowIsReplaced() {
        entities.begin("first", lock(B));
        entities.begin("second", lock(A, B));
        assertEquals("second", entities.holder(A));

        hub.apply(Command.newBuilder().setId("second")
                .setStart(Start.newBuilder().setStarted(Started.newBuilder().setName("flow")).addReplaceable(Status.RUNNING)));
        flows.pass(0);

        assertEquals("", entities.holder(A));
        assertEquals(0, hub.entity(B).head.getLockRequests());
    }

    @Test
    void aLockThatComesAfterItsWorkflowWasPurgedIsGivenBack() {
        hub.apply(EntityMail.lock(A, Parent.newBuilder().setId("gone").setExecution(1).build()));
        assertEquals("gone", entities.holder(A));

        flows.pass(0);

        assertEquals("H", hub.tags());
    }

    @Test
    void aWorkflowThatHasFailedUnderALockIsNotRewound() {
        entities.begin("keeps", lock(A));
        flows.answer("keeps", failure("bug"));
        entities.begin("unlocks", lock(A));
        flows.answer("unlocks", unlock(A), failure("bug"));

        for (String id : List.of("keeps", "unlocks")) {
            assertTrue(assertInstanceOf(HubReply.Rejected.class, flows.rewind(id)).message().contains("critical section"));
        }
    }

    @Test
    void aRewindBehindASectionLocksNothingAgain() {
        entities.begin("order", lock(A));
        flows.answer("order", unlock(A), task("ship"));
        flows.fail("order", 2, "closed");
        flows.answer("order", failure("closed"));

        assertEquals(HubReply.CHANGED, flows.rewind("order"));

        assertEquals(List.of(2), flows.openTasks("order"));
        assertEquals("", entities.holder(A));
    }
}
