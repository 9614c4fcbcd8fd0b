package io.lazuli.storage.workflow.hub;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.BatchRequest;
import io.lazuli.storage.workflow.proto.EntityCall;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.EntitySignal;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.OperationQueueOrBuilder;
import io.lazuli.storage.workflow.proto.QueuedLock;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.TakenOperation;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What one lease of an entity may take: its state, and the operations of one queue from the first on and below a number. Those
 * rows do not change while the lease is valid, so they are read without a pause of the entity.
 */
record OperationBatch(EntityHead head, EntityQueue queue, long to) {

    static final int MAX_OPERATIONS = 256;

    /** A batch has about so much, or one larger operation. */
    private static final int MAX_BYTES = 256 << 10;
    /** After so many, each operation is delivered alone. */
    private static final int SHRINKING_REDELIVERIES = 4;

    /** What the lease keeps until the answer. */
    record Taken(EntityQueue queue, List<TakenOperation> operations) {}

    record Loaded(BatchRequest request, Taken taken) {}

    /**
     * Null if nothing can run. Each redelivery has a quarter of the size, since the answer may have been too large to arrive.
     *
     * @param deliveries with this one
     */
    static OperationBatch next(HubEntity entity, int deliveries) {
        EntityQueue queue = HubEntity.runnableQueue(entity.head);
        if (queue == null) {
            return null;
        }
        OperationQueueOrBuilder span = queue.of(entity.head);
        QueuedLock lock = queue == EntityQueue.INBOX ? entity.nextLockRequest() : null;
        int size = Math.min(entity.maxBatchOperations, MAX_OPERATIONS >> (2 * Math.min(deliveries - 1, SHRINKING_REDELIVERIES)));
        return new OperationBatch(
                entity.head, queue, Math.min(span.getFrom() + size, lock == null ? span.getTo() : lock.getBehind()));
    }

    /** About the most that the read can give. */
    long maxBytes() {
        return head.getStateBytes() + Math.min(queue.of(head).getBytes(), MAX_BYTES + WorkflowLimits.MAX_PAYLOAD_BYTES);
    }

    /** Empty if rows are missing. Then the lease has ended, or the hub is damaged. */
    CompletionStage<Optional<Loaded>> read(HubReader rows) {
        String id = head.getId();
        RowRange range =
                new RowRange(queue.key(id, queue.of(head).getFrom()), queue.key(id, to), MAX_OPERATIONS, MAX_BYTES, false);
        return rows.store().read(rows.partition(), new RowsWanted(Optional.of(range), List.of(EntityKeys.state(id))), rows.at())
                .thenApplyAsync(read -> load(read.values().getFirst(), read.page().rows()), rows.executor());
    }

    private Optional<Loaded> load(Optional<byte[]> state, List<Row> rows) {
        if (state.isPresent() != head.getStateful() || rows.isEmpty()
                || EntityKeys.numberOf(rows.getLast().key()) != queue.of(head).getFrom() + rows.size() - 1) {
            return Optional.empty();
        }
        BatchRequest.Builder request = BatchRequest.newBuilder().setId(head.getId());
        state.ifPresent(bytes -> request.setState(Events.text(new String(bytes, UTF_8))));
        List<TakenOperation> taken = new ArrayList<>(rows.size());
        for (Row row : rows) {
            QueuedOperation operation = HubRows.parse(QueuedOperation.parser(), row.value());
            request.addOperations(eventOf(operation));
            taken.add(EntityQueue.taken(row, operation));
        }
        return Optional.of(new Loaded(request.build(), new Taken(queue, taken)));
    }

    private static Event.Builder eventOf(QueuedOperation operation) {
        Event.Builder event = Events.at(operation.getMillis());
        if (operation.getCall()) {
            EntityCall.Builder call = event.getEntityCalledBuilder().setRequestId(operation.getRequestId())
                    .setOperation(operation.getName()).setCallerId(Events.text(operation.getSender().getId()))
                    .setCallerExecutionId(Events.text(operation.getSenderExecutionId()));
            Events.copy(operation.hasInput(), operation.getInput(), call::setInput);
        } else {
            EntitySignal.Builder signal =
                    event.getEntitySignaledBuilder().setRequestId(operation.getRequestId()).setOperation(operation.getName());
            Events.copy(operation.hasInput(), operation.getInput(), signal::setInput);
        }
        return event;
    }
}
