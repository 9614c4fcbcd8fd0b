package io.lazuli.support.workflow;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.json.Json;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One object of a workflow role, as a worker sees it. It keeps nothing between calls, and is safe for any thread. The
 * caller calls the role's {@code onStart} and {@code onStop}. Role code runs on virtual threads of its own, with the
 * role's class loader.
 */
public final class WorkflowCode {

    /** Each is a second. */
    static final int MAX_REPLAY_TICKS = 60;

    final WorkflowRole<?, ?> role;
    final RoleContext context;
    final Payloads payloads;
    final Function<Class<?>, String> roleNames;
    final Signature types;
    final Steps steps;
    final int version;
    final boolean holdsOnException;

    /**
     * Finds the role's steps.
     *
     * @param context its {@link RoleContext#role()} is the name of the workflow
     * @param roleNames gives the role of a child's class, or throws {@link IllegalArgumentException}
     * @param holdsOnException whether an exception from {@code run} that looks like a bug holds the workflow
     * @throws IllegalArgumentException with a message for the author, if the class or one of its steps is not declared properly
     */
    public WorkflowCode(WorkflowRole<?, ?> role, RoleContext context, Supplier<Json> json, Function<Class<?>, String> roleNames,
            boolean holdsOnException) {
        this.holdsOnException = holdsOnException;
        this.role = role;
        this.context = context;
        // A package whose Jackson does not fit fails here, and not in each of its workflows.
        Json ready = json.get();
        this.payloads = new Payloads(() -> ready);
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
        return new Replay(this, episode, new RunCache(this, Integer.MAX_VALUE)).decide(episode, MAX_REPLAY_TICKS);
    }

    /**
     * Runs one attempt of a step, and blocks until it ends or its timeout is over. A failure is logged.
     *
     * @throws InterruptedException if the calling thread is interrupted. The step was interrupted too, and has ended. The task
     *     should be abandoned, so that the attempt does not count
     */
    public TaskOutcome run(Task task) throws InterruptedException {
        return run(task, slow -> { });
    }

    /** @param onSlow gets the thread of the step after each second */
    TaskOutcome run(Task task, Consumer<Thread> onSlow) throws InterruptedException {
        Optional<Attempt> attempt = attempt(task);
        return attempt.isPresent() ? attempt.get().runInTime(onSlow)
                : new TaskOutcome.Failed(new Failure("UnknownStep", "the role has no step " + task.name(), "", true));
    }

    /** For a caller that has its own threads and time. Empty if this code has no such step. */
    public Optional<Attempt> attempt(Task task) {
        return steps.ofTask(task.name()).map(declared -> new Attempt(this, task, declared));
    }

    /** A thread for role code that is not started yet. */
    Thread newThread(String name, Runnable code) {
        Thread thread = Thread.ofVirtual().name(name).unstarted(code);
        thread.setContextClassLoader(role.getClass().getClassLoader());
        return thread;
    }
}
