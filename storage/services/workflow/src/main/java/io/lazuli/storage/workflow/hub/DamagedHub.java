package io.lazuli.storage.workflow.hub;

import com.google.protobuf.Message;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The rows of a hub while they are mended. For one thread; it blocks.
 *
 * @param hit the keys at which a row may be missing, be older, or be back. All other rows are exact
 * @param header the one that the rows need so far
 */
record DamagedHub(RecoveredStore store, PartitionId partition, List<KeyRange> hit, Header.Builder header) {

    boolean isHit(byte[] key) {
        return hit.stream().anyMatch(range -> range.contains(key));
    }

    boolean isHit(byte[] from, byte[] to) {
        return hit.stream().anyMatch(range -> range.within(new KeyRange(from, to)).isPresent());
    }

    /** Whether the head, an event or an episode of the workflow is hit. */
    boolean isHistoryHit(String id) {
        return isHit(HubRows.head(id)) || isHit(HubRows.event(id, Long.MIN_VALUE), HubRows.event(id, Long.MAX_VALUE))
                || isHit(HubRows.episode(id, 0), HubRows.episode(id, -1));
    }

    Optional<byte[]> get(byte[] key) {
        return store.get(partition, key);
    }

    void each(byte tag, Consumer<Row> reader) {
        each(HubRows.first(tag), HubRows.end(tag), reader);
    }

    void each(byte[] from, byte[] to, Consumer<Row> reader) {
        store.scan(partition, from, to, reader);
    }

    void eachMail(Consumer<Row> reader) {
        each(HubRows.LONG_MAIL, reader);
        each(HubRows.MAIL, reader);
    }

    /** Gives the events that the episodes of a workflow have recorded, in their order. */
    void eachAction(String id, Consumer<Event> reader) {
        each(HubRows.episode(id, 0), HubRows.episode(id, -1),
                row -> HubRows.parse(EpisodeRow.parser(), row.value()).getEventsList().forEach(reader));
    }

    void write(List<RowOp> ops) {
        store.write(partition, ops);
    }

    void put(byte[] key, Message value) {
        write(List.of(new RowOp.Put(key, value.toByteArray())));
    }

    void delete(byte[] key) {
        write(List.of(new RowOp.Delete(key)));
    }

    /** It is delivered behind all mail whose number has been noted. */
    void send(Command.Builder command) {
        put(HubRows.mail(HubRows.MAIL, 0, nextNumber()), command.build());
    }

    long nextNumber() {
        return header.setLastNumber(header.getLastNumber() + 1).getLastNumber();
    }

    void noteNumber(long number) {
        header.setLastNumber(Math.max(header.getLastNumber(), number));
    }

    /** As {@link HubState#noteEntities}. */
    void noteEntities() {
        header.mergeEntities(EntityCounts.getDefaultInstance());
    }
}
