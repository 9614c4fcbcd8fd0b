package io.lazuli.systemtest.workflows;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.Status;

/** More actions with which a test answers the episodes of a {@link RawHub}. */
public final class RawActions {

    private RawActions() {}

    public static Action child(String id, String workflow) {
        return Action.newBuilder().setChild(Child.newBuilder().setId(id).setName(workflow)).build();
    }

    public static Action failure() {
        return Action.newBuilder().setId(Short.MAX_VALUE)
                .setEnd(End.newBuilder().setStatus(Status.FAILED).setFailure(Events.failure("Bug", "oops"))).build();
    }

    public static Action continueAsNew() {
        return Action.newBuilder().setId(Short.MAX_VALUE).setEnd(End.newBuilder().setStatus(Status.CONTINUED_AS_NEW)).build();
    }
}
