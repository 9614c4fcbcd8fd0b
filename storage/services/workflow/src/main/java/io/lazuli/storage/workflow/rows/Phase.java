package io.lazuli.storage.workflow.rows;

import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Status;
import java.util.Locale;

/** A workflow's status as people see it, and as workflows are listed and counted. The codes are stored. */
public enum Phase {
    PENDING(1),
    RUNNING(2),
    SUSPENDED(3),
    /** Pending or running, but the code of a worker does not match its history. */
    HELD(4),
    COMPLETED(5),
    FAILED(6),
    CANCELED(7),
    TERMINATED(8);

    private final int code;

    Phase(int code) {
        this.code = code;
    }

    public static Phase of(Head head) {
        return head.hasHold() && head.getStatus() != Status.SUSPENDED ? HELD : of(head.getStatus());
    }

    public static Phase of(Status status) {
        return switch (status) {
            case PENDING -> PENDING;
            case RUNNING, CONTINUED_AS_NEW, UNRECOGNIZED -> RUNNING;
            case SUSPENDED -> SUSPENDED;
            case COMPLETED -> COMPLETED;
            case FAILED -> FAILED;
            case CANCELED -> CANCELED;
            case TERMINATED -> TERMINATED;
        };
    }

    public int code() {
        return code;
    }

    public boolean isFinished() {
        return code >= COMPLETED.code;
    }

    /** Such as {@code Running}. */
    public String word() {
        return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
    }
}
