package io.lazuli.host.link;

import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.TokenRequest;
import io.lazuli.support.link.WorkflowRequest;

/**
 * The bytes of requests that may be unanswered on a link, in one direction. The asking side keeps to it, and the other side
 * checks that. A request also pays for the reply that it can expect. Not safe for several threads.
 */
final class Credit {

    static final long WINDOW_BYTES = 16 << 20;
    private static final long REQUEST_BYTES = 2 << 10;
    private static final long PAGE_BYTES = 512 << 10;
    private static final long SNAPSHOT_BYTES = 1 << 20;

    /** So little that the most copies of an instance never use their window up. */
    private static final long COPY_BYTES = 16;

    /** Each has a window of its own, so that commands cannot hold up the writes for which they wait. */
    enum Lane {
        /** Without credit a request waits. */
        STORE,
        /** Without credit a command is answered busy. */
        COMMANDS,
        COPIES,
        /** Calls of workflows, which may wait for long. Without credit one is answered busy. */
        WORKFLOWS
    }

    record Cost(Lane lane, long bytes) {}

    private final long[] takenBytes = new long[Lane.values().length];

    static Cost costOf(Request request, int frameBytes) {
        return switch (request) {
            case JournalRequest.ReadEvents read -> new Cost(Lane.STORE, frameBytes + PAGE_BYTES);
            case JournalRequest.LoadSnapshot load -> new Cost(Lane.STORE, frameBytes + SNAPSHOT_BYTES);
            case EntityRequest.Call call -> new Cost(Lane.COMMANDS, frameBytes + REQUEST_BYTES);
            case CopyRequest.Deliver deliver -> new Cost(Lane.COMMANDS, frameBytes + REQUEST_BYTES);
            case CopyRequest other -> new Cost(Lane.COPIES, COPY_BYTES);
            case JournalRequest other -> new Cost(Lane.STORE, frameBytes + REQUEST_BYTES);
            case EntityRequest other -> new Cost(Lane.STORE, frameBytes + REQUEST_BYTES);
            case TokenRequest token -> new Cost(Lane.STORE, frameBytes + REQUEST_BYTES);
            case WorkflowRequest.Call call -> new Cost(Lane.WORKFLOWS, frameBytes + REQUEST_BYTES);
            // The hub has a window of its own for each worker.
            case WorkflowRequest.Work work -> new Cost(Lane.COPIES, COPY_BYTES);
            case WorkflowRequest other -> new Cost(Lane.STORE, frameBytes + REQUEST_BYTES);
        };
    }

    /** What is larger than the window goes alone. */
    boolean take(Cost cost) {
        int lane = cost.lane().ordinal();
        if (takenBytes[lane] > 0 && takenBytes[lane] + cost.bytes() > WINDOW_BYTES) {
            return false;
        }
        takenBytes[lane] += cost.bytes();
        return true;
    }

    void giveBack(Cost cost) {
        takenBytes[cost.lane().ordinal()] -= cost.bytes();
    }
}
