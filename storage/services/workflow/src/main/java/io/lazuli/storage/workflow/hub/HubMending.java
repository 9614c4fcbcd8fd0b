package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes the rows of a hub agree again after damage has hit them. The heads that are left say which workflows exist. Indexes and
 * counts are made anew from them, and rows without a head are removed. {@link EntityMending} does the durable entities.
 * For one thread; it blocks.
 */
public final class HubMending {

    private static final byte[] DERIVED =
            {HubRows.FINISHED, HubRows.OPEN_EPISODE, HubRows.LONG_HISTORY, HubRows.INDEX, HubRows.TERM};
    private static final byte[] OF_WORKFLOWS =
            {HubRows.TASK, HubRows.CUSTOM_STATUS, HubRows.EVENT, HubRows.EPISODE, HubRows.END, HubRows.STEP};

    private final DamagedHub hub;
    private final Header.Builder header;

    HubMending(DamagedHub hub) {
        this.hub = hub;
        this.header = hub.header();
    }

    public HubMending(RecoveredStore store, PartitionId partition, Header found) {
        this(new DamagedHub(store, partition, store.hitIn(partition), found.toBuilder()));
    }

    /**
     * Returns the header that the rows now need.
     *
     * @param hitWorkflows is told the workflows that may lack rows of their own, or whose call of an entity is lost
     * @param lostStates is told the durable entities whose state is gone, each with what it has lost
     * @param hitEntities is told the others that may have lost something, in the same way
     */
    public Header run(long nowMillis, Consumer<String> hitWorkflows, Consumer<String> lostStates, Consumer<String> hitEntities) {
        clearDerived();
        EntityStepMending steps = new EntityStepMending(hub);
        hub.each(HubRows.HEAD, row -> {
            Head head = HubRows.parse(Head.parser(), row.value());
            list(head);
            if (!Phase.of(head).isFinished()) {
                steps.collect(head);
            }
            if (isHit(head.getId())) {
                hitWorkflows.accept(head.getId());
            }
            noteEntityActions(head.getId());
        });
        for (byte tag : OF_WORKFLOWS) {
            hub.each(tag, this::removeIfStray);
        }
        hub.eachMail(row -> {
            hub.noteNumber(ByteBuffer.wrap(row.key()).getLong(row.key().length - Long.BYTES));
            Command mail = HubRows.parse(Command.parser(), row.value());
            EntityMail.countScheduled(header, mail.getEntity().getOperation(), 1);
            steps.reviewMail(row.key(), mail);
        });
        new EntityMending(hub, steps, nowMillis).run(lostStates, hitEntities);
        steps.finish(id -> {
            if (!isHit(id)) {
                hitWorkflows.accept(id);
            }
        });
        return header.build();
    }

    private void clearDerived() {
        // The hub builds the index of terms again.
        header.clearCounts().clearBytes().clearIndexed().clearIndexedTo();
        if (header.hasEntities()) {
            header.getEntitiesBuilder().clearEntities().clearWaitingOperations().clearLocked();
        }
        for (byte tag : DERIVED) {
            hub.write(List.of(new RowOp.DeleteRange(HubRows.first(tag), HubRows.end(tag))));
        }
    }

    /** After the loss of the header, a history may be all that tells of entities. The row format of backups depends on it. */
    private void noteEntityActions(String id) {
        if (!header.hasEntities() && hub.isHit(HubRows.header())) {
            hub.eachAction(id, event -> {
                if (event.hasEntitySignaled() || event.hasEntityCalled() || event.hasLockRequested()) {
                    hub.noteEntities();
                }
            });
        }
    }

    private void list(Head head) {
        Phase phase = Phase.of(head);
        byte[] code = {(byte) phase.code()};
        List<RowOp> rows = new ArrayList<>();
        rows.add(new RowOp.Put(HubRows.index(phase, head.getCreatedMillis(), head.getId()), code));
        if (phase.isFinished()) {
            rows.add(new RowOp.Put(HubRows.finished(head.getCompletedMillis(), head.getId()), code));
        }
        if (HubRows.hasLongHistory(head)) {
            rows.add(new RowOp.Put(HubRows.longHistory(head.getId()), new byte[0]));
        }
        Optional.ofNullable(Inbox.openEpisode(head)).ifPresent(open -> rows.add(new RowOp.Put(
                HubRows.openEpisode(head.getId()),
                open.toBuilder().clearLargeMib().setSinceMillis(head.getUpdatedMillis()).build().toByteArray())));
        hub.write(rows);
        header.putCounts(phase.code(), header.getCountsOrDefault(phase.code(), 0) + 1)
                .setBytes(header.getBytes() + Transition.bytesOf(head));
        hub.noteNumber(head.getExecution());
    }

    private boolean isHit(String id) {
        return hub.isHistoryHit(id) || hub.isHit(HubRows.ending(id)) || hub.isHit(HubRows.task(id, 0), HubRows.task(id, -1))
                || hub.isHit(HubRows.step(id, 0), HubRows.stepsEnd(id));
    }

    /** A finished workflow has no open work, and an activity belongs to one execution. */
    private void removeIfStray(Row row) {
        byte tag = row.key()[0];
        boolean belongs = hub.get(HubRows.head(HubRows.idOf(row.key())))
                .map(value -> HubRows.parse(Head.parser(), value))
                .filter(head -> tag != HubRows.TASK && tag != HubRows.STEP || !Phase.of(head).isFinished())
                .filter(head -> tag != HubRows.TASK
                        || HubRows.parse(OpenTask.parser(), row.value()).getExecution() == head.getExecution()).isPresent();
        if (!belongs) {
            hub.delete(row.key());
        }
    }
}
