package io.lazuli.systemtest.workflows;

import io.lazuli.role.Step;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import java.time.Duration;

/** The workflow of {@link WorkflowCrew} as a role. With an input it is its own child. */
public final class AppendingRole implements WorkflowRole<String, String> {

    static final String RESULT = "0,1,2,child,3,4,5,6,child,7,8,9,";

    private static final Step<String, String> COMMA = Step.named("comma").returns((text, step) -> text + ",");
    private static final int STEPS = 10;

    @Override
    public String run(String input, Workflow flow) {
        if (input != null) {
            return flow.call(COMMA, input + "child");
        }
        String text = "";
        for (int step = 0; step < STEPS; step++) {
            text = flow.call(COMMA, text + step);
            if (step % 4 == 2) {
                text = flow.callChild(AppendingRole.class, text);
                flow.sleep(Duration.ofSeconds(1));
            }
        }
        return text;
    }
}
