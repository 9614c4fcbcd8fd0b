package io.lazuli.bench.role;

import io.lazuli.role.Step;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import java.util.stream.IntStream;

/** A workflow of as many empty steps as its input says: in sequence, or all at once for a negative input. */
public final class ManySteps implements WorkflowRole<Integer, Integer> {

    private static final Step<Integer, Integer> ADD = Step.named("add").returns((number, step) -> number + 1);

    @Override
    public Integer run(Integer steps, Workflow flow) {
        if (steps < 0) {
            return flow.all(IntStream.range(0, -steps).mapToObj(i -> flow.start(ADD, i)).toList()).size();
        }
        int done = 0;
        while (done < steps) {
            done = flow.call(ADD, done);
        }
        return done;
    }
}
