package io.lazuli.bench.role;

import io.lazuli.role.Step;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import java.time.Duration;

/** A workflow of three steps that each add one. With a negative input it sleeps for a month instead. */
public final class ThreeSteps implements WorkflowRole<Integer, Integer> {

    private static final Step<Integer, Integer> STEP = Step.named("step").returns((input, step) -> input + 1);
    private static final Duration MONTH = Duration.ofDays(30);

    @Override
    public Integer run(Integer input, Workflow flow) {
        if (input < 0) {
            flow.sleep(MONTH);
        }
        return flow.call(STEP, flow.call(STEP, flow.call(STEP, input)));
    }
}
