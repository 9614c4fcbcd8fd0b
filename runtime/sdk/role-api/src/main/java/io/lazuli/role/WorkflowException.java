package io.lazuli.role;

/** A call of a {@link WorkflowRef} has failed, or its workflow has no result. */
public final class WorkflowException extends RuntimeException {

    /** What has happened. */
    public enum Reason {
        /** No workflow has the id. */
        NOT_FOUND,
        /** The call is beyond a limit, or cannot be served as it is. Nothing was done. */
        REFUSED,
        /** Nothing was done. The call may be repeated. */
        BUSY,
        /** No answer came, or the thread was interrupted. The call may have had its effect. */
        OUTCOME_UNKNOWN,
        /** The workflow still runs. */
        TIMED_OUT,
        /** The workflow has ended with an exception. */
        FAILED,
        /** The workflow has ended after a cancellation. */
        CANCELED,
        /** The workflow was ended from outside, without its compensations. */
        TERMINATED
    }

    private final Reason reason;

    /** The message is one line for people. */
    public WorkflowException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Tells a failed call from a workflow without a result. */
    public Reason reason() {
        return reason;
    }
}
