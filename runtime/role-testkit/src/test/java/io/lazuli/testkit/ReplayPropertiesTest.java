package io.lazuli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.Pending;
import io.lazuli.role.Signal;
import io.lazuli.role.Step;
import io.lazuli.role.StepFailedException;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.workflow.Action;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.Episode;
import io.lazuli.support.workflow.Failure;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.support.workflow.WorkflowCode;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Random workflows meet outcomes, signals and cancellations in any order, and in episodes of any size. */
class ReplayPropertiesTest {

    private static final int WORKFLOWS = 300;
    private static final int MAX_EPISODES = 1_000;
    private static final Signal<Integer> NUMBER = Signal.of("number", Integer.class);

    /** Its input chooses what it does. Each piece of work has a number, which is also its result. */
    private static class Program implements WorkflowRole<Long, List<Integer>> {

        final Step<Integer, Integer> work;
        final Step<Integer, Void> undo = Step.named("undo").runs((number, step) -> {});
        private final boolean meddles;

        Program(String workName, boolean meddles) {
            this.work = Step.named(workName).returns((number, step) -> number);
            this.meddles = meddles;
        }

        /** Returns the signals that it has taken. */
        @Override
        public List<Integer> run(Long seed, Workflow flow) {
            Random choices = new Random(seed);
            List<Pending<?>> open = new ArrayList<>();
            List<Integer> taken = new ArrayList<>();
            for (int number = choices.nextInt(25); number > 0; number--) {
                try {
                    act(flow, choices, number, open, taken);
                } catch (StepFailedException e) {
                    if (choices.nextBoolean()) {
                        throw e;
                    }
                } catch (Error e) {
                    meddle(flow, e, choices.nextBoolean());
                    return List.of(-1);
                }
            }
            return taken;
        }

        private void act(Workflow flow, Random choices, int number, List<Pending<?>> open, List<Integer> taken) {
            switch (choices.nextInt(11)) {
                case 0 -> flow.compensateWith(undo, flow.call(work, number));
                case 1, 2 -> open.add(flow.start(work, number).compensateWith(undo));
                case 3 -> open.add(flow.timer(Duration.ofSeconds(flow.random().nextInt(100))));
                case 4 -> open.add(flow.startChild(Program.class, (long) number));
                case 5 -> taken.add(flow.awaitSignal(NUMBER));
                case 6 -> flow.awaitSignal(NUMBER, Duration.ofHours(1)).ifPresent(taken::add);
                case 7 -> flow.send(flow.newId().toString(), NUMBER, flow.historySize());
                case 8 -> flow.setCustomStatus(flow.all(open).size() + " " + flow.now());
                case 9 -> {
                    if (!open.isEmpty()) {
                        open.removeLast().cancel();
                    }
                }
                default -> {
                    Pending<Integer> signal = flow.nextSignal(NUMBER);
                    open.add(signal);
                    Pending<?> first = flow.any(open);
                    open.removeAll(List.of(first, signal));
                    if (first == signal) {
                        taken.add(signal.get());
                    }
                }
            }
        }

        private void meddle(Workflow flow, Error caught, boolean throwsAnother) {
            if (!meddles) {
                throw caught;
            }
            for (Runnable call : List.<Runnable>of(() -> flow.start(work, -1), () -> flow.setCustomStatus("caught"))) {
                try {
                    call.run();
                } catch (Error again) {
                    caught.addSuppressed(again);
                }
            }
            if (throwsAnother) {
                throw new IllegalStateException(caught);
            }
        }
    }

    private final TestContext context =
            new TestContext(new TestCloud(), "flow", 0, Map.of(), Optional.empty(), Optional.empty(), List.of());
    private final WorkflowCode plain = codeOf(new Program("work", false));
    private final WorkflowCode meddling = codeOf(new Program("work", true));
    private final WorkflowCode renamed = codeOf(new Program("other", false));

    @Test
    void anyWorkflowReplaysAndEndsAndUndoesWhatItHasDone() throws InterruptedException {
        Random random = new Random(TestSeed.get());
        for (int i = 0; i < WORKFLOWS; i++) {
            new Trial(random).run();
        }
    }

    private WorkflowCode codeOf(Program program) {
        return new WorkflowCode(program, context, () -> context.node().json, type -> "flow", false);
    }

    /** A hub that does all at random. */
    private final class Trial {

        private final Random random;
        private final List<HistoryEvent> past = new ArrayList<>();
        private final List<Action> open = new ArrayList<>();
        private final List<String> done = new ArrayList<>();
        private final List<String> undone = new ArrayList<>();
        private int signals;
        private int steps;

        Trial(Random random) {
            this.random = random;
        }

        void run() throws InterruptedException {
            List<HistoryEvent> inbox = new ArrayList<>(List.of(new HistoryEvent.Started("", "" + random.nextLong())));
            for (int time = 0; time < MAX_EPISODES; time++) {
                random.ints(random.nextInt(4)).forEach(any -> inbox.add(nextEvent()));
                inbox.addFirst(new HistoryEvent.EpisodeStarted(time));
                Episode episode = new Episode("w", "e", List.copyOf(past), List.copyOf(inbox), false);
                List<Action> actions = decide(episode).actions();
                past.addAll(inbox);
                inbox.clear();
                for (Action action : actions) {
                    assertEquals(steps++, action.step());
                    if (ends(action)) {
                        return;
                    }
                }
            }
            throw new AssertionError("no end after " + past);
        }

        private Decision.Proceed decide(Episode episode) throws InterruptedException {
            Decision decision = plain.replay(episode);
            Decision.Proceed proceed = assertInstanceOf(Decision.Proceed.class, decision, decision::toString);
            assertEquals(proceed, meddling.replay(episode));
            if (past.stream().anyMatch(event -> event instanceof HistoryEvent.TaskScheduled)) {
                String reason = assertInstanceOf(Decision.Hold.class, renamed.replay(episode)).reason();
                assertTrue(reason.contains("has the step 'work', but the code starts the step 'other'"), reason);
            }
            return proceed;
        }

        private boolean ends(Action action) {
            switch (action) {
                case Action.ScheduleTask task -> begin(task, new HistoryEvent.TaskScheduled(task.step(), task.name()));
                case Action.CreateTimer timer -> begin(timer, new HistoryEvent.TimerCreated(timer.step()));
                case Action.StartChild child ->
                        begin(child, new HistoryEvent.ChildCreated(child.step(), child.name(), child.workflowId()));
                case Action.SendSignal signal -> { }
                case Action.Complete complete -> {
                    int taken = complete.result().equals("[]") ? 0 : complete.result().split(",", -1).length;
                    assertEquals(IntStream.range(0, taken).boxed().toList().toString().replace(" ", ""), complete.result());
                    assertEquals(List.of(), undone);
                    return true;
                }
                default -> {
                    assertTrue(open.stream().noneMatch(Action.ScheduleTask.class::isInstance), open::toString);
                    assertEquals(done.stream().sorted().toList(), undone.stream().sorted().toList());
                    return true;
                }
            }
            return false;
        }

        private void begin(Action action, HistoryEvent event) {
            open.add(action);
            past.add(event);
        }

        private HistoryEvent nextEvent() {
            if (random.nextInt(40) == 0) {
                return new HistoryEvent.Signaled(HistoryEvent.Signaled.CANCEL, null);
            }
            if (open.isEmpty() || random.nextInt(5) == 0) {
                return new HistoryEvent.Signaled("number", "" + signals++);
            }
            Action action = open.remove(random.nextInt(open.size()));
            boolean undoes = action instanceof Action.ScheduleTask task && task.name().equals("flow.undo");
            if (action instanceof Action.CreateTimer) {
                return new HistoryEvent.TimerFired(action.step());
            }
            if (random.nextInt(4) == 0) {
                return new HistoryEvent.Failed(action.step(), new Failure("E", "m", "", !undoes && random.nextBoolean()));
            }
            if (action instanceof Action.ScheduleTask task) {
                (undoes ? undone : done).add(task.input());
                return new HistoryEvent.Completed(action.step(), task.input());
            }
            return new HistoryEvent.Completed(action.step(), "[]");
        }
    }
}
