package io.lazuli.storage.workflow.rows;

import io.lazuli.storage.store.Row;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.EntityHeadOrBuilder;
import io.lazuli.storage.workflow.proto.OperationQueue;
import io.lazuli.storage.workflow.proto.OperationQueueOrBuilder;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.TakenOperation;

/** The two queues of an entity's operations, in the order in which they run. */
public enum EntityQueue {

    /** What the holder of a lock has sent. */
    HOLDER(EntityKeys.HOLDER_QUEUE),
    INBOX(EntityKeys.INBOX);

    private final byte tag;

    EntityQueue(byte tag) {
        this.tag = tag;
    }

    /** The operations of both queues. */
    public static long waiting(EntityHeadOrBuilder head) {
        return HOLDER.size(head) + INBOX.size(head);
    }

    /** What is needed to take the operation of this row from its queue. */
    public static TakenOperation taken(Row row, QueuedOperation parsed) {
        return TakenOperation.newBuilder().setNumber(EntityKeys.numberOf(row.key())).setBytes(row.value().length)
                .setOperation(parsed.toBuilder().clearInput()).build();
    }

    public byte[] key(String id, long number) {
        return EntityKeys.numbered(tag, id, number);
    }

    public OperationQueueOrBuilder of(EntityHeadOrBuilder head) {
        return this == HOLDER ? head.getHolderQueueOrBuilder() : head.getInboxOrBuilder();
    }

    public OperationQueue.Builder builderOf(EntityHead.Builder head) {
        return this == HOLDER ? head.getHolderQueueBuilder() : head.getInboxBuilder();
    }

    public long size(EntityHeadOrBuilder head) {
        return of(head).getTo() - of(head).getFrom();
    }
}
