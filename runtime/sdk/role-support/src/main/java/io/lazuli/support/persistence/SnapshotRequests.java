package io.lazuli.support.persistence;

import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.JournalRequest.Selection;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.DeleteSnapshotFailure;
import org.apache.pekko.persistence.DeleteSnapshotSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import scala.jdk.javaapi.OptionConverters;

/** Serves what one persistent actor asks of its snapshot store. */
record SnapshotRequests(PersistenceScope scope, ActorRef actor) {

    void serve(SnapshotProtocol.Request request) {
        switch (request) {
            case SnapshotProtocol.LoadSnapshot load -> answer(load(load), SnapshotProtocol.LoadSnapshotFailed::new);
            case SnapshotProtocol.SaveSnapshot save -> answer(
                    CompletableFuture.completedFuture(save).thenCompose(this::save),
                    failure -> new SaveSnapshotFailure(save.metadata(), failure));
            case SnapshotProtocol.DeleteSnapshot delete -> {
                SnapshotMetadata which = delete.metadata();
                Selection one = new Selection(which.sequenceNr(), which.sequenceNr(), Long.MIN_VALUE, Long.MAX_VALUE);
                answer(delete(which.persistenceId(), one, new DeleteSnapshotSuccess(which)),
                        failure -> new DeleteSnapshotFailure(which, failure));
            }
            case SnapshotProtocol.DeleteSnapshots delete -> answer(
                    delete(delete.persistenceId(), selection(delete.criteria()), new DeleteSnapshotsSuccess(delete.criteria())),
                    failure -> new DeleteSnapshotsFailure(delete.criteria(), failure));
            default -> throw new IllegalArgumentException("unknown request " + request);
        }
    }

    private CompletionStage<Object> load(SnapshotProtocol.LoadSnapshot load) {
        JournalRequest request = new JournalRequest.LoadSnapshot(
                scope.id(load.persistenceId()), selection(load.criteria().limit(load.toSequenceNr())));
        return scope.node().ask(request, Reply.Snapshot.class).thenApplyAsync(reply -> new SnapshotProtocol.LoadSnapshotResult(
                OptionConverters.toScala(reply.snapshot().map(found -> deserialized(load.persistenceId(), found))),
                load.toSequenceNr()), scope.executor());
    }

    private SelectedSnapshot deserialized(String persistenceId, JournalEntry snapshot) {
        String what = "snapshot " + snapshot.sequenceNr();
        return SelectedSnapshot.create(
                new SnapshotMetadata(persistenceId, snapshot.sequenceNr(), snapshot.timestampMillis(),
                        OptionConverters.toScala(snapshot.metadata().map(metadata -> scope.payloads().read(metadata, what)))),
                scope.payloads().read(snapshot.payload(), what));
    }

    private CompletionStage<Object> save(SnapshotProtocol.SaveSnapshot save) {
        SnapshotMetadata saved =
                save.metadata().copy(save.metadata().persistenceId(), save.metadata().sequenceNr(), System.currentTimeMillis());
        JournalEntry snapshot = JournalEntry.ofState(saved.sequenceNr(), saved.timestamp(),
                scope.payloads().write(save.snapshot()), OptionConverters.toJava(saved.metadata()).map(scope.payloads()::write));
        return scope.node().ask(new JournalRequest.SaveSnapshot(scope.id(saved.persistenceId()), snapshot))
                .thenApply(done -> new SaveSnapshotSuccess(saved));
    }

    private CompletionStage<Object> delete(String persistenceId, Selection selection, Object success) {
        return scope.node().ask(new JournalRequest.DeleteSnapshots(scope.id(persistenceId), selection))
                .thenApply(done -> success);
    }

    private void answer(CompletionStage<Object> work, Function<Throwable, Object> failed) {
        work.whenComplete((success, failure) ->
                actor.tell(failure == null ? success : failed.apply(RequestException.causeOf(failure)), ActorRef.noSender()));
    }

    private static Selection selection(SnapshotSelectionCriteria of) {
        return new Selection(of.minSequenceNr(), of.maxSequenceNr(), of.minTimestamp(), of.maxTimestamp());
    }
}
