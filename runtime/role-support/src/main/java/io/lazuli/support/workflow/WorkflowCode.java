package io.lazuli.support.workflow;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkflowRole;
import io.lazuli.role.workflow.Step;
import io.lazuli.support.json.Json;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One object of a workflow role, as a worker sees it. It keeps nothing between calls, and is safe for any thread. The caller
 * calls the role's {@code onStart} and {@code onStop}. Role code runs on virtual threads of its own, with the role's class
 * loader.
 */
public final class WorkflowCode {

    final WorkflowRole<?, ?> role;
    final RoleContext context;
    final Payloads payloads;
    final Function<Class<?>, String> roleNames;
    final Signature types;
    final Steps steps;
    final int version;

    /**
     * Finds the role's steps.
     *
     * @param context its {@link RoleContext#role()} is the name of the workflow
     * @param roleNames gives the role of a child's class, or throws {@link IllegalArgumentException}
     * @throws IllegalArgumentException with a message for the author, if the class or one of its steps is not declared properly
     */
    public WorkflowCode(WorkflowRole<?, ?> role, RoleContext context, Supplier<Json> json, Function<Class<?>, String> roleNames) {
        this.role = role;
        this.context = context;
        this.payloads = new Payloads(json);
        this.roleNames = roleNames;
        this.types = Signature.of(role.getClass());
        this.steps = new Steps(context.role(), role);
        this.version = role.version();
        if (version < 1) {
            throw new IllegalArgumentException("the version of " + role.getClass().getName() + " is 1 or more, not " + version);
        }
    }

    /** The name of the episodes that this code serves, in all versions. */
    public String workflowName() {
        return context.role();
    }

    /** The names of the tasks that this code serves; may be empty. */
    public Set<String> taskNames() {
        return steps.taskNames();
    }

    /**
     * Replays the history and continues the workflow. It blocks, and has no effect but lines in the log. Code that does not come
     * to a wait within a minute is held.
     *
     * @throws InterruptedException if the calling thread is interrupted; the episode should be abandoned
     * @throws OutOfMemoryError if the code had one, which says nothing about this workflow; the episode should be abandoned
     */
    public Decision replay(Episode episode) throws InterruptedException {
        return Replay.decide(this, episode);
    }

    /**
     * Runs one attempt of a step, and blocks until it ends or its timeout is over. A failure is logged.
     *
     * @throws InterruptedException if the calling thread is interrupted. The step was interrupted too, and has ended. The task
     *     should be abandoned, so that the attempt does not count
     */
    public TaskOutcome run(Task task) throws InterruptedException {
        return run(task, Step::body);
    }

    /** As {@link #run(Task)}, with other code for the step. It must have the step's types. */
    public TaskOutcome run(Task task, Function<Step<?, ?>, Step.Body<?, ?>> bodies) throws InterruptedException {
        return Attempt.run(this, task, bodies);
    }

    /** Makes the threads of role code. */
    Thread.Builder threads(String workflowId) {
        return Thread.ofVirtual().name("workflow " + workflowId);
    }
}
