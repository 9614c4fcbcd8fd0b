package io.lazuli.support.workflow;

import static io.lazuli.support.workflow.TestHistory.UNDO;
import static io.lazuli.support.workflow.TestHistory.WORK;
import static io.lazuli.support.workflow.TestHistory.failing;
import static io.lazuli.support.workflow.TestHistory.holding;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.CanceledException;
import io.lazuli.role.PermanentException;
import io.lazuli.role.StepFailedException;
import io.lazuli.role.Workflow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a workflow ends after an exception or a limit, and when it is held instead. */
class CourseTest {

    private static final HistoryEvent LIMIT = new HistoryEvent.LimitExceeded("too much");

    private final TestHistory history = new TestHistory("w");

    @Test
    void aBugHoldsUntilOtherCodeGoesOn() throws InterruptedException {
        WorkflowCode buggy = holding(charged(CourseTest::bug));
        charge(buggy);

        String reason = history.hold(buggy);

        assertTrue(reason.startsWith("the code has thrown IllegalStateException: a bug"), reason);
        assertEquals(List.of(new Action.Complete(1, null)), history.proceed(holding(charged(flow -> null))));
    }

    @Test
    void aCancellationEndsTheHoldWithTheCompensations() throws InterruptedException {
        WorkflowCode buggy = holding(charged(CourseTest::bug));
        charge(buggy).hold(buggy);

        history.cancel();

        assertInstanceOf(Action.Cancel.class, refund(buggy));
    }

    @Test
    void aLimitEndsTheHoldWithTheCompensations() throws InterruptedException {
        WorkflowCode buggy = holding(charged(CourseTest::bug));
        charge(buggy).hold(buggy);

        history.receive(LIMIT);

        assertInstanceOf(Action.Fail.class, refund(buggy));
    }

    @Test
    void compensationsThatHaveBegunWithoutTheKeyGoOnWithIt() throws InterruptedException {
        WorkflowCode without = failing(charged(CourseTest::bug));
        charge(without).proceed(without);

        Action end = history.complete(1).proceed(holding(charged(CourseTest::bug))).getFirst();

        assertFails(IllegalStateException.class.getName(), end);
    }

    @Test
    void aPermanentExceptionEndsAlsoAsACause() throws InterruptedException {
        WorkflowCode code = holding(charged(flow -> {
            throw new IOException(new PermanentException("no stock"));
        }));
        charge(code);

        assertFails(IOException.class.getName(), refund(code));
    }

    @Test
    void aPayloadThatIsTooLargeEnds() throws InterruptedException {
        WorkflowCode code = holding(charged(flow -> "x".repeat(Payloads.MAX_BYTES)));
        charge(code);

        assertFails(IllegalArgumentException.class.getName(), refund(code));
    }

    @Test
    void theFailureOfAStepEnds() throws InterruptedException {
        WorkflowCode code = holding(charged(flow -> flow.call(WORK, "ship")));
        charge(code).proceed(code);

        history.receive(new HistoryEvent.Failed(1, new Failure("E", "m", "", true)));

        assertFails(StepFailedException.class.getName(), refund(code));
    }

    @Test
    void aBugAfterACancellationEndsSinceNoSecondOneCould() throws InterruptedException {
        WorkflowCode code = holding(charged(flow -> {
            try {
                return flow.call(WORK, "ship");
            } catch (CanceledException e) {
                return bug(flow);
            }
        }));
        charge(code).cancel();

        assertFails(IllegalStateException.class.getName(), refund(code));
    }

    @Test
    void noLoopOfRetriesCatchesALimit() throws InterruptedException {
        WorkflowCode code = holding(charged(flow -> {
            while (true) {
                try {
                    return flow.call(WORK, "ship");
                } catch (RuntimeException e) {
                    flow.setCustomStatus("again");
                }
            }
        }));
        charge(code).receive(LIMIT);

        assertFails("LimitExceeded", refund(code));
    }

    @Test
    void afterALimitThousandsOfChildrenAreCanceledInTurnsAndThenItCompensates() throws InterruptedException {
        int children = 2_500;
        WorkflowCode code = failing(charged(flow -> flow.all(IntStream.range(0, children)
                .mapToObj(any -> flow.startChild(TestHistory.Scripted.class, null)).toList()).toString()));
        List<Action> starts = charge(code).proceed(code);
        history.receive(LIMIT);

        List<String> canceled = new ArrayList<>();
        for (int total : List.of(1_000, 2_000, children)) {
            for (Action action : history.proceed(code)) {
                if (action instanceof Action.SendSignal signal) {
                    canceled.add(signal.workflowId());
                } else {
                    history.receive(new HistoryEvent.TimerFired(assertInstanceOf(Action.CreateTimer.class, action).step()));
                }
            }
            assertEquals(total, canceled.size());
        }
        starts.forEach(start -> history.receive(new HistoryEvent.Failed(start.step(), new Failure("Canceled", "", "", true))));

        assertEquals(starts.stream().map(start -> ((Action.StartChild) start).workflowId()).toList(), canceled);
        assertFails("LimitExceeded", refund(code));
    }

    @Test
    void aCompensationWhoseInputTheHistoryHasNotKeptIsNamed() throws InterruptedException {
        WorkflowCode code = failing(flow -> flow.start(WORK, "book").compensateWith(UNDO).get());
        history.proceed(code);
        history.receive(LIMIT).receive(new HistoryEvent.Failed(0, new Failure("ResultNotKept", "no room", "", true)));

        Action.Fail end = assertInstanceOf(Action.Fail.class, history.proceed(code).getFirst());

        assertTrue(end.failure().message().endsWith("no room for the result of the step 'work'"), end.toString());
    }

    private static TestHistory.Code charged(TestHistory.Code rest) {
        return flow -> {
            flow.compensateWith(UNDO, flow.call(WORK, "charge"));
            return rest.run(flow);
        };
    }

    private static String bug(Workflow flow) {
        throw new IllegalStateException("a bug in " + flow.id());
    }

    private TestHistory charge(WorkflowCode code) throws InterruptedException {
        history.proceed(code);
        return history.complete(0);
    }

    /** Returns the end that follows. */
    private Action refund(WorkflowCode code) throws InterruptedException {
        Action.ScheduleTask undo = assertInstanceOf(Action.ScheduleTask.class, history.proceed(code).getFirst());
        assertEquals("flow.undo", undo.name());
        return history.complete(undo.step()).proceed(code).getFirst();
    }

    private static void assertFails(String type, Action end) {
        Action.Fail fail = assertInstanceOf(Action.Fail.class, end);
        assertEquals(type, fail.failure().type());
        assertTrue(fail.compensated());
    }
}
