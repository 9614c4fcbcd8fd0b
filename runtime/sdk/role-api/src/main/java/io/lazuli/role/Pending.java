package io.lazuli.role;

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
     * Gives it up, unless it is done. A child is canceled. A step gets no further attempt, and one that runs goes on
     * until the workflow ends, which interrupts it. That end waits for neither, unless the workflow fails or is canceled
     * and has noted compensations.
     */
    void cancel();

    /**
     * As {@link Workflow#compensateWith}, with the result as input. The compensation runs only if this has succeeded, also when
     * the workflow has failed before that.
     *
     * @return this
     */
    Pending<T> compensateWith(Step<? super T, ?> step);
}
