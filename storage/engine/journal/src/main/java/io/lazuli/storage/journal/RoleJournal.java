package io.lazuli.storage.journal;

import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.StoreLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/**
 * The events and snapshots of one persistence id of a role, in the rows of {@link JournalKeys}. Payloads stay bytes. A call
 * must not begin before the one before it has completed.
 */
public final class RoleJournal {

    /** An event with its place in the journal. */
    public record Numbered(long sequenceNr, StoredEvent event) {}

    /** @param more whether events of the range follow */
    public record Page(List<Numbered> events, boolean more) {}

    /** Whole, however many rows it takes. */
    public record Snapshot(long sequenceNr, long timestampMillis, StoredPayload payload, Optional<StoredPayload> metadata) {}

    private static final int MAX_WRITER_CHARS = 64;

    private final ClaimedRows rows;
    private final JournalSettings settings;
    private long highestSequenceNr;
    /** The first actor that has written since the recovery; null before. */
    private String writerUuid;

    private RoleJournal(ClaimedRows rows, JournalSettings settings, long highestSequenceNr) {
        this.rows = rows;
        this.settings = settings;
        this.highestSequenceNr = highestSequenceNr;
    }

    static CompletionStage<RoleJournal> open(ClaimedRows rows, JournalSettings settings) {
        // The header lies behind the events.
        return rows.scan(new RowRange(JournalKeys.event(0), JournalKeys.intentsStart(), 2, StoreLimits.MAX_PAGE_BYTES, true))
                .thenApply(page -> new RoleJournal(rows, settings, page.rows().stream().mapToLong(
                        row -> Arrays.equals(row.key(), JournalKeys.header())
                                ? StoredHeader.decode(row.value()).highestSequenceNr() : JournalKeys.sequenceNrOf(row.key()))
                        .max().orElse(0)));
    }

    public long highestSequenceNr() {
        return highestSequenceNr;
    }

    /** An actor recovers under the same claim, and writes with a new identity then. */
    public void forgetWriter() {
        writerUuid = null;
    }

    public int group() {
        return rows.group();
    }

    /** The first page of the range, whose ends are included. */
    public CompletionStage<Page> read(long fromSequenceNr, long toSequenceNr) {
        long first = Math.max(1, fromSequenceNr);
        long last = Math.min(toSequenceNr, highestSequenceNr);
        if (first > last) {
            return CompletableFuture.completedFuture(new Page(List.of(), false));
        }
        RowRange range = new RowRange(
                JournalKeys.event(first), JournalKeys.event(last + 1), settings.replayPageRows(), settings.replayPageBytes(),
                false);
        return rows.scan(range).thenApply(page -> new Page(page.rows().stream()
                .map(row -> new Numbered(JournalKeys.sequenceNrOf(row.key()), StoredEvent.decode(row.value()))).toList(),
                page.more()));
    }

    /**
     * Atomic. The numbers from first to last are used up, also those without an event.
     *
     * @param replace whether the event before the first is deleted
     * @throws StaleWriterException unless the first number follows the highest
     * @throws IllegalArgumentException if an event is outside of the numbers, or a limit is exceeded
     */
    public CompletionStage<Void> write(long first, long last, List<Numbered> events, boolean replace) {
        String writer = events.isEmpty() ? writerUuid : events.getFirst().event().writerUuid();
        if (first != highestSequenceNr + 1 || last < first || last - first > Integer.MAX_VALUE
                || (writerUuid != null && !writerUuid.equals(writer))) {
            throw new StaleWriterException("another actor has written this persistence id, up to event " + highestSequenceNr);
        }
        List<RowOp> ops = new ArrayList<>();
        long bytes = 0;
        for (Numbered event : events) {
            byte[] value = event.event().encode();
            bytes += value.length;
            if (event.sequenceNr() < first || event.sequenceNr() > last || value.length > JournalLimits.MAX_EVENT_BYTES
                    || writer.length() > MAX_WRITER_CHARS
                    || bytes > JournalLimits.MAX_BATCH_BYTES || ops.size() >= JournalLimits.MAX_BATCH_ROWS) {
                throw new IllegalArgumentException("event " + event.sequenceNr() + " is beyond the limits of one write");
            }
            ops.add(new RowOp.Put(JournalKeys.event(event.sequenceNr()), value));
        }
        if (events.isEmpty() || events.getLast().sequenceNr() != last) {
            ops.add(header(last));
        }
        if (replace) {
            ops.add(new RowOp.Delete(JournalKeys.event(first - 1)));
        }
        writerUuid = writer;
        return rows.commit(ops).thenRun(() -> highestSequenceNr = last);
    }

    /** Deletes rows one by one where it can, since many deleted ranges slow down every read of RocksDB. */
    public CompletionStage<Void> deleteTo(long toSequenceNr) {
        long end = Math.clamp(toSequenceNr, 0, highestSequenceNr) + 1;
        return rows.scan(RowRange.ascending(JournalKeys.event(0), JournalKeys.event(end), 1)).thenCompose(page -> {
            long first = page.rows().isEmpty() ? end : JournalKeys.sequenceNrOf(page.rows().getFirst().key());
            List<RowOp> ops = new ArrayList<>(List.of(header(highestSequenceNr)));
            if (end - first > JournalLimits.MAX_BATCH_ROWS) {
                ops.add(new RowOp.DeleteRange(JournalKeys.event(first), JournalKeys.event(end)));
            } else {
                LongStream.range(first, end).forEach(number -> ops.add(new RowOp.Delete(JournalKeys.event(number))));
            }
            return rows.commit(ops);
        });
    }

    /** The newest of the selection. */
    public CompletionStage<Optional<Snapshot>> loadSnapshot(SnapshotRows.Selection selection) {
        return SnapshotRows.load(rows, selection).thenApply(newest -> newest.map(found -> new Snapshot(
                found.sequenceNr(), found.stored().timestampMillis(),
                new StoredPayload(found.stored().serializerId(), found.stored().manifest(), found.data()),
                found.stored().metadata())));
    }

    /** @throws IllegalArgumentException if it is larger than {@code max-snapshot} */
    public CompletionStage<Void> saveSnapshot(Snapshot snapshot) {
        int bytes = snapshot.payload().bytes().length;
        if (bytes > settings.maxSnapshotBytes()) {
            throw new IllegalArgumentException("a snapshot of " + bytes + " bytes; at most " + settings.maxSnapshotBytes());
        }
        return SnapshotRows.write(
                rows, rows.nextSave(snapshot.sequenceNr()), snapshot.timestampMillis(), snapshot.payload(), snapshot.metadata());
    }

    public CompletionStage<Void> deleteSnapshots(SnapshotRows.Selection selection) {
        return selection.isEmpty() ? CompletableFuture.completedFuture(null)
                : SnapshotRows.deletePage(rows, selection, selection.start());
    }

    private static RowOp header(long highestSequenceNr) {
        return new RowOp.Put(JournalKeys.header(), new StoredHeader(highestSequenceNr).encode());
    }
}
