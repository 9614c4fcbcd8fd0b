package io.lazuli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.CanceledException;
import io.lazuli.role.Child;
import io.lazuli.role.Pending;
import io.lazuli.role.PermanentException;
import io.lazuli.role.Retry;
import io.lazuli.role.RoleContext;
import io.lazuli.role.Signal;
import io.lazuli.role.Step;
import io.lazuli.role.StepFailedException;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowRef;
import io.lazuli.role.WorkflowRole;
import io.lazuli.role.WorkflowState;
import io.lazuli.role.WorkflowState.Status;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class WorkflowsTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Signal<Signal.None> GO = Signal.of("go");
    private static final Signal<Integer> NUMBER = Signal.of("number", Integer.class);

    record Line(String item, int count) {}

    sealed interface Mood {}

    record Glad(int degree) implements Mood {}

    interface Code {
        String run(String input, Workflow flow) throws Exception;
    }

    /** Each test gives it its code. */
    static class Scripted implements WorkflowRole<String, String> {

        static final Step<String, String> ECHO = Step.named("echo").returns((text, step) -> text);
        static final Step<String, Void> UNDO = Step.named("undo").runs((text, step) -> log(step.context(), "undo " + text));
        static final Step<String, String> FLAKY = Step.named("flaky").retry(Retry.attempts(4).backoff(HOUR, HOUR.multipliedBy(3))
                .except(IllegalStateException.class)).returns((text, step) -> {
                    throw new IOException(text);
                });
        static final Step<String, Void> UNLOCK = Step.named("unlock").evenIfCanceled()
                .retry(Retry.attempts(2).backoff(HOUR, HOUR)).runs((key, step) -> {
                    if (step.attempt() == 1) {
                        throw new IOException("not yet");
                    }
                });
        static final Step<Integer, Integer> NAP = Step.named("nap").timeout(HOUR).returns((minutes, step) -> {
            step.context().pause(Duration.ofMinutes(minutes));
            return minutes;
        });
        static final Step<List<Line>, Map<String, List<Line>>> GROUP =
                Step.named("group").returns((lines, step) -> Map.of(lines.getFirst().item(), lines));

        private final Code code;

        Scripted(Code code) {
            this.code = code;
        }

        @Override
        public String run(String input, Workflow flow) throws Exception {
            return code.run(input, flow);
        }
    }

    private final TestCloud cloud = new TestCloud();
    private final Instant begin = cloud.now();
    private TestWorkflows<String, String> instance;

    @AfterEach
    void close() {
        cloud.close();
    }

    @Test
    void genericTypesNeedNoCastsAndNoTokens() {
        Signal<List<Line>> lines = new Signal<>("lines") {};
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.setCustomStatus(new Glad(3));
            return "pens: " + flow.call(Scripted.GROUP, flow.awaitSignal(lines)).get("pen").getFirst().count();
        });
        assertEquals(new Glad(3), state(run).customStatus(Mood.class).orElseThrow());
        run.signal(lines, List.of(new Line("pen", 2)));
        assertEquals("pens: 2", run.await(Duration.ZERO));
        assertFalse(run.start("again"));
    }

    @Test
    void stepsRunSideBySideAndAnyHasTheFirst() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            List<Pending<Integer>> naps = Stream.of(30, 10, 20).map(minutes -> flow.start(Scripted.NAP, minutes)).toList();
            return flow.any(naps).get() + " " + flow.all(naps);
        });
        assertEquals("10 [30, 10, 20]", run.await(YEAR));
        assertEquals(Duration.ofMinutes(30), elapsed());
    }

    @Test
    void aWorkflowEndsAfterTheStepsThatItHasNotGivenUp() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.start(Scripted.NAP, 5);
            flow.start(Scripted.NAP, 50).cancel();
            return "done";
        });
        assertEquals("done", run.await(YEAR));
        assertEquals(Duration.ofMinutes(5), elapsed());
    }

    @Test
    void retriesBackOffAndShareAKeyThatNoOtherCallHas() {
        List<String> keys = new CopyOnWriteArrayList<>();
        deploy((input, flow) -> {
            try {
                return flow.call(Scripted.FLAKY, input);
            } catch (StepFailedException e) {
                return input.equals("first") ? flow.continueAsNew(new Scripted(null), "second")
                        : e.is(IOException.class) + " " + e.getMessage();
            }
        }).replace(Scripted.FLAKY, (text, step) -> {
            keys.add(step.idempotencyKey());
            throw new IOException("attempt " + step.attempt());
        });
        assertEquals("true the step 'flaky' has failed 4 times: IOException: attempt 4",
                instance.start("w", "first").await(YEAR));
        assertEquals(HOUR.multipliedBy(2 * (1 + 2 + 3)), elapsed());
        assertEquals(List.of(1, 1, 2), Stream.of(keys.subList(0, 4), keys.subList(4, 8), keys)
                .map(some -> Set.copyOf(some).size()).toList());
    }

    @Test
    void aPermanentFailureIsNotRetried() {
        deploy((input, flow) -> flow.call(Scripted.FLAKY, input)).replace(Scripted.FLAKY, (text, step) -> {
            throw text.equals("a") ? new PermanentException("no") : new IllegalStateException();
        });
        for (String id : List.of("a", "b")) {
            assertEquals(Status.FAILED, state(instance.start(id, id)).status());
            assertEquals(List.of("flaky"), instance.steps(id));
        }
    }

    @Test
    void aStepEndsAtItsTimeout() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            try {
                return "slept " + flow.call(Scripted.NAP, 90);
            } catch (StepFailedException e) {
                return "late: " + e.is(TimeoutException.class);
            }
        });
        assertEquals("late: true", run.await(YEAR));
        assertEquals(HOUR, elapsed());
    }

    @Test
    void aStepThatACrashCutsShortRunsAgainWithItsKeyAndItsNumber() {
        List<String> calls = new CopyOnWriteArrayList<>();
        Step.Body<Integer, Integer> nap = (minutes, step) -> {
            calls.add(step.attempt() + " " + step.idempotencyKey());
            return Scripted.NAP.body().run(minutes, step);
        };
        Code code = (input, flow) -> "slept " + flow.call(Scripted.NAP, 10);
        WorkflowRef<String, String> run = deploy(code).replace(Scripted.NAP, nap).start("w", "");
        TestWorkflows<String, String> other = cloud.role("flow").startWorkflows(new Scripted(code));
        other.replace(Scripted.NAP, nap).runStepsTwice();
        instance.crash();
        assertEquals("slept 10", run.await(YEAR));
        assertEquals(List.of(calls.getFirst(), calls.getFirst(), calls.getFirst()), calls);
    }

    @Test
    void compensationsRunBackwardsForWhatHasSucceeded() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.compensateWith(Scripted.UNDO, "first");
            flow.compensateWith(Scripted.FLAKY, "the bank is closed");
            flow.start(Scripted.ECHO, "parallel").compensateWith(Scripted.UNDO);
            flow.start(Scripted.FLAKY, "never").compensateWith(Scripted.UNDO);
            throw new IOException("no room");
        });
        WorkflowException failure = assertThrows(WorkflowException.class, () -> run.await(YEAR));
        assertEquals("the workflow 'w' has failed: IOException: no room; compensations that have failed: 1; "
                + "the step 'flaky' has failed 4 times: IOException: the bank is closed", failure.getMessage());
        assertEquals(List.of("undo parallel", "undo first"), undone());
    }

    @Test
    void aCancellationWaitsForTheStepThatRunsAndLetsCleanupWork() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.compensateWith(Scripted.UNDO, "nap of " + flow.call(Scripted.NAP, 10));
            try {
                return flow.call(Scripted.ECHO, "too late");
            } finally {
                flow.call(Scripted.NAP, 5);
            }
        });
        run.cancel("enough");
        cloud.advance(Duration.ofMinutes(12));
        run.cancel("again");
        assertEquals("the workflow 'w' was canceled: CanceledException: enough",
                assertThrows(WorkflowException.class, () -> run.await(YEAR)).getMessage());
        assertEquals(List.of("nap", "nap", "undo"), instance.steps("w"));
        assertEquals(List.of("undo nap of 10"), undone());
    }

    @Test
    void aCancellationEndsABackOffAndReachesChildrenFirst() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.compensateWith(Scripted.UNDO, flow.id());
            return input.isEmpty() ? flow.startChild(Scripted.class, "child", "x").get() : flow.call(Scripted.FLAKY, input);
        });
        run.cancel(null);
        assertEquals(Status.CANCELED, state(run).status());
        assertEquals(List.of("flaky", "undo"), instance.steps("child"));
        assertEquals(List.of("undo child", "undo w"), undone());
    }

    @Test
    void aStepThatCleansUpRunsAndIsRetriedWheneverTheCancellationComes() {
        deploy((input, flow) -> {
            try {
                flow.call(Scripted.NAP, 10);
            } finally {
                flow.call(Scripted.UNLOCK, "key");
            }
            return flow.call(Scripted.ECHO, "too late");
        });
        for (int minutes : List.of(5, 30)) {
            WorkflowRef<String, String> run = instance.start("w" + minutes, "");
            cloud.advance(Duration.ofMinutes(minutes));
            run.cancel("enough");
            assertMessage("was canceled", WorkflowException.class, () -> run.await(YEAR));
            assertEquals(List.of("nap", "unlock", "unlock"), instance.steps("w" + minutes));
        }
    }

    @Test
    void aCompensationWaitsForAStepThatWasGivenUp() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.compensateWith(Scripted.UNDO, "nap");
            flow.start(Scripted.NAP, 10).cancel();
            throw new IOException("no room");
        });
        assertEquals(List.of(), undone());
        assertMessage("no room", WorkflowException.class, () -> run.await(YEAR));
        assertEquals(List.of("undo nap"), undone());
    }

    @Test
    void aParentCancelsNoOtherWorkflowThatHasTheIdOfItsChild() {
        WorkflowRef<String, String> other = start((input, flow) -> {
            if (input.isEmpty()) {
                return "got " + flow.awaitSignal(NUMBER);
            }
            flow.startChild(Scripted.class, "w", "").cancel();
            return "done";
        });
        assertEquals("done", instance.start("parent", "parent").await(Duration.ZERO));
        other.signal(NUMBER, 1);
        assertEquals("got 1", other.await(Duration.ZERO));
    }

    @Test
    void aSetKeepsTheOrderOfItsText() {
        record Basket(Set<String> items, Set<String> missing) {}
        WorkflowRef<String, String> run = start((input, flow) -> "" + flow.awaitSignal(Signal.of("basket", Basket.class)));
        run.signal(new Signal<Map<String, List<String>>>("basket") {}, Map.of("items", List.of("c", "a", "b")));
        assertEquals("Basket[items=[c, a, b], missing=[]]", run.await(Duration.ZERO));
    }

    @Test
    void theSizeOfAHistoryHasSentSignalsButNoneThatWait() {
        WorkflowRef<String, String> run = deploy((input, flow) -> {
            int before = flow.historySize();
            flow.send("other", GO, null);
            flow.awaitSignal(GO);
            return before + " " + flow.historySize();
        }).ref("w");
        instance.stop();
        run.start("");
        IntStream.range(0, 5).forEach(any -> run.signal(GO));
        cloud.role("flow").startWorkflows(instance.role);
        assertEquals("2 4", run.await(Duration.ZERO));
    }

    @Test
    void signalsThatCannotGoAlongHoldTheWorkflowUntilCodeTakesThem() {
        Signal<String> text = Signal.of("text", String.class);
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.awaitSignal(GO);
            return flow.continueAsNew(new Scripted(null), input);
        });
        IntStream.range(0, 6).forEach(any -> run.signal(text, "x".repeat(1_000_000)));
        run.signal(GO);
        assertMessage("cannot continue as new with 6 signals", WorkflowException.class, () -> run.await(YEAR));
        deploy((input, flow) -> {
            flow.awaitSignal(GO);
            return "took " + Stream.generate(() -> flow.pollSignal(text)).takeWhile(Optional::isPresent).count();
        });
        assertEquals("took 6", run.await(Duration.ZERO));
    }

    @Test
    void anInputThatOnlyOtherCodeCanReadWaitsForThatCode() {
        class Counting implements WorkflowRole<Integer, String> {
            final Step<Integer, String> echo = Step.named("echo").returns((number, step) -> "misread");

            @Override
            public String run(Integer input, Workflow flow) {
                return flow.call(echo, input);
            }
        }
        TestWorkflows<String, String> writer = cloud.role("flow").startWorkflows(new Scripted((input, flow) -> {
            flow.call(Scripted.ECHO, "text");
            return "done";
        }));
        writer.replace(Scripted.ECHO, (text, step) -> "" + Scripted.NAP.body().run(10, step));
        WorkflowRef<String, String> stepping = writer.start("stepping", "");
        writer.crash();
        synchronized (cloud.clock) {
            cloud.hub.start("flow", "continued", "1", "\"text\"");
        }

        TestWorkflows<Integer, String> other = cloud.role("flow").startWorkflows(new Counting());
        assertMessage("the input cannot be read", WorkflowException.class, () -> other.ref("continued").await(YEAR));
        assertEquals(Status.HELD, other.ref("continued").state().orElseThrow().status());
        assertTrue(other.logs().stream().anyMatch(line -> line.contains("the step 'echo' is given back")));
        other.stop();
        cloud.role("flow").startWorkflows(writer.role);
        assertEquals("done", stepping.await(Duration.ZERO));
        assertEquals("done", writer.ref("continued").await(Duration.ZERO));
    }

    @Test
    void aWorkflowMayAnswerACancellationWithAResult() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.compensateWith(Scripted.UNDO, "never");
            try {
                flow.sleep(Duration.ofSeconds(Long.MAX_VALUE));
                return "woke";
            } catch (CanceledException e) {
                return flow.call(Scripted.ECHO, e.getMessage());
            }
        });
        run.cancel("stop");
        assertEquals("stop", run.await(Duration.ZERO));
        assertEquals(List.of(), undone());
    }

    @Test
    void childrenGetSignalsAndReportTheirEnds() {
        String longId = "ü".repeat(100);
        deploy((input, flow) -> {
            if (input.equals("child")) {
                return "got " + flow.awaitSignal(NUMBER);
            }
            Child<String> child = flow.startChild(Scripted.class, "child");
            flow.send(child.id(), NUMBER, 7);
            try {
                return flow.startChild(Scripted.class, "doomed", "child").get();
            } catch (StepFailedException e) {
                return child.get() + ", " + e.type();
            }
        });
        WorkflowRef<String, String> run = instance.start(longId, "parent");
        instance.terminate("doomed");
        assertEquals("got 7, Terminated", run.await(Duration.ZERO));
    }

    @Test
    void aWaitThatLosesLeavesItsSignalAndOneThatCannotBeReadIsDropped() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.any(flow.nextSignal(NUMBER), flow.nextSignal(GO));
            return flow.awaitSignal(NUMBER, HOUR) + " " + flow.awaitSignal(NUMBER, HOUR) + " " + flow.pollSignal(GO);
        });
        run.signal(GO);
        run.signal(Signal.of("number", String.class), "seven");
        run.signal(Signal.of("number"));
        run.signal(Signal.of("NUMBER", Integer.class), 7);
        assertEquals("Optional[7] Optional.empty Optional.empty", run.await(YEAR));
        assertEquals(2, instance.logs().stream().filter(line -> line.contains("signal 'number' is dropped")).count());
    }

    @Test
    void timeRandomNumbersAndIdsReplayAndTheLogIsSilentMeanwhile() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            for (int round = 0; round < 3; round++) {
                flow.logger().log(Level.INFO, "round {0}", round);
                flow.call(Scripted.ECHO, flow.now() + " " + flow.random().nextLong() + " " + flow.newId() + flow.historySize());
                flow.sleepUntil(flow.now().plus(HOUR));
            }
            return flow.now().toString();
        });
        assertEquals(begin.plus(HOUR.multipliedBy(3)).toString(), run.await(YEAR));
        instance.replayFromEveryStep("w");
        assertEquals(List.of("workflow w: round 0", "workflow w: round 1", "workflow w: round 2"), instance.logs());
    }

    @Test
    void aReplayFromEveryStepFindsWhatDoesNotReplay() {
        start((input, flow) -> flow.call(Scripted.ECHO, UUID.randomUUID().toString()));
        assertMessage("differs from its run", AssertionError.class, () -> instance.replayFromEveryStep("w"));
    }

    @Test
    void aLoopThatCatchesEverythingStillWaits() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            while (true) {
                try {
                    return "got " + flow.awaitSignal(NUMBER);
                } catch (Throwable e) {
                    flow.logger().log(Level.ERROR, "caught", e);
                }
            }
        });
        run.signal(NUMBER, 1);
        assertEquals("got 1", run.await(Duration.ZERO));
        assertEquals(List.of(), instance.logs());
    }

    @Test
    void changedCodeHoldsAndNamesTheStepAndARollbackHeals() {
        Code old = (input, flow) -> flow.call(Scripted.ECHO, "a") + flow.awaitSignal(NUMBER);
        WorkflowRef<String, String> run = start(old);
        Map<String, Code> changes = Map.of(
                "has the step 'echo', but the code starts the step 'nap' (WorkflowsTest.java:",
                (input, flow) -> "" + flow.call(Scripted.NAP, 1),
                "has the step 'echo', but the code waits for the signal 'go'", (input, flow) -> "" + flow.awaitSignal(GO),
                "as action 1 the history has a wait, but the code returns", (input, flow) -> flow.call(Scripted.ECHO, "a"),
                "but the code fails; before, it has thrown NumberFormatException", (input, flow) -> "" + Integer.parseInt(input),
                "has thrown NoClassDefFoundError: Gone", (input, flow) -> {
                    throw new NoClassDefFoundError("Gone");
                },
                "no instance could find the step 'echo'",
                (input, flow) -> flow.call(Step.named("echo").<String, String>returns((text, step) -> text), "a"),
                "uses its Workflow on another thread", (input, flow) -> CompletableFuture.supplyAsync(flow::now).get() + "");
        instance.stop();
        run.signal(NUMBER, 1);
        changes.forEach((reason, changed) -> {
            deploy(changed);
            assertEquals(Status.HELD, state(run).status());
            assertMessage(reason, WorkflowException.class, () -> run.await(YEAR));
        });
        deploy(old);
        assertEquals("a1", run.await(Duration.ZERO));
        assertEquals(List.of("echo"), instance.steps("w"));
    }

    @Test
    void aHoldThatNobodyHasSeenFailsTheTest() {
        start((input, flow) -> {
            throw new AssertionError("wrong");
        });
        assertMessage("'w' is held: the code has thrown AssertionError: wrong", AssertionError.class, cloud::close);
    }

    @Test
    void aVersionKeepsABranchForOldRunsAndOldCodeLeavesNewOnesAlone() {
        Code first = (input, flow) -> "got " + flow.awaitSignal(NUMBER);
        WorkflowRef<String, String> old = start(first);
        instance.stop();
        WorkflowRef<String, String> young = instance.start("young", "");
        young.signal(NUMBER, 2);
        instance = cloud.role("flow").startWorkflows(new Scripted((input, flow) -> {
            String extra = flow.version() >= 2 ? flow.call(Scripted.ECHO, "new ") + flow.awaitSignal(GO) + " " : "";
            return extra + first.run(input, flow);
        }) {
            @Override
            public int version() {
                return 2;
            }
        });
        old.signal(NUMBER, 1);
        assertEquals("got 1", old.await(Duration.ZERO));
        instance.replayFromEveryStep("w");

        WorkflowRole<String, String> second = instance.role;
        deploy(first);
        young.signal(GO);
        assertMessage("has version 2, but the code has only version 1", WorkflowException.class, () -> young.await(YEAR));
        cloud.role("flow").startWorkflows(second);
        assertEquals("new NONE got 2", young.await(Duration.ZERO));
    }

    @Test
    void aLoopThatContinuesAsNewGetsEachSignalOnceAndInOrder() {
        deploy((input, flow) -> {
            int number = flow.awaitSignal(NUMBER);
            return number < 0 ? input : flow.continueAsNew(new Scripted(null), input + number + " ");
        }).stop();
        WorkflowRef<String, String> run = instance.start("w", "");
        IntStream.range(0, 100).forEach(number -> run.signal(NUMBER, number));
        cloud.role("flow").startWorkflows(instance.role);
        IntStream.of(100, -1).forEach(number -> run.signal(NUMBER, number));
        assertEquals(IntStream.rangeClosed(0, 100).mapToObj(number -> number + " ").collect(Collectors.joining()),
                run.await(Duration.ZERO));
    }

    @Test
    void otherRolesStartSignalAndAwaitWorkflows() {
        deploy((input, flow) -> {
            flow.sleep(HOUR);
            return input + flow.awaitSignal(NUMBER);
        });
        TestInstance job = cloud.role("job").startJob(context -> {
            WorkflowRef<String, String> run = context.workflow(Scripted.class, "w");
            assertMessage("there is no workflow 'w'", WorkflowException.class, () -> run.signal(GO));
            run.start("n");
            run.signal(NUMBER, 1);
            assertMessage("is still running after PT1M", WorkflowException.class, () -> run.await(Duration.ofMinutes(1)));
            assertMessage("belongs to the role flow", WorkflowException.class,
                    () -> context.workflow("other", "w", String.class, String.class).start(""));
            log(context, run.await(YEAR));
        });
        cloud.advance(HOUR);
        assertEquals(0, job.exitCode());
        assertEquals(List.of("n1"), job.logs());
    }

    @Test
    @SuppressWarnings("UnusedVariable") // The fields of steps are read by reflection.
    void whatCannotWorkIsRefusedWithItsCause() {
        deploy((input, flow) -> flow.call(Scripted.ECHO, input.repeat(2)));
        for (String id : List.of("", "@a", "a\nb", "ü".repeat(101), "\uD83D")) {
            assertMessage("the id of a workflow", IllegalArgumentException.class, () -> instance.ref(id));
        }
        assertMessage("at most 1048576 bytes", IllegalArgumentException.class, () -> instance.start("a", "x".repeat(1 << 20)));
        assertMessage("the input of the step 'echo' has at most", WorkflowException.class,
                () -> instance.start("b", "x".repeat(600_000)).await(YEAR));
        instance.context().workflow("flow", "c", Line.class, String.class).start(new Line("pen", 1));
        assertMessage("InvalidInput: the input cannot be read", WorkflowException.class, () -> instance.ref("c").await(YEAR));
        assertMessage("the name of a signal", IllegalArgumentException.class, () -> Signal.of("$cancel"));
        assertMessage("both have a step 'echo'", IllegalArgumentException.class, () -> cloud.role("x").startWorkflows(
                new Scripted(null) {
                    final Step<String, String> twin = Step.named("echo").returns((text, step) -> text);
                }));
        assertMessage("must be declared as Step<ItsInput, ItsResult>", IllegalArgumentException.class,
                () -> cloud.role("x").startWorkflows(new Scripted(null) {
                    final Step<?, ?> vague = Step.named("vague").returns((text, step) -> text);
                }));
    }

    @Test
    void stepsOfOtherClassesAndObjectsAreFoundWhereTheRoleNamesThem() {
        class Stock {
            final Step<Void, Integer> count = Step.named("count").returns((nothing, step) -> 3);
        }
        abstract class Base<T> implements WorkflowRole<Void, T> {}
        Stock stock = new Stock();
        TestWorkflows<Void, List<Line>> lines = cloud.role("lines").startWorkflows(new Base<List<Line>>() {
            @Override
            public List<Object> stepHolders() {
                return List.of(Scripted.class, stock);
            }

            @Override
            public List<Line> run(Void input, Workflow flow) {
                return List.of(new Line(flow.call(Scripted.ECHO, "pen"), flow.call(stock.count, null)));
            }
        });
        assertEquals(List.of(new Line("pen", 3)), lines.start("w", null).await(Duration.ZERO));
    }

    @Test
    void aSavedHistoryTellsWhetherNewCodeFits(@TempDir Path directory) throws IOException {
        String running = """
                {"id": "w", "name": "flow", "executionId": "e", "status": "Running", "inbox": [], "history": [
                  {"type": "EpisodeStarted", "timeMillis": 1}, {"type": "Started", "payload": "\\"ä\\""},
                  {"type": "SignalSent", "step": 0, "name": "go"}, {"type": "TaskScheduled", "step": 1, "name": "flow.flaky"},
                  {"type": "Suspended"}, {"type": "Resumed"}, {"type": "EpisodeStarted", "timeMillis": 2},
                  {"type": "TaskFailed", "step": 1, "failure": {"type": "E", "message": "m", "permanent": false}},
                  {"type": "TimerCreated", "step": 2}, {"type": "EpisodeStarted", "timeMillis": 3},
                  {"type": "TimerFired", "step": 2}, {"type": "TaskScheduled", "step": 3, "name": "flow.flaky"}%s]}
                """;
        String finished = running.formatted("""
                , {"type": "EpisodeStarted", "timeMillis": 4}, {"type": "TaskCompleted", "step": 3, "payload": "\\"ok\\""},
                {"type": "Ended", "step": 4}""");
        Code fitting = (input, flow) -> {
            flow.send("other", GO, null);
            return flow.call(Scripted.FLAKY, input);
        };
        deploy(fitting).replay(running.formatted(""));
        instance.replay(running.formatted(", {\"type\": \"Terminated\"}, {\"type\": \"Ended\"}"));
        // PowerShell redirects in this encoding.
        instance.replay(Files.writeString(directory.resolve("w.json"), finished, StandardCharsets.UTF_16));
        for (String other : List.of("", "null", "{}", "[1]", finished.replace("\"type\": \"Ended\"", "\"kind\": 1"))) {
            assertMessage("this is not what", IllegalArgumentException.class, () -> instance.replay(other));
        }

        deploy((input, flow) -> fitting.run(input, flow) + flow.awaitSignal(GO));
        assertMessage("has completed where the replay has a wait", AssertionError.class, () -> instance.replay(finished));
        deploy((input, flow) -> flow.call(Scripted.FLAKY, input));
        assertMessage("would be held: as action 0 the history has the sent signal 'go'", AssertionError.class,
                () -> instance.replay(finished));
    }

    @Test
    void aSavedHistoryReplaysItsRewindAndItsLimit() {
        String limited = """
                {"id": "w", "name": "flow", "executionId": "e", "history": [
                  {"type": "EpisodeStarted", "timeMillis": 1}, {"type": "Started"},
                  {"type": "TaskScheduled", "step": 0, "name": "flow.echo"}, {"type": "Rewound", "payload": "mended"},
                  {"type": "EpisodeStarted", "timeMillis": 2}, {"type": "TimerCreated", "step": 1},
                  {"type": "LimitExceeded", "payload": "too much"}, {"type": "EpisodeStarted", "timeMillis": 3},
                  {"type": "TaskCompleted", "step": 0}, {"type": "TaskScheduled", "step": 2, "name": "flow.undo"}%s]}
                """;
        String failure = "\"failure\": {\"type\": \"LimitExceeded\", \"message\": \"too much\"}";
        deploy((input, flow) -> {
            flow.start(Scripted.ECHO, input).compensateWith(Scripted.UNDO);
            flow.sleep(YEAR);
            return input;
        });

        instance.replay(limited.formatted(""));
        instance.replay(limited.formatted(", {\"type\": \"Ended\", " + failure + "}"));
        instance.replay(limited.formatted("""
                , {"type": "EpisodeStarted", "timeMillis": 4}, {"type": "TaskCompleted", "step": 2},
                {"type": "Ended", "step": 3, %s}""".formatted(failure)));
        for (String mark : List.of("Rewound", "LimitExceeded")) {
            assertMessage("would be held", AssertionError.class,
                    () -> instance.replay(limited.formatted("").replace(mark, "Suspended")));
        }
    }

    @Test
    void anUpdateThatRemovesASentSignalIsHeld() {
        WorkflowRef<String, String> run = start((input, flow) -> {
            flow.send("other", NUMBER, 1);
            return flow.awaitSignal(GO).toString();
        });
        deploy((input, flow) -> flow.awaitSignal(GO).toString());

        run.signal(GO, null);

        assertEquals(WorkflowState.Status.HELD, state(run).status());
    }

    @Test
    void withItsKeyAnExceptionHoldsAWorkflowUntilItIsCanceledOrMended() {
        Code buggy = (input, flow) -> {
            flow.compensateWith(Scripted.UNDO, flow.call(Scripted.ECHO, input));
            throw new IllegalStateException("a bug");
        };
        instance = cloud.role("flow").holdOnException().startWorkflows(new Scripted(buggy));
        WorkflowRef<String, String> canceled = instance.start("canceled", "a");
        WorkflowRef<String, String> mended = instance.start("mended", "b");
        assertEquals(WorkflowState.Status.HELD, state(canceled).status());

        canceled.cancel("no need");

        assertEquals(WorkflowState.Status.CANCELED, state(canceled).status());
        assertEquals(List.of("undo a"), undone());
        instance.replayFromEveryStep("canceled");
        deploy((input, flow) -> flow.call(Scripted.ECHO, input));
        assertEquals("b", mended.await(Duration.ZERO));
    }

    @Test
    void aSavedWorkflowThatHasFailedBeforeItsRoleHadTheKeyStillFits() {
        String begun = """
                {"id": "w", "name": "flow", "executionId": "e", "history": [{"type": "EpisodeStarted"}, {"type": "Started"}%s]}
                """;
        instance = cloud.role("flow").holdOnException().startWorkflows(new Scripted((input, flow) -> input.strip()));

        instance.replay(begun.formatted(", {\"type\": \"Ended\", \"step\": 0, \"failure\": {\"type\": \"E\"}}"));
        assertMessage("would be held: the code has thrown Null", AssertionError.class,
                () -> instance.replay(begun.formatted("")));
    }

    /** Replaces the instance. */
    private TestWorkflows<String, String> deploy(Code code) {
        if (instance != null) {
            instance.stop();
        }
        instance = cloud.role("flow").startWorkflows(new Scripted(code));
        return instance;
    }

    private WorkflowRef<String, String> start(Code code) {
        return deploy(code).start("w", "");
    }

    private Duration elapsed() {
        return Duration.between(begin, cloud.now());
    }

    private List<String> undone() {
        return instance.logs().stream().filter(line -> line.startsWith("undo")).toList();
    }

    private static WorkflowState<String, String> state(WorkflowRef<String, String> run) {
        return run.state().orElseThrow();
    }

    private static void log(RoleContext context, String line) {
        context.logger().log(Level.INFO, line);
    }

    private static void assertMessage(String part, Class<? extends Throwable> type, Executable call) {
        String message = assertThrows(type, call).getMessage();
        assertTrue(message.contains(part), message);
    }
}
