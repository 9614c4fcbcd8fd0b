package io.lazuli.storage.journal;

import io.lazuli.storage.store.Row;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a journal holds, in a form that does not depend on epochs. Durable states are events. */
public sealed interface JournalRecord {

    /** An event with its number. */
    record Event(long sequenceNr, StoredEvent event) implements JournalRecord {}

    /** No number up to this one is used again, although its event may be gone. */
    record Highest(long sequenceNr) implements JournalRecord {}

    /**
     * Up to 256 KiB of a snapshot.
     *
     * @param part from 0
     * @param lengthBytes of all parts together
     * @param payload with the bytes of this part
     */
    record SnapshotPart(
            long sequenceNr, long timestampMillis, int part, int lengthBytes, StoredPayload payload,
            Optional<StoredPayload> metadata) implements JournalRecord {}

    long sequenceNr();

    /**
     * What a row of a journal says. Empty if another row says it, or if it belongs to a snapshot that is not whole.
     *
     * @param rows reads other rows of the same journal
     */
    static Optional<JournalRecord> of(Row row, Function<byte[], Optional<byte[]>> rows) {
        byte[] key = row.key();
        if (JournalKeys.isEvent(key)) {
            return Optional.of(new Event(JournalKeys.sequenceNrOf(key), StoredEvent.decode(row.value())));
        }
        if (Arrays.equals(key, JournalKeys.header())) {
            return Optional.of(new Highest(StoredHeader.decode(row.value()).highestSequenceNr()));
        }
        if (!JournalKeys.isPart(key)) {
            return Optional.empty();
        }
        long number = JournalKeys.sequenceNrOf(key);
        int part = JournalKeys.partOf(key);
        return rows.apply(JournalKeys.snapshot(number)).map(StoredSnapshot::decode)
                .filter(whole -> Arrays.equals(
                        key, JournalKeys.part(new JournalKeys.Save(number, whole.epoch(), whole.save()), part)))
                .map(whole -> new SnapshotPart(number, whole.timestampMillis(), part, whole.lengthBytes(),
                        new StoredPayload(whole.serializerId(), whole.manifest(), row.value()), whole.metadata()));
    }

    /** Its rows in a journal that nobody reads yet. Snapshots get the epoch 0, which no writer has. */
    default List<Row> rows() {
        return switch (this) {
            case Event numbered -> List.of(new Row(JournalKeys.event(sequenceNr()), numbered.event().encode()));
            case Highest highest -> List.of(new Row(JournalKeys.header(), new StoredHeader(highest.sequenceNr()).encode()));
            case SnapshotPart of -> List.of(
                    new Row(JournalKeys.part(new JournalKeys.Save(sequenceNr(), 0, 0), of.part()), of.payload().bytes()),
                    new Row(JournalKeys.snapshot(sequenceNr()), new StoredSnapshot(of.timestampMillis(), 0, 0, of.lengthBytes(),
                            of.payload().serializerId(), of.payload().manifest(), of.metadata()).encode()));
        };
    }
}
