package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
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
import java.util.stream.Stream;

/**
 * Makes the rows of a hub agree again after damage has hit them. The heads that are left say which workflows exist. Indexes and
 * counts are made anew from them, and rows without a head are removed. For one thread; it blocks.
 */
public final class HubMending {

    private static final byte[] DERIVED =
            {HubRows.FINISHED, HubRows.OPEN_EPISODE, HubRows.LONG_HISTORY, HubRows.INDEX, HubRows.TERM};
    private static final byte[] OF_WORKFLOWS =
            {HubRows.TASK, HubRows.CUSTOM_STATUS, HubRows.EVENT, HubRows.EPISODE, HubRows.END, HubRows.STEP};

    private final RecoveredStore store;
    private final PartitionId partition;
    private final Header.Builder header;

    private HubMending(RecoveredStore store, PartitionId partition, Header found) {
        this.store = store;
        this.partition = partition;
        // The hub builds the index of terms again.
        this.header = found.toBuilder().clearCounts().clearBytes().clearIndexed().clearIndexedTo();
    }

    /**
     * Returns the header that the rows now need.
     *
     * @param hit is told the workflows that may lack rows of their own
     */
    public static Header run(RecoveredStore store, PartitionId partition, Header found, Consumer<String> hit) {
        HubMending mending = new HubMending(store, partition, found);
        for (byte tag : DERIVED) {
            store.write(partition, List.of(new RowOp.DeleteRange(HubRows.first(tag), HubRows.end(tag))));
        }
        mending.each(HubRows.HEAD, row -> {
            Head head = HubRows.parse(Head.parser(), row.value());
            mending.list(head);
            if (mending.isHit(head)) {
                hit.accept(head.getId());
            }
        });
        for (byte tag : OF_WORKFLOWS) {
            mending.each(tag, mending::removeIfStray);
        }
        for (byte tag : new byte[] {HubRows.LONG_MAIL, HubRows.MAIL}) {
            mending.each(tag, row -> mending.noteNumber(ByteBuffer.wrap(row.key()).getLong(row.key().length - Long.BYTES)));
        }
        return mending.header.build();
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
        store.write(partition, rows);
        header.putCounts(phase.code(), header.getCountsOrDefault(phase.code(), 0) + 1)
                .setBytes(header.getBytes() + Transition.bytesOf(head));
        noteNumber(head.getExecution());
    }

    private boolean isHit(Head head) {
        String id = head.getId();
        return Stream.of(new KeyRange(HubRows.head(id), HubRows.after(HubRows.head(id))),
                new KeyRange(HubRows.ending(id), HubRows.after(HubRows.ending(id))),
                new KeyRange(HubRows.event(id, Long.MIN_VALUE), HubRows.event(id, Long.MAX_VALUE)),
                new KeyRange(HubRows.episode(id, 0), HubRows.episode(id, -1)),
                new KeyRange(HubRows.task(id, 0), HubRows.task(id, -1)),
                new KeyRange(HubRows.step(id, 0), HubRows.stepsEnd(id))).anyMatch(keys -> store.isHit(partition, keys));
    }

    /** A finished workflow has no open work, and an activity belongs to one execution. */
    private void removeIfStray(Row row) {
        byte tag = row.key()[0];
        boolean belongs = store.get(partition, HubRows.head(HubRows.idOf(row.key())))
                .map(value -> HubRows.parse(Head.parser(), value))
                .filter(head -> tag != HubRows.TASK && tag != HubRows.STEP || !Phase.of(head).isFinished())
                .filter(head -> tag != HubRows.TASK
                        || HubRows.parse(OpenTask.parser(), row.value()).getExecution() == head.getExecution()).isPresent();
        if (!belongs) {
            store.write(partition, List.of(new RowOp.Delete(row.key())));
        }
    }

    private void noteNumber(long number) {
        header.setLastNumber(Math.max(header.getLastNumber(), number));
    }

    private void each(byte tag, Consumer<Row> reader) {
        store.scan(partition, HubRows.first(tag), HubRows.end(tag), reader);
    }
}
