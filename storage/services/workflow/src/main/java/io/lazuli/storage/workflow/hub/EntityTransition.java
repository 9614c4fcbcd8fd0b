package io.lazuli.storage.workflow.hub;

import com.google.protobuf.ByteString;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.EntityFault;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OperationQueue;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedLock;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.TakenOperation;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubRows;

/** One change of one entity. {@link #save} grants the lock that is due, and keeps the counts and the backlog in line. */
final class EntityTransition {

    private static final int MAX_FAULT_CHARS = 200;

    final HubState hub;
    final HubEntity entity;
    final String id;
    final long nowMillis;
    /** An empty one if the entity has no rows. */
    final EntityHead.Builder head;

    EntityTransition(HubState hub, HubEntity entity, long nowMillis) {
        this.hub = hub;
        this.entity = entity;
        this.id = entity.id;
        this.nowMillis = nowMillis;
        this.head = entity.head != null ? entity.head.toBuilder()
                : EntityHead.newBuilder().setId(id).setIncarnation(hub.nextNumber()).setModifiedMillis(nowMillis);
    }

    /** Adds a head to the counts of the header, or with the sign -1 takes it out. */
    static void count(Header.Builder header, EntityHead head, int sign) {
        EntityCounts.Builder counts = header.getEntitiesBuilder();
        counts.setEntities(counts.getEntities() + (head.getStateful() ? sign : 0))
                .setLocked(counts.getLocked() + (head.hasHolder() ? sign : 0))
                .setWaitingOperations(counts.getWaitingOperations() + sign * EntityQueue.waiting(head));
        header.setBytes(header.getBytes()
                + sign * (head.getStateBytes() + head.getInbox().getBytes() + head.getHolderQueue().getBytes()));
    }

    void enqueue(EntityQueue queue, QueuedOperation operation) {
        OperationQueue.Builder span = queue.builderOf(head);
        byte[] row = operation.toBuilder().setMillis(nowMillis).build().toByteArray();
        hub.batch.put(queue.key(id, span.getTo()), row);
        span.setTo(span.getTo() + 1).setBytes(span.getBytes() + row.length);
    }

    /** Removes the first operation of the queue, and answers it if it is a call. */
    void dequeue(EntityQueue queue, TakenOperation taken, OperationResult result) {
        OperationQueue.Builder span = queue.builderOf(head);
        hub.batch.delete(queue.key(id, taken.getNumber()));
        span.setFrom(taken.getNumber() + 1).setBytes(span.getBytes() - taken.getBytes());
        if (taken.getOperation().getCall()) {
            hub.send(EntityMail.answer(taken.getOperation(), result));
        }
    }

    void setState(ByteString state) {
        hub.batch.put(EntityKeys.state(id), state.toByteArray());
        head.setStateful(true).setStateBytes(state.size());
    }

    void deleteState() {
        if (head.getStateful()) {
            hub.batch.delete(EntityKeys.state(id));
        }
        head.clearStateful().clearStateBytes();
    }

    /** @param operation empty for a whole batch */
    void noteFault(String operation, Failure failure) {
        head.setLastFault(EntityFault.newBuilder().setOperation(operation).setMillis(nowMillis)
                .setMessage(Events.shortened(failure.getType() + ": " + failure.getMessage(), MAX_FAULT_CHARS)));
    }

    /** False if it had no request. */
    boolean removeLockRequest(Parent holder) {
        QueuedLock request = entity.lockRequests.remove(holder);
        if (request != null) {
            hub.batch.delete(EntityKeys.lockRequest(id, request.getNumber()));
        }
        return request != null;
    }

    /** An answer to the batch that is out would now be ignored. */
    void dropBatch() {
        hub.backlog.removeEpisode(id);
    }

    HubReply save() {
        grantLockIfDue();
        EntityHead before = entity.head;
        // A lock request waits only behind a holder or an operation.
        boolean empty = !head.getStateful() && !head.hasHolder() && EntityQueue.waiting(head) == 0;
        entity.head = empty ? null : head.setLockRequests(entity.lockRequests.size()).build();
        if (before != null) {
            count(hub.header, before, -1);
        }
        if (empty) {
            hub.batch.delete(EntityKeys.head(id));
        } else {
            hub.batch.put(EntityKeys.head(id), entity.head.toByteArray());
            count(hub.header, entity.head, 1);
        }
        offer(HubEntity.runnableQueue(before) != null, HubEntity.runnableQueue(entity.head) != null);
        return HubReply.CHANGED;
    }

    private void grantLockIfDue() {
        QueuedLock next = entity.nextLockRequest();
        if (next != null && !head.hasHolder() && EntityQueue.HOLDER.size(head) == 0
                && head.getInbox().getFrom() >= next.getBehind()) {
            removeLockRequest(next.getHolder());
            head.setHolder(next.getHolder()).setLockedMillis(nowMillis);
            hub.send(EntityMail.acquired(id, next.getHolder()));
        }
    }

    private void offer(boolean wasRunnable, boolean runnable) {
        if (runnable) {
            OpenEpisode open = HubEntity.openBatch(id, nowMillis);
            if (!wasRunnable) {
                hub.batch.put(HubRows.openEpisode(id), open.toByteArray());
            }
            hub.backlog.putEpisode(id, open);
        } else if (wasRunnable) {
            dropBatch();
            hub.batch.delete(HubRows.openEpisode(id));
        }
    }
}
