package io.lazuli.storage.workflow.client;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.hub.EntityMail;
import io.lazuli.storage.workflow.proto.EntityChange;
import io.lazuli.storage.workflow.proto.EntityDeletion;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedLock;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.SignalEntityRequest;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What clients do with the durable entities of one hub. It behaves as {@link HubClient} does. An id is {@code @name@key}, and the
 * letter case of its name does not count. Changes need format level 29.
 */
public final class HubEntities {

    /** Of the operations, and of the lock requests, that {@link #waiting} tells. */
    public static final int MAX_SHOWN = 20;

    private static final int DELETED_PER_COMMAND = 1_000;
    private static final int CLEANED_PER_PAGE = 100;

    /** The first operations, with those of the holder in front, and the first lock requests. */
    public record Waiting(List<QueuedOperation> operations, List<QueuedLock> lockRequests) {}

    /** @param cursor empty after the last page */
    public record Cleaned(int releasedLocks, String cursor) {}

    private final HubAccess hub;

    HubEntities(HubAccess hub) {
        this.hub = hub;
    }

    static CompletionStage<Void> levelReached(HubAccess hub) {
        return hub.hubs().retries.reached(FormatLevel.DURABLE_ENTITIES, "durable entities");
    }

    /** Fails with {@code NODES_TOO_OLD} unless the cloud can have entities. */
    public CompletionStage<Void> checkLevel() {
        return levelReached(hub);
    }

    /**
     * Completes when the signal is durable. Fails with {@code LIMIT} while the entity's inbox is full. A request that has an id
     * counts once if it is repeated within seconds, as gRPC does after a broken connection.
     */
    public CompletionStage<Void> signal(SignalEntityRequest request) {
        return levelReached(hub).thenCompose(reached -> {
            String id = Checks.operation(request.getId(), request.getOperation(), request.getInput(), request.getRequestId());
            UUID guid = request.getRequestId().isEmpty() ? UUID.randomUUID() : UUID.nameUUIDFromBytes(request.toByteArray());
            QueuedOperation.Builder signal = QueuedOperation.newBuilder().setRequestId(guid.toString())
                    .setName(request.getOperation()).setMillis(Events.millis(request.getDue()));
            Events.copy(request.hasInput(), request.getInput(), signal::setInput);
            return hub.change(guid.getMostSignificantBits() ^ guid.getLeastSignificantBits(), EntityMail.operation(id, signal));
        }).thenAccept(changed -> { });
    }

    /** Empty unless the entity has a state, a lock or operations that are due. */
    public CompletionStage<Optional<EntitySnapshot>> get(String id, boolean withState) {
        return hub.read(rows -> withState
                ? EntitySnapshot.readWithStates(rows, List.of(Checks.entityId(id))).thenApply(read -> read.stream().findFirst())
                : rows.entityHead(Checks.entityId(id))
                        .thenApply(read -> read.map(head -> new EntitySnapshot(head, Optional.empty()))), Optional::isEmpty);
    }

    /**
     * Lists entities in the order of their ids. A page may be short or empty, and still have a cursor.
     *
     * @param prefix of the ids; its @ in front may be missing
     * @param max 1 to {@link Listing#MAX_PAGE}
     * @param cursor empty for the first page
     */
    public CompletionStage<Listing.Page<EntitySnapshot>> list(
            String prefix, Predicate<EntityHead> filter, int max, String cursor, boolean withStates) {
        return hub.read(rows -> EntityListing.read(rows, prefix, filter, max, cursor, withStates),
                page -> page.values().isEmpty());
    }

    /** It may be a moment newer than the head. */
    public CompletionStage<Waiting> waiting(EntityHead head) {
        String id = head.getId();
        return first(head, EntityQueue.HOLDER).thenCombine(first(head, EntityQueue.INBOX), Stream::concat).thenCombine(
                page(EntityKeys.lockRequest(id, 0), EntityKeys.lockRequest(id, Long.MAX_VALUE), MAX_SHOWN),
                (operations, locks) -> new Waiting(operations.limit(MAX_SHOWN).toList(),
                        locks.rows().stream().map(row -> HubRows.parse(QueuedLock.parser(), row.value())).toList()));
    }

    /**
     * Drops the operations that wait, and then the state, without a worker. Their callers get a failure. Scheduled signals stay.
     * False if the entity does not exist. Fails with {@code WRONG_STATUS} while a workflow holds or awaits its lock.
     */
    public CompletionStage<Boolean> delete(String id) {
        return get(id, false).thenCompose(found -> found.map(EntitySnapshot::head).map(head ->
                drop(head, EntityQueue.HOLDER, head.getHolderQueue().getFrom())
                        .thenCompose(dropped -> drop(head, EntityQueue.INBOX, head.getInbox().getFrom()))
                        .thenCompose(dropped -> delete(head, EntityDeletion.newBuilder().setDeletesState(true)))
                        .thenApply(deleted -> true)).orElse(CompletableFuture.completedStage(false)));
    }

    /** Ends the locks of one page of entities whose holders do not know them. Only damage leaves such locks. */
    public CompletionStage<Cleaned> releaseOrphanedLocks(String cursor) {
        return list("", EntityHead::hasHolder, CLEANED_PER_PAGE, cursor, false).thenCompose(page -> page.values().stream()
                .map(entity -> releaseIfOrphaned(entity.head()).thenApply(released -> released ? 1 : 0))
                .reduce(CompletableFuture.completedStage(0), (sum, one) -> sum.thenCombine(one, Integer::sum))
                .thenApply(released -> new Cleaned(released, page.cursor())));
    }

    private CompletionStage<Boolean> releaseIfOrphaned(EntityHead head) {
        Parent holder = head.getHolder();
        List<byte[]> keys = List.of(HubRows.step(holder.getId(), holder.getTaskId()), HubRows.head(holder.getId()));
        return hub.atPlace(place -> hub.hubs().rows(place).values(keys)).thenCompose(values -> {
            boolean held = values.stream().allMatch(Optional::isPresent)
                    && HubRows.parse(Head.parser(), values.getLast().get()).getExecution() == holder.getExecution();
            return held ? CompletableFuture.completedStage(false) : hub.change(EntityMail.unlock(head.getId(), holder));
        });
    }

    private CompletionStage<Void> drop(EntityHead head, EntityQueue queue, long from) {
        long end = queue.of(head).getTo();
        if (from >= end) {
            return CompletableFuture.completedStage(null);
        }
        return page(queue.key(head.getId(), from), queue.key(head.getId(), end), DELETED_PER_COMMAND).thenCompose(page -> {
            long to = page.more() ? EntityKeys.numberOf(page.rows().getLast().key()) + 1 : end;
            EntityDeletion.Builder deletion = EntityDeletion.newBuilder().setOfHolder(queue == EntityQueue.HOLDER).setTo(to);
            page.rows().forEach(row -> deletion.addOperations(EntityQueue.taken(row, operationOf(row))));
            return delete(head, deletion).thenCompose(dropped -> drop(head, queue, to));
        });
    }

    private CompletionStage<Boolean> delete(EntityHead head, EntityDeletion.Builder deletion) {
        return hub.change(
                EntityMail.to(head.getId(), EntityChange.newBuilder().setDelete(deletion.setIncarnation(head.getIncarnation()))));
    }

    private CompletionStage<Stream<QueuedOperation>> first(EntityHead head, EntityQueue queue) {
        return page(queue.key(head.getId(), queue.of(head).getFrom()), queue.key(head.getId(), Long.MAX_VALUE), MAX_SHOWN)
                .thenApply(page -> page.rows().stream().map(HubEntities::operationOf));
    }

    private CompletionStage<RowPage> page(byte[] from, byte[] to, int maxRows) {
        return hub.atPlace(place -> hub.hubs().rows(place).page(RowRange.ascending(from, to, maxRows)));
    }

    private static QueuedOperation operationOf(Row row) {
        return HubRows.parse(QueuedOperation.parser(), row.value());
    }
}
