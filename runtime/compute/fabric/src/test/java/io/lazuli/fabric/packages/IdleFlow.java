package io.lazuli.fabric.packages;

import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;

/** The class of a package with a workflow role. */
public final class IdleFlow implements WorkflowRole<Void, Void> {

    @Override
    public Void run(Void none, Workflow flow) {
        return null;
    }
}
