package io.lazuli.role;

import java.time.Instant;
import java.util.Optional;

/**
 * A workflow at one moment. A value that cannot be read as its type causes an {@link IllegalArgumentException}.
 *
 * @param <I> the input
 * @param <O> the result
 */
public interface WorkflowState<I, O> {

    /** As {@code lazuli workflow list} shows it. */
    enum Status {
        /** No instance has begun it yet. */
        PENDING,
        RUNNING,
        SUSPENDED,
        /**
         * The code does not match its history, or has thrown an exception in a role with {@code hold-on-exception}. It goes on
         * when other code runs.
         */
        HELD,
        COMPLETED,
        FAILED,
        CANCELED,
        TERMINATED;

        /** Whether the workflow has ended, in any way. */
        public boolean isFinished() {
            return compareTo(COMPLETED) >= 0;
        }
    }

    /** When the state was read. */
    Status status();

    /** When its start was stored. */
    Instant created();

    /** That of the start, or of the last {@link Workflow#continueAsNew}. */
    I input();

    /** Empty unless it has completed with a result other than null. */
    Optional<O> result();

    /** Why it has failed, was canceled or is held. */
    Optional<String> problem();

    /** The last value of {@link Workflow#setCustomStatus}. */
    <T> Optional<T> customStatus(Class<T> type);
}
