package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.EntityChange;
import io.lazuli.storage.workflow.proto.EntityDeletion;
import io.lazuli.storage.workflow.proto.OperationQueue;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedLock;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.TakenOperation;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;

/** Decides what a command does to its entity. The nodes that send commands have checked their sizes. */
final class EntityChanges {

    /** They are in memory with their entity. A further one is retried. */
    private static final int MAX_LOCK_REQUESTS = 10_000;
    private static final long LOCK_RETRY_MILLIS = 10_000;
    private static final OperationResult DELETED =
            EntityMail.failed(Events.failure("EntityDeleted", "an operator has deleted the entity before the operation ran"));

    private EntityChanges() {}

    /** @param mailed whether the hub has sent it. Nobody hears the answer then, so no limit refuses it */
    static HubReply apply(EntityTransition change, EntityChange command, boolean mailed) {
        return switch (command.getKindCase()) {
            case OPERATION -> mailed ? deliver(change, command.getOperation()) : admitSignal(change, command.getOperation());
            case LOCK -> requestLock(change, command.getLock());
            case UNLOCK -> mailed ? unlock(change, command.getUnlock()) : releaseOrphan(change, command.getUnlock());
            case ANSWER -> BatchRecording.answered(change, command.getAnswer());
            case REFUSED -> BatchRecording.refused(change, command.getRefused());
            case DELETE -> delete(change, command.getDelete());
            case KIND_NOT_SET -> new HubReply.Rejected(Reason.INVALID, "this node does not know the command");
        };
    }

    private static HubReply admitSignal(EntityTransition change, QueuedOperation signal) {
        if (EntityQueue.INBOX.size(change.head) >= WorkflowLimits.MAX_ENTITY_INBOX_OPERATIONS
                || change.head.getInbox().getBytes() + signal.getSerializedSize() > WorkflowLimits.MAX_ENTITY_INBOX_BYTES) {
            return new HubReply.Rejected(Reason.LIMIT, "at most " + WorkflowLimits.MAX_ENTITY_INBOX_OPERATIONS + " operations of "
                    + WorkflowLimits.MAX_ENTITY_INBOX_BYTES + " bytes together may wait for the entity '" + change.id + "'");
        }
        if (change.hub.hasTooManyOperations()) {
            // Unlike a rejection, a refusal is not remembered for the request's id.
            return Hub.BUSY;
        }
        change.hub.meterActions(1);
        if (signal.getMillis() <= change.nowMillis) {
            return receive(change, signal);
        }
        EntityMail.signal(change.hub, change.id, signal.toBuilder(), change.nowMillis);
        return HubReply.CHANGED;
    }

    private static HubReply deliver(EntityTransition change, QueuedOperation mailed) {
        EntityMail.countScheduled(change.hub.header, mailed, -1);
        return receive(change, mailed);
    }

    private static HubReply receive(EntityTransition change, QueuedOperation operation) {
        boolean ofHolder =
                change.head.hasHolder() && change.head.getHolder().getExecution() == operation.getSender().getExecution();
        change.enqueue(ofHolder ? EntityQueue.HOLDER : EntityQueue.INBOX, operation);
        return change.save();
    }

    private static HubReply requestLock(EntityTransition change, Parent holder) {
        if (change.entity.lockRequests.containsKey(holder)) {
            return HubReply.UNCHANGED;
        }
        if (change.head.getHolder().equals(holder)) {
            // A repair repeats the requests whose grants may be lost.
            change.hub.send(EntityMail.acquired(change.id, holder));
            return HubReply.UNCHANGED;
        }
        if (change.entity.lockRequests.size() >= MAX_LOCK_REQUESTS) {
            change.hub.schedule(EntityMail.lock(change.id, holder), change.nowMillis + LOCK_RETRY_MILLIS, change.nowMillis);
            return HubReply.UNCHANGED;
        }
        QueuedLock request = QueuedLock.newBuilder().setHolder(holder).setBehind(change.head.getInbox().getTo())
                .setNumber(change.hub.nextNumber()).setSinceMillis(change.nowMillis).build();
        change.entity.lockRequests.put(holder, request);
        change.hub.batch.put(EntityKeys.lockRequest(change.id, request.getNumber()), request.toByteArray());
        return change.save();
    }

    private static HubReply unlock(EntityTransition change, Parent holder) {
        if (change.head.getHolder().equals(holder)) {
            change.head.clearHolder().clearLockedMillis();
        } else if (!change.removeLockRequest(holder)) {
            return HubReply.UNCHANGED;
        }
        return change.save();
    }

    /** The unlock goes by mail, so that it stays behind the last calls of a holder that has just ended. */
    private static HubReply releaseOrphan(EntityTransition change, Parent holder) {
        if (!change.head.getHolder().equals(holder)) {
            return HubReply.UNCHANGED;
        }
        change.hub.send(EntityMail.unlock(change.id, holder));
        return HubReply.CHANGED;
    }

    private static HubReply delete(EntityTransition change, EntityDeletion deletion) {
        if (change.head.getIncarnation() != deletion.getIncarnation()) {
            return HubReply.UNCHANGED;
        }
        QueuedLock waiting = change.entity.nextLockRequest();
        if (change.head.hasHolder() || waiting != null) {
            Parent holder = change.head.hasHolder() ? change.head.getHolder() : waiting.getHolder();
            return new HubReply.Rejected(Reason.WRONG_STATUS, "the workflow '" + holder.getId()
                    + "' holds or awaits the lock of '" + change.id + "'; wait for it, or terminate it");
        }
        change.dropBatch();
        EntityQueue queue = deletion.getOfHolder() ? EntityQueue.HOLDER : EntityQueue.INBOX;
        OperationQueue.Builder span = queue.builderOf(change.head);
        for (TakenOperation operation : deletion.getOperationsList()) {
            if (operation.getNumber() >= span.getFrom()) {
                change.dequeue(queue, operation, DELETED);
            }
        }
        // Damage may have taken rows from the queue.
        span.setFrom(Math.max(span.getFrom(), deletion.getTo()));
        if (span.getFrom() == span.getTo()) {
            span.clearBytes();
        }
        if (deletion.getDeletesState()) {
            change.deleteState();
            change.head.clearLastFault();
            change.hub.meterPurge();
        }
        return change.save();
    }
}
