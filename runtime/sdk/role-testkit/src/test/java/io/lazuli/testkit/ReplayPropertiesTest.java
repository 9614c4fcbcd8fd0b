package io.lazuli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import io.lazuli.support.workflow.RunCache;
import io.lazuli.support.workflow.WorkflowCode;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Random workflows meet outcomes, signals, cancellations, limits and rewinds in any order, and in episodes of any size. Each
 * episode is decided by a full replay and through the cache.
 */
class ReplayPropertiesTest {

    private static final int WORKFLOWS = Integer.getInteger("lazuli.test.workflows", 400);
    private static final int MAX_REWINDS = 3;
    private static final String THREW = "threw";
    private static final int MAX_EPISODES = 1_000;
    private static final HistoryEvent CANCEL = new HistoryEvent.Signaled(HistoryEvent.Signaled.CANCEL, null);
    private static final Signal<Integer> NUMBER = Signal.of("number", Integer.class);

    /** Its input chooses what it does. Each piece of work has a number, which is also its result. */
    private static class Program implements WorkflowRole<Long, List<Integer>> {

        final Step<Integer, Integer> work;
        final Step<Integer, Void> undo = Step.named("undo").runs((number, step) -> {});
        final Step<Integer, Void> note = Step.named("note").runs((number, step) -> {});
        private final boolean meddles;
        private final boolean buggy;

        Program(String workName, boolean meddles, boolean buggy) {
            this.buggy = buggy;
            this.work = Step.named(workName).returns((number, step) -> number);
            this.meddles = meddles;
        }

        /** Returns the signals that it has taken. */
        @Override
        public List<Integer> run(Long seed, Workflow flow) {
            try {
                return follow(seed, flow);
            } catch (RuntimeException e) {
                flow.setCustomStatus(THREW);
                throw e;
            }
        }

        private List<Integer> follow(long seed, Workflow flow) {
            int seen = 0;
            Random choices = new Random(seed);
            List<Pending<?>> open = new ArrayList<>();
            List<Integer> taken = new ArrayList<>();
            for (int number = choices.nextInt(25); number > 0; number--) {
                try {
                    // The status depends on all that the code has seen so far.
                    seen = Objects.hash(seen, flow.historySize(), flow.now(), flow.random().nextInt(), flow.newId());
                    flow.setCustomStatus(seen);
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
            switch (choices.nextInt(14)) {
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
                case 10, 11 -> flow.call(note, number);
                case 12 -> {
                    if (buggy) {
                        throw new ArithmeticException("a bug");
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
    private final WorkflowCode plain = codeOf(new Program("work", false, false), false);
    private final WorkflowCode meddling = codeOf(new Program("work", true, false), false);
    private final WorkflowCode renamed = codeOf(new Program("other", false, false), false);
    private final WorkflowCode failing = codeOf(new Program("work", false, true), false);
    private final WorkflowCode holding = codeOf(new Program("work", false, true), true);
    private final Set<Case> reached = EnumSet.noneOf(Case.class);

    private enum Case { RESUMED, STALE_TOKEN, FAILED_BY_LIMIT, HOLD_CANCELED, HOLD_MENDED, COMPLETED_AFTER_REWIND }

    @Test
    void anyWorkflowReplaysAndEndsAndUndoesWhatItHasDoneAlsoWhenItIsCached() throws InterruptedException {
        Random random = new Random(TestSeed.get());
        for (int i = 0; i < WORKFLOWS; i++) {
            new Trial(random, List.of(plain, plain, failing, holding).get(i % 4)).run();
        }
        assertEquals(EnumSet.allOf(Case.class), reached);
    }

    private WorkflowCode codeOf(Program program, boolean holdsOnException) {
        return new WorkflowCode(program, context, () -> context.node().json, type -> "flow", holdsOnException);
    }

    /** A hub that does all at random. */
    private final class Trial {

        private final Random random;
        private final List<HistoryEvent> past = new ArrayList<>();
        private final List<Action> open = new ArrayList<>();
        private final List<String> done = new ArrayList<>();
        private final List<String> undone = new ArrayList<>();
        private final List<HistoryEvent> inbox = new ArrayList<>();
        /** The recorded ones, by their ids. */
        private final Map<Integer, Action> taken = new HashMap<>();
        private WorkflowCode code;
        private RunCache cache;
        /** Of the last recorded episode, if its run was cached. */
        private String continues = "";
        private String status;
        private boolean refused;
        private boolean limited;
        private boolean endsByLimit;
        private int signals;
        private int rewinds;

        Trial(Random random, WorkflowCode code) {
            this.random = random;
            this.code = code;
            this.cache = new RunCache(code, 0);
        }

        void run() throws InterruptedException {
            inbox.add(new HistoryEvent.Started("", "" + random.nextLong()));
            for (int time = 0; time < MAX_EPISODES; time++) {
                random.ints(random.nextInt(4)).forEach(any -> inbox.add(nextEvent()));
                List<HistoryEvent> fresh =
                        Stream.concat(Stream.of(new HistoryEvent.EpisodeStarted(time)), inbox.stream()).toList();
                Episode episode = new Episode("w", "e", List.copyOf(past), fresh, true);
                RunCache.Decided decided = decideCached("token-" + time, episode);
                assertEquals(replay(episode), decided.decision(), episode::toString);
                refused = random.nextInt(10) == 0;
                if (decided.decision() instanceof Decision.Hold hold) {
                    endHold(hold);
                } else if (!refused) {
                    continues = decided.cached() ? "token-" + time : "";
                    if (record(fresh, (Decision.Proceed) decided.decision())) {
                        cache.close();
                        return;
                    }
                }
                if (!limited && random.nextInt(refused ? 8 : 80) == 0) {
                    limited = true;
                    endsByLimit = !('"' + THREW + '"').equals(status);
                    past.add(new HistoryEvent.LimitExceeded("too much"));
                    continues = "";
                }
            }
            throw new AssertionError("no end after " + past);
        }

        private Decision replay(Episode episode) throws InterruptedException {
            Decision decision = code.replay(episode);
            if (code == plain && !limited) {
                assertEquals(decision, meddling.replay(episode));
                if (past.stream().anyMatch(
                        event -> event instanceof HistoryEvent.TaskScheduled task && task.name().equals("flow.work"))) {
                    String reason = assertInstanceOf(Decision.Hold.class, renamed.replay(episode)).reason();
                    assertTrue(reason.contains("has the step 'work', but the code starts the step 'other'"), reason);
                }
            }
            return decision;
        }

        private RunCache.Decided decideCached(String token, Episode episode) throws InterruptedException {
            if (random.nextInt(15) == 0) {
                deploy(code);
            }
            if (!continues.isEmpty() && random.nextInt(15) != 0) {
                Optional<RunCache.Decided> resumed =
                        cache.decide(token, continues, new Episode("w", "e", List.of(), episode.fresh(), true));
                // After a refused answer the run is ahead of the history.
                assertTrue(resumed.isEmpty() || !refused);
                if (resumed.isPresent()) {
                    reached.add(Case.RESUMED);
                    return resumed.get();
                } else if (refused) {
                    reached.add(Case.STALE_TOKEN);
                }
            }
            return cache.decide(token, "", episode).orElseThrow();
        }

        private void deploy(WorkflowCode next) {
            cache.close();
            code = next;
            cache = new RunCache(next, 0);
        }

        private void endHold(Decision.Hold hold) {
            assertTrue(code == holding && hold.reason().startsWith("the code has thrown ArithmeticException"),
                    () -> hold + " after " + past + inbox);
            assertTrue(!limited && !inbox.contains(CANCEL), hold::toString);
            if (random.nextBoolean()) {
                reached.add(Case.HOLD_CANCELED);
                inbox.add(CANCEL);
            } else {
                reached.add(Case.HOLD_MENDED);
                deploy(plain);
            }
        }

        /** Returns whether the workflow has ended. */
        private boolean record(List<HistoryEvent> fresh, Decision.Proceed proceed) {
            past.addAll(fresh);
            inbox.clear();
            status = proceed.customStatus();
            Action end = proceed.actions().stream().filter(action -> eventOf(action) == null).findFirst().orElse(null);
            int free = 0;
            for (Action action : proceed.actions()) {
                while (taken.containsKey(free)) {
                    free++;
                }
                assertEquals(free++, action.step());
                // A hub drops the steps and timers of the last episode.
                if (end == null || action instanceof Action.SendSignal || action instanceof Action.StartChild) {
                    taken.put(action.step(), action);
                    past.add(eventOf(action));
                    open.addAll(action instanceof Action.SendSignal ? List.of() : List.of(action));
                }
            }
            if (end == null) {
                return false;
            }
            checkEnd(end);
            if (end instanceof Action.Fail fail && !fail.compensated() && !limited && rewinds++ < MAX_REWINDS) {
                rewind();
                return false;
            }
            return true;
        }

        private void checkEnd(Action end) {
            if (end instanceof Action.Complete complete) {
                int count = complete.result().equals("[]") ? 0 : complete.result().split(",", -1).length;
                assertEquals(IntStream.range(0, count).boxed().toList().toString().replace(" ", ""), complete.result());
                assertEquals(List.of(), undone);
                assertFalse(limited);
                if (rewinds > 0) {
                    reached.add(Case.COMPLETED_AFTER_REWIND);
                }
                return;
            }
            assertTrue(open.stream().noneMatch(Action.ScheduleTask.class::isInstance), open::toString);
            assertEquals(done.stream().sorted().toList(), undone.stream().sorted().toList());
            String type = end instanceof Action.Fail fail ? fail.failure().type() : "Canceled";
            boolean byBug = type.equals(ArithmeticException.class.getName());
            assertTrue(!(end instanceof Action.Fail fail) || fail.compensated() || undone.isEmpty());
            assertTrue(!byBug || code != holding || limited, type);
            if (endsByLimit && !byBug) {
                assertEquals("LimitExceeded", type, past::toString);
                reached.add(Case.FAILED_BY_LIMIT);
            }
        }

        /** What has come in behind the last action waits again, except for the failures. */
        private void rewind() {
            while (!past.isEmpty() && !(past.getLast() instanceof HistoryEvent.Taken)) {
                switch (past.removeLast()) {
                    case HistoryEvent.Failed failed -> open.add(taken.get(failed.step()));
                    case HistoryEvent.EpisodeStarted started -> { }
                    case HistoryEvent.Mark mark -> { }
                    case HistoryEvent incoming -> inbox.addFirst(incoming);
                }
            }
            past.add(new HistoryEvent.Rewound());
            continues = "";
            deploy(code == failing && random.nextInt(4) != 0 ? plain : code);
        }

        /** Null for an end. */
        private static HistoryEvent eventOf(Action action) {
            return switch (action) {
                case Action.ScheduleTask task -> new HistoryEvent.TaskScheduled(task.step(), task.name());
                case Action.CreateTimer timer -> new HistoryEvent.TimerCreated(timer.step());
                case Action.StartChild child -> new HistoryEvent.ChildCreated(child.step(), child.name(), child.workflowId());
                case Action.SendSignal signal -> new HistoryEvent.SignalSent(signal.step(), signal.name());
                default -> null;
            };
        }

        private HistoryEvent nextEvent() {
            if (random.nextInt(60) == 0) {
                return CANCEL;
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
                if (!task.name().equals("flow.note")) {
                    (undoes ? undone : done).add(task.input());
                }
                return new HistoryEvent.Completed(action.step(), task.input());
            }
            return new HistoryEvent.Completed(action.step(), "[]");
        }
    }
}
