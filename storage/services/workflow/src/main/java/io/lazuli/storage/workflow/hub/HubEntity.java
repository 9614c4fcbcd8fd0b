package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.EntityHeadOrBuilder;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedLock;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The id of one durable entity as its hub has it in memory. Its state and its operations stay in the rows. */
final class HubEntity {

    final String id;
    /** By their holders, the oldest first. */
    final SequencedMap<Parent, QueuedLock> lockRequests = new LinkedHashMap<>();
    /** Null if the entity has no rows. */
    EntityHead head;
    /** It shrinks after an answer that was refused or lost, and doubles with each that is taken. */
    int maxBatchOperations = OperationBatch.MAX_OPERATIONS;

    private HubEntity(String id) {
        this.id = id;
    }

    static CompletionStage<HubEntity> read(HubReader rows, String id) {
        HubEntity entity = new HubEntity(id);
        return rows.entityHead(id).thenCompose(head -> {
            entity.head = head.orElse(null);
            return head.isEmpty() || entity.head.getLockRequests() == 0 ? CompletableFuture.<Void>completedStage(null)
                    : rows.each(EntityKeys.lockRequest(id, 0), EntityKeys.lockRequest(id, Long.MAX_VALUE), row -> {
                        QueuedLock request = HubRows.parse(QueuedLock.parser(), row.value());
                        entity.lockRequests.put(request.getHolder(), request);
                    });
        }).thenApply(read -> entity);
    }

    /** The queue of the next batch. Null if nothing can run, as for a null head. */
    static EntityQueue runnableQueue(EntityHeadOrBuilder head) {
        if (head == null) {
            return null;
        }
        if (EntityQueue.HOLDER.size(head) > 0) {
            return EntityQueue.HOLDER;
        }
        return !head.hasHolder() && EntityQueue.INBOX.size(head) > 0 ? EntityQueue.INBOX : null;
    }

    /** The row of an entity that has a {@link #runnableQueue}. */
    static OpenEpisode openBatch(String id, long sinceMillis) {
        return OpenEpisode.newBuilder().setName(EntityIds.markedName(id)).setEntity(true).setSinceMillis(sinceMillis).build();
    }

    /** Null if none waits. */
    QueuedLock nextLockRequest() {
        return lockRequests.isEmpty() ? null : lockRequests.firstEntry().getValue();
    }
}
