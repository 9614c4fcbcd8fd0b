package io.lazuli.testkit;

import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowState.Status;
import io.lazuli.support.workflow.Action;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.Episode;
import io.lazuli.support.workflow.Failure;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.support.workflow.Task;
import io.lazuli.support.workflow.TaskOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Stands for the hub of the deployment. The caller of each method holds the clock's monitor. */
final class TestHub {

    /**
     * An attempt of a step that has no outcome yet.
     *
     * @param refusals the instances that cannot read its input, with their reasons
     */
    record OpenTask(TestRun run, Task task, Map<TestInstance, String> refusals) {}

    private final TestClock clock;
    private final Map<String, TestRun> runs = new LinkedHashMap<>();
    /** Those with an inbox that no instance has, in the order in which they got it. */
    private final Set<TestRun> awake = new LinkedHashSet<>();
    private final List<OpenTask> waitingTasks = new ArrayList<>();
    private int executions;

    TestHub(TestClock clock) {
        this.clock = clock;
    }

    Optional<TestRun> find(String id) {
        return Optional.ofNullable(runs.get(id));
    }

    TestRun get(String id) {
        return find(id).orElseThrow(
                () -> new WorkflowException(WorkflowException.Reason.NOT_FOUND, "there is no workflow '" + id + "'"));
    }

    void throwUnseenHold() {
        for (TestRun run : runs.values()) {
            if (run.status == Status.HELD && !run.holdSeen) {
                run.holdSeen = true;
                throw new AssertionError("the workflow '" + run.id + "' is held: " + run.problem);
            }
        }
        for (OpenTask open : waitingTasks) {
            if (!open.refusals().isEmpty()) {
                waitingTasks.remove(open);
                throw new AssertionError(open.refusals().values().iterator().next());
            }
        }
    }

    /** Replaces what has the id. */
    TestRun start(String name, String id, String version, String input) {
        TestRun run = new TestRun(name, id, "execution-" + ++executions, version, input, clock.millis());
        runs.put(id, run);
        receive(run, new HistoryEvent.Started(version, input));
        return run;
    }

    void receive(TestRun run, HistoryEvent event) {
        if (!run.status.isFinished()) {
            run.inbox.add(event);
            if (cancels(event)) {
                // It ends the hold after an exception, so the same code gets the workflow again.
                run.heldBy.clear();
            }
            wake(run);
        }
    }

    /** Offers the held workflows again, because a new instance may have the code or the child that they lack. */
    void endHolds() {
        runs.values().stream().filter(run -> !run.heldBy.isEmpty()).forEach(run -> {
            run.heldBy.clear();
            wake(run);
        });
    }

    Optional<TestRun> nextEpisode(String name, TestInstance worker) {
        return awake.stream().filter(run -> run.name.equals(name) && !run.heldBy.contains(worker)).findFirst();
    }

    Episode take(TestRun run) {
        awake.remove(run);
        run.taken = true;
        List<HistoryEvent> fresh = new ArrayList<>(List.of(new HistoryEvent.EpisodeStarted(clock.millis())));
        fresh.addAll(run.inbox);
        return new Episode(run.id, run.executionId, List.copyOf(run.past), List.copyOf(fresh), true);
    }

    /** Follows each {@link #take(TestRun)}, with or without a decision. */
    void release(TestRun run) {
        run.taken = false;
        wake(run);
    }

    void decide(TestRun run, Episode episode, Decision decision, TestInstance worker) {
        if (run.status.isFinished()) {
            return;
        }
        switch (decision) {
            case Decision.Hold hold -> {
                if (run.inbox.stream().skip(episode.fresh().size() - 1L).noneMatch(TestHub::cancels)) {
                    run.heldBy.add(worker);
                }
                run.status = Status.HELD;
                run.problem = hold.reason();
                run.holdSeen = false;
            }
            case Decision.Proceed proceed -> {
                run.record(episode, proceed);
                proceed.actions().forEach(action -> act(run, action));
            }
        }
    }

    Optional<OpenTask> nextTask(Predicate<String> served, TestInstance worker) {
        return waitingTasks.stream().filter(open -> served.test(open.task().name()) && !open.refusals().containsKey(worker))
                .findFirst();
    }

    void take(OpenTask open) {
        waitingTasks.remove(open);
    }

    /** The attempt has left no outcome, and runs again. */
    void release(OpenTask open) {
        if (!open.run().status.isFinished()) {
            clock.change(() -> waitingTasks.addFirst(open));
        }
    }

    void complete(OpenTask open, TaskOutcome outcome, TestInstance worker) {
        int step = open.task().step();
        switch (outcome) {
            case TaskOutcome.Completed completed -> receive(open.run(), new HistoryEvent.Completed(step, completed.result()));
            case TaskOutcome.Failed failed -> receive(open.run(), new HistoryEvent.Failed(step, failed.failure()));
            case TaskOutcome.Abandoned abandoned -> {
                open.refusals().put(worker, abandoned.reason());
                release(open);
            }
        }
    }

    void terminate(TestRun run) {
        if (!run.status.isFinished()) {
            fail(run, Status.TERMINATED,
                    new Failure("Terminated", "the workflow " + run.id + " has ended as Terminated", "", true));
            run.problem = "";
        }
    }

    private void wake(TestRun run) {
        clock.change(() -> {
            if (!run.taken && !run.inbox.isEmpty() && !run.status.isFinished()) {
                awake.add(run);
            }
        });
    }

    private void act(TestRun run, Action action) {
        switch (action) {
            case Action.ScheduleTask task -> {
                run.past.add(new HistoryEvent.TaskScheduled(task.step(), task.name()));
                Task attempt = new Task(run.id, run.executionId, task.step(), task.name(), task.input(), task.tags());
                clock.change(() -> waitingTasks.add(new OpenTask(run, attempt, new LinkedHashMap<>())));
            }
            case Action.CreateTimer timer -> beginTimer(run, timer);
            case Action.StartChild child -> beginChild(run, child);
            case Action.SendSignal signal -> send(run, signal);
            case Action.Complete complete -> {
                end(run, Status.COMPLETED);
                run.result = complete.result();
                run.parent.ifPresent(parent -> receive(parent.run(), new HistoryEvent.Completed(parent.step(), run.result)));
            }
            case Action.Fail fail -> fail(run, Status.FAILED, fail.failure());
            case Action.Cancel cancel -> fail(run, Status.CANCELED, cancel.failure());
            case Action.ContinueAsNew next -> continueAsNew(run, next);
        }
    }

    private static boolean cancels(HistoryEvent event) {
        return event instanceof HistoryEvent.Signaled signal && signal.name().equals(HistoryEvent.Signaled.CANCEL);
    }

    private void send(TestRun run, Action.SendSignal signal) {
        run.past.add(new HistoryEvent.SignalSent(signal.step(), signal.name()));
        find(signal.workflowId()).filter(receiver -> isMeant(receiver, run, signal))
                .ifPresent(receiver -> receive(receiver, new HistoryEvent.Signaled(signal.name(), signal.payload())));
    }

    /** The id of a child may belong to another workflow, which its parent must not cancel. */
    private static boolean isMeant(TestRun receiver, TestRun sender, Action.SendSignal signal) {
        return !signal.name().equals(HistoryEvent.Signaled.CANCEL)
                || receiver.parent.filter(parent -> parent.run() == sender).isPresent();
    }

    private void beginTimer(TestRun run, Action.CreateTimer timer) {
        run.past.add(new HistoryEvent.TimerCreated(timer.step()));
        Runnable fire = () -> receive(run, new HistoryEvent.TimerFired(timer.step()));
        if (timer.fireAtMillis() <= clock.millis()) {
            fire.run();
        } else {
            run.timers.add(clock.schedule(Duration.between(clock.instant(), Instant.ofEpochMilli(timer.fireAtMillis())), fire));
        }
    }

    private void beginChild(TestRun run, Action.StartChild child) {
        run.past.add(new HistoryEvent.ChildCreated(child.step(), child.name(), child.workflowId()));
        if (find(child.workflowId()).filter(other -> !other.status.isFinished()).isPresent()) {
            receive(run, new HistoryEvent.Failed(child.step(),
                    new Failure("AlreadyExists", "the workflow '" + child.workflowId() + "' exists", "", true)));
        } else {
            start(child.name(), child.workflowId(), "", child.input())
                    .parent = Optional.of(new TestRun.Parent(run, child.step()));
        }
    }

    private void continueAsNew(TestRun former, Action.ContinueAsNew action) {
        end(former, Status.COMPLETED);
        TestRun next = start(former.name, former.id, action.version(), action.input());
        next.continueFrom(former);
        next.inbox.addAll(action.carriedOver());
        former.inbox.stream().filter(HistoryEvent.Signaled.class::isInstance).forEach(next.inbox::add);
    }

    private void fail(TestRun run, Status status, Failure failure) {
        end(run, status);
        run.problem = failure.summary();
        run.parent.ifPresent(parent -> receive(parent.run(), new HistoryEvent.Failed(parent.step(), failure)));
    }

    private void end(TestRun run, Status status) {
        clock.change(() -> run.status = status);
        awake.remove(run);
        waitingTasks.removeIf(open -> open.run() == run);
        run.timers.removeIf(BooleanSupplier::getAsBoolean);
    }
}
