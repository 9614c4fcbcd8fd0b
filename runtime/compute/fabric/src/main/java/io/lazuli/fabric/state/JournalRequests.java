package io.lazuli.fabric.state;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.journal.RoleJournal;
import io.lazuli.storage.journal.SnapshotRows;
import io.lazuli.storage.journal.StoredEvent;
import io.lazuli.storage.journal.StoredPayload;
import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalEntry.Payload;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;

/**
 * Carries out what role code asks of a journal.
 *
 * @param takesGrowth by group, whether its disks have room
 */
public record JournalRequests(IntPredicate takesGrowth, IntSupplier formatLevel) {

    /** In the journal's turn. May throw instead of failing the stage. */
    public CompletionStage<Reply> serve(RoleJournal journal, JournalRequest request) {
        return switch (request) {
            case JournalRequest.ReadEvents read -> journal.read(read.fromSequenceNr(), read.toSequenceNr()).thenApply(page ->
                    new Reply.Events(journal.highestSequenceNr(), page.events().stream().map(this::entry).toList(), page.more()));
            case JournalRequest.WriteEvents write -> done(journal.write(write.firstSequenceNr(), write.lastSequenceNr(),
                    write.events().stream().map(event -> event(journal, event)).toList(), write.replace()));
            case JournalRequest.DeleteEvents delete -> done(journal.deleteTo(delete.toSequenceNr()));
            case JournalRequest.LoadSnapshot load -> journal.loadSnapshot(selection(load.selection()))
                    .thenApply(snapshot -> new Reply.Snapshot(snapshot.map(this::entry)));
            case JournalRequest.SaveSnapshot save -> done(journal.saveSnapshot(snapshot(journal, save.snapshot())));
            case JournalRequest.DeleteSnapshots delete -> done(journal.deleteSnapshots(selection(delete.selection())));
        };
    }

    /** @throws RequestException if the group has none */
    public void demandRoom(int group) {
        if (!takesGrowth.test(group)) {
            throw new RequestException("the disks of the cloud are full");
        }
    }

    private RoleJournal.Numbered event(RoleJournal journal, JournalEntry event) {
        demandRoom(journal.group());
        return new RoleJournal.Numbered(event.sequenceNr(), new StoredEvent(event.timestampMillis(), event.writerUuid(),
                event.adapterManifest(), event.tags(), stored(event.payload()), event.metadata().map(this::stored)));
    }

    private RoleJournal.Snapshot snapshot(RoleJournal journal, JournalEntry snapshot) {
        demandRoom(journal.group());
        return new RoleJournal.Snapshot(snapshot.sequenceNr(), snapshot.timestampMillis(), stored(snapshot.payload()),
                snapshot.metadata().map(this::stored));
    }

    private StoredPayload stored(Payload payload) {
        if (payload.serializerId() == Payload.JSON && formatLevel.getAsInt() < FormatLevel.ROLE_STATE) {
            throw new RequestException("not every node is known to read events in JSON; upgrade and start all nodes");
        }
        return new StoredPayload(payload.serializerId(), payload.manifest(), payload.bytes());
    }

    private JournalEntry entry(RoleJournal.Numbered numbered) {
        StoredEvent event = numbered.event();
        return new JournalEntry(numbered.sequenceNr(), event.timestampMillis(), event.writerUuid(), event.adapterManifest(),
                event.tags(), payload(event.payload()), event.metadata().map(JournalRequests::payload));
    }

    private JournalEntry entry(RoleJournal.Snapshot snapshot) {
        return JournalEntry.ofState(snapshot.sequenceNr(), snapshot.timestampMillis(), payload(snapshot.payload()),
                snapshot.metadata().map(JournalRequests::payload));
    }

    private static Payload payload(StoredPayload stored) {
        return new Payload(stored.serializerId(), stored.manifest(), stored.bytes());
    }

    private static SnapshotRows.Selection selection(JournalRequest.Selection of) {
        return new SnapshotRows.Selection(
                of.minSequenceNr(), of.maxSequenceNr(), of.minTimestampMillis(), of.maxTimestampMillis());
    }

    private static CompletionStage<Reply> done(CompletionStage<?> work) {
        return work.thenApply(done -> Reply.DONE);
    }
}
