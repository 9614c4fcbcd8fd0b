package io.lazuli.role.workflow;

/**
 * A step, child, timer or signal that a workflow can wait for. It belongs to the call of {@code run} that has made it.
 *
 * @param <T> the result
 */
public interface Pending<T> {

    /**
     * Waits for the result.
     *
     * @throws StepFailedException if the step or child has failed
     * @throws CanceledException if this or the workflow was canceled
     */
    T get();

    /** Whether the outcome is there, so that {@link #get} would not wait. Only a wait lets outcomes arrive. */
    boolean isDone();

    /**
     * Gives it up, unless it is done. A step gets no further attempt, but one that runs is not interrupted. A child is canceled.
     * The workflow's end does not wait for either, unless it has a compensation to run for them.
     */
    void cancel();

    /**
     * As {@link Workflow#compensateWith}, with the result as input. The compensation runs only if this has succeeded, also when
     * the
     * workflow has failed before that.
     *
     * @return this
     */
    Pending<T> compensateWith(Step<? super T, ?> step);
}
