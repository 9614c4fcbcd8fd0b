package io.lazuli.support.link;

import java.util.List;

/** What role code and its node ask each other about workflows. The host encodes the bodies, and those of the replies. */
public sealed interface WorkflowRequest extends Request {

    /** Of any role, to its hub. Answered with a {@link Reply.Result}. */
    record Call(byte[] body) implements WorkflowRequest {}

    /** Of the node, to a workflow role. Answered with a {@link Reply.Result} when the work is done. */
    record Work(byte[] body) implements WorkflowRequest {}

    /**
     * This run takes work from now on. It is answered when the run is drained, and fails if the hub dismisses the run.
     *
     * @param taskNames those of its steps
     */
    record Serve(List<String> taskNames) implements WorkflowRequest {}

    /** This run takes no new work. Answered at once. */
    record Drain() implements WorkflowRequest {}
}
