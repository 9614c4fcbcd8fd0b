package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.workflow.proto.Delivery;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the item of each lease, and sends it to the session of its worker. For the hub's actor. */
final class WorkDispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(WorkDispatcher.class);

    /** What it needs of the actor. */
    interface Writer {

        /** Reads what is durable. */
        HubReader rows();

        /** Runs when all that is decided by now is durable, and the actor was still the writer then. */
        void afterTurn(Runnable action);

        /** Takes the result within the actor. A read that fails restarts the hub. */
        <T> void read(CompletionStage<T> read, Consumer<T> take);
    }

    private final Writer writer;
    private final HubState state;
    private final Clock clock;

    WorkDispatcher(Writer writer, HubState state, Clock clock) {
        this.writer = writer;
        this.state = state;
        this.clock = clock;
    }

    void sendTask(Lease lease) {
        Delivery delivery = Deliveries.ofTask(lease, state.backlog.takeRequest(lease.work));
        writer.afterTurn(() -> send(lease, delivery));
    }

    void sendEpisode(Lease lease, Workflow workflow) {
        if (!lease.isValid()) {
            return;
        }
        // Its inbox may have grown since, or its rows may have been changed by a recovery.
        OpenEpisode open = Inbox.openEpisode(workflow.head);
        if (open == null) {
            removeStale(lease);
        } else if (!state.backlog.serves(lease.worker, Lane.Key.of(open))) {
            state.backlog.release(lease, false);
            state.backlog.putEpisode(workflow.id, open);
        } else {
            String continues = state.backlog.cachedRuns.take(lease, workflow.head);
            Delivery delivery = Deliveries.ofEpisode(lease, workflow, continues, clock.epochMillis());
            state.backlog.weigh(lease,
                    (continues.isEmpty() ? workflow.head.getHistoryBytes() : 0) + Inbox.bytes(workflow.head, lease.taken));
            if (delivery.hasItem()) {
                send(lease, delivery);
            } else {
                writer.afterTurn(() -> send(lease, delivery));
            }
        }
    }

    /** An operation may have side effects, so it leaves only when it is durable. */
    void sendBatch(Lease lease, HubEntity entity) {
        if (!lease.isValid()) {
            return;
        }
        OperationBatch batch = OperationBatch.next(entity, lease.work.deliveries);
        if (batch == null) {
            removeStale(lease);
        } else if (!lease.worker.takesMoreBytes()) {
            // Other batches have filled the window while this entity was read.
            state.backlog.requeue(lease);
        } else {
            state.backlog.weigh(lease, batch.maxBytes());
            writer.afterTurn(() -> writer.read(batch.read(writer.rows()), loaded -> sendLoaded(lease, loaded)));
        }
    }

    private void sendLoaded(Lease lease, Optional<OperationBatch.Loaded> loaded) {
        if (!lease.isValid()) {
            return;
        }
        if (loaded.isEmpty()) {
            LOG.warn("rows of the entity {} are missing in {}", lease.work.key.id(), writer.rows().partition());
            state.backlog.release(lease, true);
            return;
        }
        lease.batch = loaded.get().taken();
        state.backlog.weigh(lease, loaded.get().request().getSerializedSize());
        send(lease, Delivery.newBuilder().setToken(lease.token)
                .setItem(WorkItem.newBuilder().setToken(lease.token).setBatch(loaded.get().request())).build());
    }

    private void removeStale(Lease lease) {
        state.backlog.remove(lease.work);
        state.batch.delete(HubRows.openEpisode(lease.work.key.id()));
    }

    private void send(Lease lease, Delivery delivery) {
        if (lease.isValid()) {
            state.backlog.sent(lease);
            lease.worker.session.tell(new SessionNews.Deliver(
                    writer.rows().at().index(), lease.worker.syncNanos, delivery.toByteArray(), lease.worker.hasAnswered));
        }
    }
}
