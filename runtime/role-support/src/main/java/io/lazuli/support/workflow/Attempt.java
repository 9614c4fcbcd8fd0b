package io.lazuli.support.workflow;

import io.lazuli.role.RoleContext;
import io.lazuli.role.workflow.Step;
import io.lazuli.role.workflow.StepContext;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Runs one attempt of a step, and decides whether another may follow. */
final class Attempt implements StepContext {

    private final WorkflowCode code;
    private final Task task;
    private final Steps.Declared declared;

    private Attempt(WorkflowCode code, Task task, Steps.Declared declared) {
        this.code = code;
        this.task = task;
        this.declared = declared;
    }

    static TaskOutcome run(WorkflowCode code, Task task, Function<Step<?, ?>, Step.Body<?, ?>> bodies)
            throws InterruptedException {
        Optional<Steps.Declared> declared = code.steps.ofTask(task.name());
        if (declared.isEmpty()) {
            return new TaskOutcome.Failed(new Failure("UnknownStep", "the role has no step " + task.name(), "", true));
        }
        return new Attempt(code, task, declared.get()).runInTime(bodies.apply(declared.get().step()));
    }

    private TaskOutcome runInTime(Step.Body<?, ?> body) throws InterruptedException {
        FutureTask<TaskOutcome> outcome = new FutureTask<>(() -> call(body));
        Thread thread = code.threads(task.workflowId()).unstarted(outcome);
        thread.setContextClassLoader(code.role.getClass().getClassLoader());
        thread.start();
        Step<?, ?> step = declared.step();
        try {
            return outcome.get(step.timeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return failed(e.getCause(), step.retry().retries(attempt(), e.getCause()));
        } catch (TimeoutException e) {
            TimeoutException late = new TimeoutException("it has not ended within its timeout of " + step.timeout());
            late.setStackTrace(thread.getStackTrace());
            thread.interrupt();
            return failed(late, step.retry().retries(attempt(), late));
        } catch (InterruptedException e) {
            thread.interrupt();
            thread.join(step.timeout());
            throw e;
        }
    }

    private <I> TaskOutcome call(Step.Body<I, ?> body) throws Exception {
        I input = code.payloads.read(task.input(), declared.types().input(), "the input");
        Object result = body.run(input, this);
        try {
            return new TaskOutcome.Completed(code.payloads.write(result, declared.types().result(), "the result"));
        } catch (IllegalArgumentException e) {
            // The work is done, and would only be done again with the same end.
            return failed(e, false);
        }
    }

    private TaskOutcome failed(Throwable thrown, boolean retried) {
        Failure failure = Failure.of(thrown, !retried);
        code.context.logger().log(Level.WARNING, "workflow " + task.workflowId() + ": attempt " + attempt() + " of the "
                + declared.step() + " has failed, and " + (retried ? "another follows: " + failure.summary()
                        : "was the last: "
                        + (failure.stackTrace().isEmpty() ? failure.summary() : failure.stackTrace().strip())));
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
