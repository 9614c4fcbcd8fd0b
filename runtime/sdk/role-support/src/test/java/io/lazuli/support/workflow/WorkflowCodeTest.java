package io.lazuli.support.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.Retry;
import io.lazuli.role.RoleContext;
import io.lazuli.role.Step;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.jackson.JacksonJson;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** What needs real time and real threads. The tests of the testkit have the rest. */
class WorkflowCodeTest {

    private static final class Stuck implements WorkflowRole<Void, Void> {

        final CountDownLatch interrupted = new CountDownLatch(1);
        final Step<Void, Void> brief =
                Step.named("brief").retry(Retry.attempts(2)).timeout(Duration.ofMillis(1)).runs((nothing, step) -> hang());
        final Step<Void, Void> patient = Step.named("patient").runs((nothing, step) -> hang());
        final Step<Void, Void> mute = Step.named("mute").runs((nothing, step) -> {
            throw new StackOverflowError();
        });

        @Override
        public Void run(Void input, Workflow flow) throws InterruptedException {
            while (flow.id().equals("spins")) {
                flow.now();
            }
            hang();
            return null;
        }

        private void hang() throws InterruptedException {
            try {
                new CountDownLatch(1).await();
            } finally {
                interrupted.countDown();
            }
        }
    }

    private final Stuck role = new Stuck();
    private volatile boolean stopping;
    private final RoleContext context = (RoleContext) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {RoleContext.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "role" -> "flow";
                case "stopping" -> stopping;
                default -> System.getLogger("flow");
            });
    private final WorkflowCode code =
            new WorkflowCode(role, context, () -> new JacksonJson(getClass().getClassLoader(), (name, key) -> null),
            type -> "flow", false);

    @Test
    void anAttemptIsInterruptedAtItsTimeoutAndOnlyTheLastIsPermanent() throws InterruptedException {
        Failure first = failureOf(task(role.brief, 1));
        assertEquals(TimeoutException.class.getName(), first.type());
        assertFalse(first.permanent());
        assertTrue(failureOf(task(role.brief, 2)).permanent());
        role.interrupted.await();
    }

    @Test
    void anErrorWithoutAMessageFailsOnlyItsStep() throws InterruptedException {
        assertEquals("StackOverflowError", failureOf(task(role.mute, 1)).summary());
    }

    @Test
    void aStopInterruptsTheStepAndLeavesNoOutcome() {
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> code.run(task(role.patient, 1)));
        assertEquals(0, role.interrupted.getCount());
    }

    @Test
    void codeThatBlocksIsHeld() throws InterruptedException {
        String reason = assertInstanceOf(Decision.Hold.class, decide("w", 0)).reason();
        assertTrue(reason.endsWith("belongs in a step"), reason);
    }

    @Test
    void codeThatSpinsOnEachCarrierIsHeld() throws InterruptedException, ExecutionException {
        Callable<Decision> replay = () -> decide("spins", 1);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Decision> one
                    : threads.invokeAll(Collections.nCopies(Runtime.getRuntime().availableProcessors(), replay))) {
                assertInstanceOf(Decision.Hold.class, one.get());
            }
        }
    }

    @Test
    void aStepThatThrowsWhileItsInstanceStopsUsesUpNoAttempt() throws InterruptedException {
        stopping = true;
        assertInstanceOf(TaskOutcome.Abandoned.class, code.run(task(role.mute, 1)));
    }

    /** Running workflows have given these to banks and to children. */
    @Test
    void derivedIdsNeverChange() {
        assertEquals("3b227dbe-52b2-32b5-a89d-231b821a1265", task(role.brief, 2).idempotencyKey());
        assertEquals("w:7e6cffefff82", Ids.ofChild("w", "e", 3));
    }

    private Decision decide(String id, int maxTicks) throws InterruptedException {
        Episode episode = new Episode(
                id, "e", List.of(), List.of(new HistoryEvent.EpisodeStarted(1), new HistoryEvent.Started("", null)), true);
        return new Replay(code, episode, new RunCache(code, RunCache.USUAL_MIN_EVENTS)).decide(episode, maxTicks);
    }

    private Failure failureOf(Task task) throws InterruptedException {
        return assertInstanceOf(TaskOutcome.Failed.class, code.run(task)).failure();
    }

    private static Task task(Step<?, ?> step, int attempt) {
        return new Task("w", "e", 2 * (attempt - 1), "flow." + step.name(), null, Task.tagsOf(attempt, 0));
    }
}
