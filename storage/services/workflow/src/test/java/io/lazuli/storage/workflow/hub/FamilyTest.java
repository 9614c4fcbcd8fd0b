package io.lazuli.storage.workflow.hub;

import static io.lazuli.storage.workflow.hub.ScriptedWork.child;
import static io.lazuli.storage.workflow.hub.ScriptedWork.end;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Round;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.Trace;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parents, children and rounds. */
class FamilyTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTerminateReachesDescendantsOfFinishedChildrenAndEarlierRoundsButNoStranger(boolean begunAfterUpgrade) {
        ScriptedWork work = new ScriptedWork(new SimulatedHub(Seeds.random(), begunAfterUpgrade), ScriptedWork.SDK);
        work.start("root");
        work.answer("root", child("of the former root"), end(Status.COMPLETED));
        work.start("root");
        work.answer("root", child("of round 1"), child("reused"), end(Status.CONTINUED_AS_NEW));
        work.answer("reused", end(Status.COMPLETED));
        work.start("reused");
        work.answer("reused", child("of the stranger"));
        work.answer("root", child("finished"));
        work.answer("finished", child("grandchild"), end(Status.COMPLETED));
        work.hub.upgrade();

        work.terminateWithDescendants("root");
        work.hub.backfill();
        work.pass(1_000);

        assertEquals(List.of("root", "of round 1", "grandchild"),
                Stream.of("root", "of the former root", "of round 1", "reused", "of the stranger", "finished", "grandchild")
                        .filter(id -> work.status(id) == Status.TERMINATED).toList());
    }

    @Test
    void theIndexGetsOldWorkflowsButNoneThatIsPurgedMeanwhile() {
        ScriptedWork work = new ScriptedWork(new SimulatedHub(Seeds.random(), false), ScriptedWork.SDK);
        SimulatedHub hub = work.hub;
        IntStream.range(0, 1_200).forEach(i -> work.start("old " + i));
        work.terminateWithDescendants("old 0");
        assertFalse(hub.tags().contains("t"), "the form waits for its level");
        hub.upgrade();

        RowPage first = Blocking.await(hub.rows.page(hub.state.terms.beginPage().orElseThrow()));
        hub.apply(Command.newBuilder().setId("old 0").setPurge(Events.NOTHING));
        hub.state.terms.read(first);
        hub.state.terms.addNext();
        hub.state.terms.addNext();
        work.start("new");
        hub.restart();
        hub.backfill();

        assertTrue(hub.state.header.getIndexed());
        assertEquals(1_200, hub.tags().chars().filter(tag -> tag == HubRows.TERM).count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachRoundHasTheParentAndTheTraceAndTheLastTenHaveTheirTimes(boolean begunAfterUpgrade) {
        ScriptedWork work = new ScriptedWork(new SimulatedHub(Seeds.random(), begunAfterUpgrade), ScriptedWork.SDK);
        work.start("root");
        Action.Builder loop = child("loop");
        loop.getChildBuilder().setTrace(Trace.newBuilder().setParent("00-trace-01"));
        work.answer("root", loop);
        Started first = work.answer("loop", end(Status.CONTINUED_AS_NEW)).getLast().getStarted();

        for (int round = 0; round < 11; round++) {
            work.hub.upgrade();
            Started next = work.answer("loop", end(Status.CONTINUED_AS_NEW)).getLast().getStarted();
            assertEquals(List.of(first.getParent(), first.getTrace()), List.of(next.getParent(), next.getTrace()));
        }

        assertEquals("flow", first.getParent().getName().getValue());
        List<Round> rounds = work.head("loop").getRoundsList();
        assertEquals(WorkflowLimits.MAX_ROUNDS, rounds.size());
        assertEquals(work.head("loop").getRoundMillis(), rounds.getLast().getEndedMillis());
        assertEquals(rounds.get(0).getEndedMillis(), rounds.get(1).getStartedMillis());
    }
}
