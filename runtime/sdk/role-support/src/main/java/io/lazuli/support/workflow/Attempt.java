package io.lazuli.support.workflow;

import io.lazuli.role.RoleContext;
import io.lazuli.role.Step;
import io.lazuli.role.StepContext;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** One attempt of a step. It decides whether another may follow. The testkit calls its parts, because it has its own time. */
public final class Attempt implements StepContext {

    private static final long TICK_MILLIS = 1_000;

    private final WorkflowCode code;
    private final Task task;
    private final Steps.Declared declared;

    Attempt(WorkflowCode code, Task task, Steps.Declared declared) {
        this.code = code;
        this.task = task;
        this.declared = declared;
    }

    public Step<?, ?> step() {
        return declared.step();
    }

    /**
     * Runs code with the step's types on this thread.
     *
     * @throws Exception that of the code, for {@link #failed(Throwable)}
     */
    public <I> TaskOutcome call(Step.Body<I, ?> body) throws Exception {
        I input;
        try {
            input = code.payloads.read(task.input(), declared.types().input(), "the input");
        } catch (IllegalArgumentException e) {
            // Another version may have written it, and may read it.
            return abandoned(e.getMessage());
        }
        Object result = body.run(input, this);
        try {
            return new TaskOutcome.Completed(code.payloads.write(result, declared.types().result(), "the result"));
        } catch (IllegalArgumentException e) {
            // The work is done, and would only be done again with the same end.
            return failed(e, false);
        }
    }

    /** Logs the failure. */
    public TaskOutcome failed(Throwable thrown) {
        return failed(thrown, step().retry().retries(attempt(), thrown));
    }

    /** Interrupts the thread of the code. The failure shows where that was. */
    public TaskOutcome timedOut(Thread thread) {
        TimeoutException late = new TimeoutException("it has not ended within its timeout of " + step().timeout());
        late.setStackTrace(thread.getStackTrace());
        thread.interrupt();
        return failed(late);
    }

    TaskOutcome runInTime(Consumer<Thread> onSlow) throws InterruptedException {
        FutureTask<TaskOutcome> outcome = new FutureTask<>(() -> call(step().body()));
        Thread thread = code.newThread("step " + task.name(), outcome);
        thread.start();
        try {
            long leftMillis = step().timeout().toMillis();
            for (; leftMillis > TICK_MILLIS && !thread.join(Duration.ofMillis(TICK_MILLIS)); leftMillis -= TICK_MILLIS) {
                onSlow.accept(thread);
            }
            return outcome.get(leftMillis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return code.context.stopping() ? abandoned("it has thrown " + Failure.of(e.getCause(), false).summary()
                    + " while its instance stops") : failed(e.getCause());
        } catch (TimeoutException e) {
            return timedOut(thread);
        } catch (InterruptedException e) {
            thread.interrupt();
            thread.join(step().timeout());
            throw e;
        }
    }

    private TaskOutcome abandoned(String why) {
        String reason = "workflow " + task.workflowId() + ": the " + step() + " is given back, because " + why;
        code.context.logger().log(Level.WARNING, reason);
        return new TaskOutcome.Abandoned(reason);
    }

    private TaskOutcome failed(Throwable thrown, boolean retried) {
        Failure failure = Failure.of(thrown, !retried);
        String detail = retried || failure.stackTrace().isEmpty() ? failure.summary() : failure.stackTrace().strip();
        code.context.logger().log(Level.WARNING, "workflow " + task.workflowId() + ": attempt " + attempt() + " of the " + step()
                + " has failed, and " + (retried ? "another follows: " : "was the last: ") + detail);
        return new TaskOutcome.Failed(failure);
    }

    @Override
    public String idempotencyKey() {
        return task.idempotencyKey();
    }

    @Override
    public String workflowId() {
        return task.workflowId();
    }

    @Override
    public int attempt() {
        return task.attempt();
    }

    @Override
    public RoleContext context() {
        return code.context;
    }
}
