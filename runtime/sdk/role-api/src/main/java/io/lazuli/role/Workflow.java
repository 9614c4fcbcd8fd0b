package io.lazuli.role;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * All that the code of a workflow may do to the world. Only the thread that was given this object may use it. A long wait costs
 * no thread and no memory: it leaves {@code run} with an {@link Error}, and a later replay goes on. Calls that {@code catch} and
 * {@code finally} blocks make on that way out have no effect. With a long history, a wait may keep its thread for up to two
 * minutes instead, which saves the replay. So keep no lock through a wait.
 *
 * <p>After a cancellation, the next call that starts or waits for something throws {@link CanceledException}. A running attempt
 * of a step is not interrupted, and its result is still returned. A step that cleans up needs
 * {@link Step.Builder#evenIfCanceled()}. A value that has no JSON of at most 1 MiB causes an {@link IllegalArgumentException}.
 *
 * <p>After a limit of the hub, such as that of the history, each such call throws an {@link Error}. The workflow then runs its
 * compensations, and fails as {@code LimitExceeded}.
 */
public interface Workflow {

    /** What its starter or its parent has named it. It stays when the workflow continues as new. */
    String id();

    /** The {@link WorkflowRole#version()} of the code that has begun this workflow, or has last continued it as new. */
    int version();

    /**
     * Runs a step and waits for its result.
     *
     * @throws StepFailedException after its last attempt
     */
    default <I, O> O call(Step<I, O> step, I input) {
        return start(step, input).get();
    }

    /** Starts a step, which runs beside the workflow and its other steps. At most 10,000 steps, timers and children are open. */
    <I, O> Pending<O> start(Step<I, O> step, I input);

    /**
     * Runs a workflow of a role of this deployment and waits for its result.
     *
     * @throws StepFailedException if it ends in any other way
     */
    default <I, O> O callChild(Class<? extends WorkflowRole<I, O>> role, I input) {
        return startChild(role, input).get();
    }

    /** Starts a child. Its id is that of its parent with a suffix. */
    <I, O> Child<O> startChild(Class<? extends WorkflowRole<I, O>> role, I input);

    /** Starts a child with this id. It replaces a finished workflow, and fails as {@code AlreadyExists} beside a running one. */
    <I, O> Child<O> startChild(Class<? extends WorkflowRole<I, O>> role, String id, I input);

    /**
     * Waits until all are done, also if some fail.
     *
     * @return the results in the order of the list
     * @throws StepFailedException that of the first in the list that has failed
     */
    <T> List<T> all(List<? extends Pending<? extends T>> pending);

    /** As {@link #all(List)}, for different types. {@link Pending#get} has the results afterwards. */
    default void all(Pending<?>... pending) {
        all(List.of(pending));
    }

    /**
     * Waits until one is done, by success or by failure. The others go on.
     *
     * @return the one that was done first
     * @throws IllegalArgumentException if the list is empty
     */
    <P extends Pending<?>> P any(List<P> pending);

    /** As {@link #any(List)}, for different types. Compare the answer with {@code ==}. */
    default Pending<?> any(Pending<?>... pending) {
        return any(List.of(pending));
    }

    /** Waits so long. It may be years. */
    default void sleep(Duration duration) {
        timer(duration).get();
    }

    /** Waits until then, or for a moment if that is past. */
    default void sleepUntil(Instant time) {
        sleep(Duration.between(now(), time));
    }

    /** Starts a timer, usually for {@link #any}. */
    Pending<Void> timer(Duration duration);

    /** Takes the oldest signal of this kind, and waits for one if there is none. */
    default <T> T awaitSignal(Signal<T> signal) {
        return nextSignal(signal).get();
    }

    /** As {@link #awaitSignal(Signal)}; empty if none has come in time. */
    <T> Optional<T> awaitSignal(Signal<T> signal, Duration timeout);

    /** Takes the oldest signal of this kind if there is one. It does not wait. */
    <T> Optional<T> pollSignal(Signal<T> signal);

    /** For {@link #any}. It takes a signal only when it wins or is waited for, so a loser leaves its signal to later calls. */
    <T> Pending<T> nextSignal(Signal<T> signal);

    /** Sends a signal to a workflow of this deployment, once. It is dropped if none with this id runs. */
    <T> void send(String workflowId, Signal<T> signal, T value);

    /**
     * Notes a step that runs if {@code run} ends with an exception, as after a cancellation or a limit. Compensations run one
     * after the other, the last first, when all other steps and children have ended. One that fails does not stop the rest.
     * A workflow cannot be rewound once one has begun.
     */
    <I> void compensateWith(Step<I, ?> step, I input);

    /**
     * Write {@code return flow.continueAsNew(this, input)}. The workflow then begins again with the same id, an empty history and
     * the newest version. Signals that it has not taken go along, and it is held if they are more than 10,000 or 5 MiB. Its
     * compensations and its children stay behind.
     *
     * @return null
     */
    <I, O> O continueAsNew(WorkflowRole<I, O> self, I input);

    /**
     * The number of events up to here, without the signals that wait to be taken. A history has at most 50,000, and a replay
     * reads them all. So a loop should continue as new after a few thousand.
     */
    int historySize();

    /** Any value with JSON, for {@link WorkflowState#customStatus} and {@code lazuli workflow show}. Null removes it. */
    void setCustomStatus(Object status);

    /** When the last wait ended. It is the same in each replay, and never goes back. */
    Instant now();

    /** Gives the same numbers in each replay. They are not fit for secrets. */
    RandomGenerator random();

    /** Another at each call, and the same ones in each replay. */
    UUID newId();

    /** The role's log, with the workflow's id in front. It is silent during a replay. */
    System.Logger logger();
}
