package io.lazuli.testkit;

import io.lazuli.role.Step;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.WorkflowRef;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.support.workflow.WorkflowClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An instance of a workflow role. Timers, retries and the timeouts of steps follow the test's time. Workflows outlive
 * {@link #stop} and {@link #crash}, so the next instance may have other code.
 *
 * @param <I> the workflow's input
 * @param <O> its result
 */
public final class TestWorkflows<I, O> extends TestInstance {

    final WorkflowRole<I, O> role;
    private final WorkflowWorker worker;
    private final WorkflowClient client;
    private final boolean holdsOnException;

    TestWorkflows(TestContext context, WorkflowRole<I, O> role, boolean holdsOnException) {
        super(context);
        this.role = role;
        this.holdsOnException = holdsOnException;
        this.worker = new WorkflowWorker(role, this, holdsOnException);
        this.client = new WorkflowClient(new TestBackend(context.cloud, Optional.empty()), () -> context.node().json);
    }

    /**
     * The test's way to a workflow. Its calls return when the roles have settled. Its {@code await} moves the time until the
     * workflow has ended or is held, or the timeout is over.
     */
    public WorkflowRef<I, O> ref(String id) {
        return client.ref(context.role(), roleClass(), id);
    }

    /**
     * Starts a workflow, and returns its {@link #ref} when it can do no more without time passing.
     *
     * @throws IllegalStateException if one has this id
     */
    public WorkflowRef<I, O> start(String id, I input) {
        WorkflowRef<I, O> ref = ref(id);
        if (!ref.start(input)) {
            throw new IllegalStateException("the workflow '" + id + "' exists");
        }
        return ref;
    }

    /**
     * From now on this instance runs other code for the step. The step's retries and timeout stay.
     *
     * @throws IllegalArgumentException if the role has no step of this name
     */
    public <A, R> TestWorkflows<I, O> replace(Step<A, R> step, Step.Body<A, R> body) {
        if (!worker.serves(step)) {
            throw new IllegalArgumentException("the role " + context.role() + " has no " + step);
        }
        worker.replacements.put(step.name(), body);
        return this;
    }

    /** From now on each attempt that succeeds runs once more, as after a crash just before its result was recorded. */
    public TestWorkflows<I, O> runStepsTwice() {
        worker.stepsRunTwice = true;
        return this;
    }

    /** The names of the steps that the workflow has begun, in their order, and once for each attempt. */
    public List<String> steps(String id) {
        synchronized (clock) {
            clock.settle();
            return List.copyOf(context.cloud.hub.get(id).steps);
        }
    }

    /** Ends a workflow without its compensations, as {@code lazuli workflow terminate} does. Its children go on. */
    public void terminate(String id) {
        synchronized (clock) {
            context.cloud.hub.terminate(context.cloud.hub.get(id));
            clock.settle();
        }
    }

    /**
     * Replays a workflow of this test from each place at which it has waited, since it last continued as new. No step runs.
     *
     * @throws AssertionError unless this instance's code does the same each time, with the same inputs, times and result
     */
    public void replayFromEveryStep(String id) {
        TestRun run;
        List<HistoryEvent> past;
        List<TestRun.Recorded> episodes;
        synchronized (clock) {
            clock.settle();
            run = context.cloud.hub.get(id);
            past = List.copyOf(run.past);
            episodes = List.copyOf(run.episodes);
        }
        replays().fromEveryStep(run, past, episodes);
    }

    /**
     * Replays a file that {@code lazuli workflow show ID --json} has written. No step runs.
     *
     * @throws AssertionError if the cloud would hold that workflow with this code, or the code does not end where
     *     the history does
     * @throws IllegalArgumentException if the file is no history of a role of this name
     * @throws UncheckedIOException if it cannot be read
     */
    public void replay(Path history) {
        try {
            replays().saved(Files.readAllBytes(history), context.node().json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@link #replay(Path)}, for the file's text. */
    public void replay(String historyJson) {
        replays().saved(historyJson.getBytes(StandardCharsets.UTF_8), context.node().json);
    }

    WorkerRole worker() {
        return worker;
    }

    @SuppressWarnings("unchecked")
    Class<? extends WorkflowRole<I, O>> roleClass() {
        return (Class<? extends WorkflowRole<I, O>>) role.getClass();
    }

    /** Their lines stay out of {@link #logs}. */
    private Replays replays() {
        TestContext silent = new TestContext(context.cloud, context.role(), context.number, context.settings(), Optional.empty(),
                Optional.empty(), context.databases());
        return new Replays(silent.codeOf(role, holdsOnException), silent.codeOf(role, false));
    }
}
