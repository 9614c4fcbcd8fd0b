package io.lazuli.storage.workflow;

import io.lazuli.kernel.ServiceRefusal;

/** Why a call on a hub has failed. The message is a sentence for people, without a capital or a full stop. */
public final class WorkflowException extends RuntimeException implements ServiceRefusal {

    /** The names are stored among the answers of calls. */
    public enum Reason {
        /** The request can never succeed. */
        INVALID,
        /** It is beyond a limit, which the message names. */
        LIMIT,
        NO_HUB,
        NO_WORKFLOW,
        EXISTS,
        /** The workflow's status does not allow it. */
        WRONG_STATUS,
        /** The disks are full. */
        NO_ROOM,
        /** Not all nodes know workflows yet. */
        NODES_TOO_OLD,
        /** Nothing was done. The same call may succeed in a moment. */
        BUSY,
        /** No answer has come, so it is unknown what was done. */
        TIMED_OUT
    }

    private final Reason reason;

    public WorkflowException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public boolean isTemporary() {
        return isTransient();
    }

    public boolean isTransient() {
        return reason == Reason.BUSY || reason == Reason.TIMED_OUT;
    }
}
