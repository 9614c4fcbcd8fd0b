package io.lazuli.role;

import java.util.List;

/**
 * A role whose method {@link #run} goes on through crashes, updates and waits of months. The cloud records the outcome of
 * each {@link Step}. To continue a workflow, it calls {@code run} again from the start and answers from that record, which
 * is a replay.
 *
 * <p>So {@code run} must make the same calls each time. It takes time, random numbers and ids from its {@link Workflow}, and
 * leaves files, the network and settings to steps. Each instance is one object of the class, and serves many workflows at once.
 * The state of a workflow therefore belongs in local variables.
 *
 * @param <I> the input; {@code Void} for none. Inputs and results travel as JSON of at most 1 MiB
 * @param <O> the result; {@code Void} for none
 */
public non-sealed interface WorkflowRole<I, O> extends Role {

    /** Prepares what steps need, within the role's start timeout. An exception recycles the instance. */
    default void onStart(RoleContext context) throws Exception {}

    /**
     * The workflow. It ends when this method has returned and the steps that it has started have ended.
     *
     * @throws Exception to run the compensations and end as Failed, or as Canceled after a cancellation. With the role's key
     *     {@code hold-on-exception} it holds the workflow instead, until other code is deployed or it is canceled. A
     *     {@link StepFailedException}, a {@link CanceledException}, a {@link PermanentException} and a limit always end it, also
     *     as causes
     */
    O run(I input, Workflow flow) throws Exception;

    /**
     * The version of this code, from 1 on. A workflow keeps the version with which it began as {@link Workflow#version()}. Code
     * does not touch a workflow of a higher version than its own.
     */
    default int version() {
        return 1;
    }

    /**
     * Further classes whose static fields hold steps, or objects whose fields do. The fields of the role itself are always
     * searched. Called once, before {@link #onStart}.
     */
    default List<Object> stepHolders() {
        return List.of();
    }

    /** Cleans up after the last step has ended; bounded by the role's stop timeout (default 30 s). */
    default void onStop(RoleContext context) throws Exception {}
}
