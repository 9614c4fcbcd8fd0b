package io.lazuli.support.persistence;

import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentRepr;

/** One replay. The next page is read while the actor works off one, so at most two are in memory. */
final class EventReader {

    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(30);

    private final PersistenceScope scope;
    private final JournalProtocol.ReplayMessages request;
    private long remaining;

    EventReader(PersistenceScope scope, JournalProtocol.ReplayMessages request) {
        this.scope = scope;
        this.request = request;
        this.remaining = request.max();
    }

    void start() {
        page(true, request.fromSequenceNr(), CompletableFuture.completedFuture(null));
    }

    private void page(boolean first, long fromSequenceNr, CompletionStage<?> pageBeforeDone) {
        JournalRequest read =
                new JournalRequest.ReadEvents(scope.id(request.persistenceId()), first, fromSequenceNr, request.toSequenceNr());
        scope.node().ask(read, Reply.Events.class)
                .thenAcceptBothAsync(pageBeforeDone, (page, done) -> handOver(page), scope.executor())
                .exceptionally(failure -> {
                    tell(new JournalProtocol.ReplayMessagesFailure(RequestException.causeOf(failure)));
                    return null;
                });
    }

    private void handOver(Reply.Events page) {
        page.events().stream().limit(Math.max(0, remaining))
                .forEachOrdered(event -> tell(new JournalProtocol.ReplayedMessage(deserialized(event))));
        remaining -= page.events().size();
        if (page.more() && remaining > 0) {
            page(false, page.events().getLast().sequenceNr() + 1, workedOff());
        } else {
            tell(new JournalProtocol.RecoverySuccess(page.highestSequenceNr()));
        }
    }

    /** Any actor answers {@code Identify} in the order of its mailbox. */
    private CompletionStage<?> workedOff() {
        return Patterns.ask(request.persistentActor(), new Identify("page"), PAGE_TIMEOUT)
                .thenApplyAsync(identity -> ((ActorIdentity) identity).getActorRef().orElseThrow(), scope.executor());
    }

    private PersistentRepr deserialized(JournalEntry event) {
        String what = "event " + event.sequenceNr();
        PersistentRepr plain = PersistentRepr.apply(
                scope.payloads().read(event.payload(), what), event.sequenceNr(), request.persistenceId(),
                event.adapterManifest(), false, ActorRef.noSender(), event.writerUuid()).withTimestamp(event.timestampMillis());
        return event.metadata().map(metadata -> plain.withMetadata(scope.payloads().read(metadata, what))).orElse(plain);
    }

    private void tell(JournalProtocol.Response response) {
        request.persistentActor().tell(response, ActorRef.noSender());
    }
}
