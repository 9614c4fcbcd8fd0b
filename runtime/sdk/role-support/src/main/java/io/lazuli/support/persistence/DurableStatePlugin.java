package io.lazuli.support.persistence;

import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.scaladsl.DurableStateStore;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import scala.jdk.javaapi.OptionConverters;

/** Keeps a durable state as the only event of its journal. The revision is that event's sequence number. */
public final class DurableStatePlugin implements DurableStateStoreProvider, DurableStateUpdateStore<Object> {

    private final PersistenceScopes scopes;

    /** Called by Pekko. */
    public DurableStatePlugin(ExtendedActorSystem system) {
        this.scopes = PersistenceScopes.of(Adapter.toTyped(system));
    }

    @Override
    public DurableStateStore<Object> scaladslDurableStateStore() {
        return this;
    }

    @Override
    public org.apache.pekko.persistence.state.javadsl.DurableStateStore<Object> javadslDurableStateStore() {
        return persistenceId -> RequestException.failed("only a DurableStateBehavior can read its state");
    }

    @Override
    public Future<GetObjectResult<Object>> getObject(String persistenceId) {
        return inScope(scope -> scope.node()
                .ask(new JournalRequest.ReadEvents(scope.id(persistenceId), true, 1, Long.MAX_VALUE), Reply.Events.class)
                .thenApplyAsync(page -> state(scope, page), scope.executor()));
    }

    private static GetObjectResult<Object> state(PersistenceScope scope, Reply.Events page) {
        if (page.events().stream().anyMatch(event -> !event.writerUuid().isEmpty())) {
            throw new RequestException("this persistence id has events, which only an EventSourcedBehavior can read");
        }
        Optional<Object> state = page.events().stream().findFirst()
                .map(stored -> scope.payloads().read(stored.payload(), "state " + stored.sequenceNr()));
        return new GetObjectResult<>(OptionConverters.toScala(state), page.highestSequenceNr());
    }

    @Override
    public Future<Done> upsertObject(String persistenceId, long revision, Object value, String tag) {
        return inScope(scope -> replace(scope, persistenceId, revision, List.of(EventWriter.checked(
                JournalEntry.ofState(revision, System.currentTimeMillis(), scope.payloads().write(value), Optional.empty())))));
    }

    @Override
    public Future<Done> deleteObject(String persistenceId, long revision) {
        return inScope(scope -> replace(scope, persistenceId, revision, List.of()));
    }

    @Override
    @Deprecated
    public Future<Done> deleteObject(String persistenceId) {
        return inScope(scope -> RequestException.failed("deleting a state needs its next revision"));
    }

    private static CompletionStage<Done> replace(PersistenceScope scope, String id, long revision, List<JournalEntry> state) {
        return scope.node().ask(new JournalRequest.WriteEvents(scope.id(id), revision, revision, state, true))
                .thenApply(done -> Done.getInstance());
    }

    private <T> Future<T> inScope(Function<PersistenceScope, CompletionStage<T>> work) {
        return FutureConverters.asScala(scopes.ofThisThread()
                .<CompletionStage<T>>map(scope -> CompletableFuture.completedFuture(scope).thenCompose(work))
                .orElseGet(() -> RequestException.failed("only the actor of a role and its descendants can store a state")));
    }
}
