package io.lazuli.storage.workflow.hub;

import com.google.protobuf.StringValue;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EntityCallCompleted;
import io.lazuli.storage.workflow.proto.EntityChange;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.LockAcquired;
import io.lazuli.storage.workflow.proto.OperationFailure;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedOperation;

/** Makes the commands that pass between entities and their senders. */
public final class EntityMail {

    private EntityMail() {}

    public static Command.Builder operation(String entityId, QueuedOperation.Builder operation) {
        return to(entityId, EntityChange.newBuilder().setOperation(operation));
    }

    public static Command.Builder unlock(String entityId, Parent holder) {
        return to(entityId, EntityChange.newBuilder().setUnlock(holder));
    }

    public static Command.Builder to(String entityId, EntityChange.Builder change) {
        return Command.newBuilder().setId(entityId).setEntity(change);
    }

    static Command.Builder lock(String entityId, Parent holder) {
        return to(entityId, EntityChange.newBuilder().setLock(holder));
    }

    static Command.Builder acquired(String entityId, Parent holder) {
        return Command.newBuilder().setId(holder.getId())
                .setLockAcquired(LockAcquired.newBuilder().setHolder(holder).setEntityId(entityId));
    }

    /** It is only for the execution that has made the call. */
    static Command.Builder answer(QueuedOperation call, OperationResult result) {
        Parent caller = call.getSender();
        Event.Builder outcome = Event.newBuilder();
        if (result.hasFailed()) {
            outcome.getEntityFailedBuilder().setRequestId(call.getRequestId()).setTaskId(caller.getTaskId())
                    .setFailure(result.getFailed().getFailure());
        } else {
            EntityCallCompleted.Builder completed =
                    outcome.getEntityCompletedBuilder().setRequestId(call.getRequestId()).setTaskId(caller.getTaskId());
            // Python returns an empty text for no result, which is no JSON for other SDKs.
            StringValue value = result.getSuccess().getResult();
            Events.copy(!value.getValue().isEmpty(), value, completed::setResult);
        }
        return Command.newBuilder().setId(caller.getId()).setExecution(caller.getExecution()).setOutcome(outcome);
    }

    public static OperationResult failed(Failure failure) {
        return OperationResult.newBuilder().setFailed(OperationFailure.newBuilder().setFailure(failure)).build();
    }

    /** Sends a signal at once, or at its time. A scheduled one has no sender, so it never enters that one's lock. */
    static void signal(HubState hub, String entityId, QueuedOperation.Builder signal, long nowMillis) {
        long dueMillis = signal.getMillis();
        hub.noteEntities();
        if (dueMillis > nowMillis) {
            hub.schedule(operation(entityId, signal.clearSender()), dueMillis, nowMillis);
            countScheduled(hub.header, signal.build(), 1);
        } else {
            hub.send(operation(entityId, signal.clearMillis()));
        }
    }

    /** Adds the mail of a scheduled signal to the bytes of the hub, or with the sign -1 takes it out. Other mail is free. */
    static void countScheduled(Header.Builder header, QueuedOperation mailed, int sign) {
        if (mailed.getMillis() != 0) {
            header.setBytes(header.getBytes() + (long) sign * mailed.getSerializedSize());
        }
    }
}
