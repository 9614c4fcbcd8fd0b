package io.lazuli.samples.teamsite.rules;

import io.lazuli.role.Retry;
import io.lazuli.role.RoleContext;
import io.lazuli.role.Signal;
import io.lazuli.role.Step;
import io.lazuli.role.StepFailedException;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import io.lazuli.samples.teamsite.base.Backend;
import java.time.Duration;

/**
 * The workflow of one run. It brings the timers and the retries, while the database knows how far the run is. So a history has
 * neither the content of rows nor the secrets of webhooks, and a new workflow can take over a run at any point.
 */
public final class RuleFlow implements WorkflowRole<Void, Void> {

    /** Something has changed in the database, such as by an answer. */
    static final Signal<Signal.None> NEWS = Signal.of("news");
    /** The attempts span about four hours. */
    static final int WEBHOOK_ATTEMPTS = 14;

    private static final Retry WEBHOOK = Retry.attempts(WEBHOOK_ATTEMPTS).backoff(Duration.ofSeconds(4), Duration.ofHours(1));
    /** If the database stays away for longer, the workflow fails, and the {@link Dispatcher} starts another. */
    private static final Retry DATABASE = Retry.attempts(60).backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final int MAX_HISTORY_SIZE = 1_000;

    private Backend backend;
    private RunSteps steps;

    private final Step<Void, RunSteps.Next> advance =
            Step.named("advance").retry(DATABASE).returns((none, step) -> steps.advance(step.workflowId()));
    private final Step<RunSteps.Call, Void> webhook =
            Step.named("webhook").retry(WEBHOOK).runs((call, step) -> steps.call(step.workflowId(), call));
    private final Step<RunSteps.Call, Void> giveUp =
            Step.named("give up").retry(DATABASE).runs((call, step) -> steps.giveUp(step.workflowId(), call));

    public RuleFlow() {}

    RuleFlow(RunSteps steps) {
        this.steps = steps;
    }

    @Override
    public void onStart(RoleContext context) {
        if (steps == null) {
            backend = new Backend(context);
            steps = backend.make(Runner.class);
        }
    }

    @Override
    public Void run(Void none, Workflow flow) {
        while (flow.historySize() < MAX_HISTORY_SIZE) {
            switch (flow.call(advance, null)) {
                case RunSteps.End end -> {
                    return null;
                }
                case RunSteps.Wait wait -> flow.awaitSignal(NEWS, wait.time());
                case RunSteps.Call call -> call(flow, call);
            }
            dropNews(flow);
        }
        return flow.continueAsNew(this, null);
    }

    private void call(Workflow flow, RunSteps.Call call) {
        try {
            flow.call(webhook, call);
        } catch (StepFailedException e) {
            flow.logger().log(System.Logger.Level.WARNING, e.getMessage());
            flow.call(giveUp, call);
        }
    }

    /** Signals pile up while the hub is paused. The next look at the database serves them all. */
    private static void dropNews(Workflow flow) {
        boolean more = true;
        while (more) {
            more = flow.pollSignal(NEWS).isPresent();
        }
    }

    @Override
    public void onStop(RoleContext context) {
        if (backend != null) {
            backend.close();
        }
    }
}
