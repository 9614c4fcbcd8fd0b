package io.lazuli.role;

import java.time.Duration;
import java.util.Optional;

/**
 * Reaches the workflow with one id, whether it exists or not. All methods block, and may be called from any thread but that of an
 * actor or a workflow. A value that has no JSON of at most 1 MiB causes an {@link IllegalArgumentException}. Everything else that
 * goes wrong is a {@link WorkflowException}.
 *
 * @param <I> the input
 * @param <O> the result
 */
public interface WorkflowRef<I, O> {

    /** Unique among the workflows of the deployment. */
    String id();

    /**
     * Starts the workflow, unless one has this id. So the call may be repeated. A finished workflow keeps its id until it is
     * purged, by default after 30 days.
     *
     * @return false if there was one
     */
    boolean start(I input);

    /**
     * Returns when the signal is stored. A workflow that has ended drops it.
     *
     * @throws WorkflowException {@code NOT_FOUND} if no workflow has this id
     */
    <T> void signal(Signal<T> signal, T value);

    /** As {@link #signal(Signal, Object)}, without a value. */
    default void signal(Signal<Signal.None> signal) {
        signal(signal, Signal.None.NONE);
    }

    /** Asks the workflow to compensate and end, and returns when that is stored. A second call has no effect. */
    void cancel(String reason);

    /** Empty if no workflow has this id. */
    Optional<WorkflowState<I, O>> state();

    /**
     * Waits for the result.
     *
     * @throws WorkflowException {@code FAILED}, {@code CANCELED} or {@code TERMINATED} if it has ended so, {@code TIMED_OUT} if
     *     it still runs, {@code NOT_FOUND} if no workflow has this id
     */
    O await(Duration timeout);
}
