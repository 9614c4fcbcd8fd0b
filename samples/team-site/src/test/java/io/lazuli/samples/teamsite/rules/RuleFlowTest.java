package io.lazuli.samples.teamsite.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.WorkflowRef;
import io.lazuli.role.WorkflowState;
import io.lazuli.testkit.TestCloud;
import io.lazuli.testkit.TestWorkflows;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The workflow and the schedule of an approval, in a time that the test moves. */
class RuleFlowTest {

    private static final Duration YEAR = Duration.ofDays(365);

    /** Stands for the database: a run that asks for approval, and calls a webhook if it gets that. */
    private final class OneRun implements RunSteps {

        private final List<String> happened = new CopyOnWriteArrayList<>();
        private final Instant askedAt = cloud.now();
        private volatile Action.Ask ask = asking(new Span(3, Span.Unit.DAYS), new Span(1, Span.Unit.DAYS));
        private volatile Instant remindAt;
        private volatile boolean approved;
        private volatile boolean ended;
        private final AtomicInteger failures = new AtomicInteger();

        @Override
        public Next advance(String workflowId) {
            if (ended || approved) {
                return ended ? new End() : new Call(1);
            }
            Instant now = cloud.now();
            Approval approval = new Approval(1, 1, "ada", askedAt,
                    remindAt == null ? Approval.nextReminder(ask, askedAt, askedAt) : remindAt,
                    askedAt.plus(ask.deadline().duration()), Verdict.NONE);
            Approval.Due due = approval.due(now);
            if (due != Approval.Due.NOTHING) {
                note(due.name());
            }
            ended = due == Approval.Due.DEADLINE;
            remindAt = Approval.nextReminder(ask, askedAt, now);
            return ended ? new End() : new Wait(Duration.between(now, remindAt));
        }

        @Override
        public void call(String workflowId, Call call) {
            if (!ended) {
                note("CALL");
                if (failures.getAndDecrement() > 0) {
                    throw new IllegalStateException("The webhook answered 503.");
                }
                ended = true;
            }
        }

        @Override
        public void giveUp(String workflowId, Call call) {
            note("GIVE UP");
            ended = true;
        }

        private void note(String what) {
            happened.add(what + " " + Duration.between(askedAt, cloud.now()));
        }
    }

    @AutoClose
    private final TestCloud cloud = new TestCloud();
    private final OneRun run = new OneRun();
    private final TestWorkflows<Void, Void> flows = cloud.role("rules").startWorkflows(new RuleFlow(run));
    private final WorkflowRef<Void, Void> flow = flows.ref("run-1");

    private static Action.Ask asking(Span deadline, Span reminder) {
        return new Action.Ask(When.ALWAYS, Who.AUTHOR, deadline, reminder);
    }

    @Test
    void remindersComeUntilTheDeadlineThoughTheRoleCrashesAndNewsArrive() {
        Dispatcher.wake(flow, true);
        cloud.advance(Duration.ofHours(30));
        flows.crash();
        Dispatcher.wake(flow, true);
        TestWorkflows<Void, Void> next = cloud.role("rules").startWorkflows(new RuleFlow(run)).runStepsTwice();
        flow.await(YEAR);
        assertEquals(List.of("REMINDER PT24H", "REMINDER PT48H", "DEADLINE PT72H"), run.happened);
        next.replayFromEveryStep("run-1");
    }

    @Test
    void withoutRemindersOnlyTheDeadlineComes() {
        run.ask = asking(new Span(5, Span.Unit.MINUTES), new Span(0, Span.Unit.DAYS));
        Dispatcher.wake(flow, true);
        flow.await(YEAR);
        assertEquals(List.of("DEADLINE PT5M"), run.happened);
    }

    @Test
    void anAnswerEndsTheRemindersAtOnce() {
        Dispatcher.wake(flow, true);
        cloud.advance(Duration.ofHours(25));
        run.approved = true;
        assertTrue(Dispatcher.wake(flow, true));
        flow.await(YEAR);
        assertEquals(List.of("REMINDER PT24H", "CALL PT25H"), run.happened);
    }

    @Test
    void aNewWorkflowTakesOverAndMissedRemindersBecomeOne() {
        Dispatcher.wake(flow, true);
        flows.terminate("run-1");
        cloud.advance(Duration.ofHours(50));
        assertFalse(Dispatcher.wake(flow, true));
        Dispatcher.wake(flows.ref("run-2"), true);
        flows.ref("run-2").await(YEAR);
        assertEquals(List.of("REMINDER PT50H", "DEADLINE PT72H"), run.happened);
    }

    @Test
    void aRunThatHasEndedEndsItsWorkflowAndGetsNoNewOne() {
        Dispatcher.wake(flow, true);
        run.ended = true;
        Dispatcher.wake(flow, false);
        assertEquals(WorkflowState.Status.COMPLETED, flow.state().orElseThrow().status());
        Dispatcher.wake(flows.ref("run-2"), false);
        assertEquals(Optional.empty(), flows.ref("run-2").state());
    }

    @Test
    void aWebhookIsTriedWithGrowingPausesAndThenGivenUp() {
        run.approved = true;
        run.failures.set(Integer.MAX_VALUE);
        Dispatcher.wake(flow, true);
        flow.await(YEAR);
        assertEquals(List.of("CALL PT0S", "CALL PT4S", "CALL PT12S"), run.happened.subList(0, 3));
        assertEquals(List.of("GIVE UP PT4H8M12S"), run.happened.stream().skip(RuleFlow.WEBHOOK_ATTEMPTS).toList());
    }
}
