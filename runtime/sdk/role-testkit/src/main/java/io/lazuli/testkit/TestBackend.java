package io.lazuli.testkit;

import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowState.Status;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.support.workflow.WorkflowBackend;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The {@link TestHub} as a role reaches it, or as the test does. The test's calls settle the roles, and its waits move the time.
 */
final class TestBackend implements WorkflowBackend {

    private final TestClock clock;
    private final TestHub hub;
    /** Empty for the test. */
    private final Optional<TestContext> caller;

    TestBackend(TestCloud cloud, Optional<TestContext> caller) {
        this.clock = cloud.clock;
        this.hub = cloud.hub;
        this.caller = caller;
    }

    @Override
    public boolean start(String name, String id, String input) {
        synchronized (clock) {
            checkAlive();
            boolean absent = hub.find(id).isEmpty();
            if (absent) {
                hub.start(name, id, "", input);
            }
            settleForTest();
            return absent;
        }
    }

    @Override
    public void signal(String id, String name, String payload) {
        synchronized (clock) {
            checkAlive();
            hub.receive(hub.get(id), new HistoryEvent.Signaled(name, payload));
            settleForTest();
        }
    }

    @Override
    public Optional<Snapshot> get(String id) {
        synchronized (clock) {
            checkAlive();
            settleForTest();
            return hub.find(id).map(TestRun::snapshot);
        }
    }

    @Override
    public Optional<Snapshot> awaitEnd(String id, Duration timeout) {
        synchronized (clock) {
            if (caller.isEmpty()) {
                clock.advance(timeout, () -> isAbsentOr(id, status -> status.isFinished() || status == Status.HELD));
            } else {
                park(caller.get(), id, clock.after(timeout));
            }
            return get(id);
        }
    }

    private void park(TestContext context, String id, Instant end) {
        try {
            context.parkUntil(() -> isAbsentOr(id, Status::isFinished) ? Instant.MIN : end);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unknown("interrupted while waiting for the workflow '" + id + "'");
        }
        if (context.stopping() && !isAbsentOr(id, Status::isFinished)) {
            throw unknown("the instance stops while it waits for the workflow '" + id + "'");
        }
    }

    private boolean isAbsentOr(String id, Predicate<Status> reached) {
        return hub.find(id).map(run -> reached.test(run.status)).orElse(true);
    }

    private void checkAlive() {
        if (caller.filter(TestContext::hasCrashed).isPresent()) {
            throw unknown("the instance has crashed");
        }
    }

    private void settleForTest() {
        if (caller.isEmpty()) {
            clock.settle();
        }
    }

    private static WorkflowException unknown(String message) {
        return new WorkflowException(WorkflowException.Reason.OUTCOME_UNKNOWN, message);
    }
}
