package io.lazuli.host.link;

import io.lazuli.role.WorkflowException;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.link.WorkflowRequest;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.Episode;
import io.lazuli.support.workflow.Task;
import io.lazuli.support.workflow.TaskOutcome;
import io.lazuli.support.workflow.WorkflowBackend;
import java.io.IOException;
import java.util.Optional;

/** The body of a {@link WorkflowRequest} or of its reply. No list in it has more than 10,000 elements. */
public sealed interface WorkflowMessage {

    /** What any role asks of its hub. Each may be answered {@link Refused}. */
    sealed interface Call extends WorkflowMessage {
        /** Of the workflow. */
        String id();
    }

    /** Answered {@link Stored}. */
    record Start(String role, String id, String input) implements Call {}

    /** Answered {@link Stored}. */
    record Signal(String id, String name, String payload) implements Call {}

    /** Answered {@link Found}, when the workflow has ended or the wait is over. */
    record Look(String id, long waitMillis) implements Call {
        public static final long MAX_WAIT_MILLIS = 30_000;
    }

    /** @param changed false if the id was taken, or the workflow has ended */
    record Stored(boolean changed) implements WorkflowMessage {}

    record Found(Optional<WorkflowBackend.Snapshot> workflow) implements WorkflowMessage {}

    record Refused(WorkflowException.Reason reason, String message) implements WorkflowMessage {}

    /** What a node gives to a workflow role. The token is the hub's. */
    sealed interface Work extends WorkflowMessage {}

    /**
     * A history may not fit into a frame, so it comes in pages. The last is answered {@link Decided}, {@link TooLarge},
     * {@link Uncached} or {@link Abandoned}.
     *
     * @param continues the token of the episode whose cached run this one continues without its past; otherwise empty
     */
    record Replay(String token, String continues, Episode page, boolean last) implements Work {}

    /** Answered {@link Ran} or {@link Abandoned}. */
    record RunStep(String token, Task task) implements Work {}

    /** The hub needs no answer to this work any more. */
    record Obsolete(String token) implements Work {}

    /** @param cached whether the next episode may come without its past */
    record Decided(Decision decision, boolean cached) implements WorkflowMessage {

        /** More than a hub takes, and less than a frame. */
        private static final int MAX_BYTES = 6 << 20;

        /** {@link TooLarge} takes the place of one that would not pass the link. */
        @Override
        public Reply toReply() {
            byte[] body = toBytes();
            boolean tooMany = decision instanceof Decision.Proceed proceed && proceed.actions().size() > FrameCodec.MAX_ELEMENTS;
            return tooMany || body.length > MAX_BYTES ? new TooLarge().toReply() : Reply.Result.of(body);
        }
    }

    /** The decision is beyond the limits of a hub. Each replay would make the same. */
    record TooLarge() implements WorkflowMessage {}

    /** The run that the episode continues is not cached any more. */
    record Uncached() implements WorkflowMessage {}

    record Ran(TaskOutcome outcome) implements WorkflowMessage {}

    /** The work was not done, and is to be offered again. */
    record Abandoned() implements WorkflowMessage {}

    default byte[] toBytes() {
        return FrameCodec.writeBody(this);
    }

    default Reply toReply() {
        return Reply.Result.of(toBytes());
    }

    /** @throws RequestException if the bytes are no message, or one beyond the limits */
    static WorkflowMessage of(byte[] body) {
        try {
            return FrameCodec.readBody(body);
        } catch (IOException e) {
            throw new RequestException("a message about workflows is malformed or has too many parts");
        }
    }

    /** A reply that the link has made by itself says that it is busy. Throws as {@link #of(byte[])}. */
    static WorkflowMessage of(Reply.Result reply) {
        return reply.failure().isPresent() ? new Refused(WorkflowException.Reason.BUSY, reply.text()) : of(reply.body());
    }
}
