package io.lazuli.support.persistence;

import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/** One write of a persistent actor. What can never be stored is rejected alone. Any other failure fails the whole. */
final class EventWriter {

    private final PersistenceScope scope;
    private final JournalProtocol.WriteMessages request;
    private final List<PersistentEnvelope> envelopes;
    private final List<AtomicWrite> writes;
    private final IdentityHashMap<AtomicWrite, Exception> rejections = new IdentityHashMap<>();

    EventWriter(PersistenceScope scope, JournalProtocol.WriteMessages request) {
        this.scope = scope;
        this.request = request;
        this.envelopes = CollectionConverters.asJava(request.messages());
        this.writes = envelopes.stream().filter(AtomicWrite.class::isInstance).map(AtomicWrite.class::cast).toList();
    }

    static void delete(PersistenceScope scope, JournalProtocol.DeleteMessagesTo delete) {
        long to = delete.toSequenceNr();
        scope.node().ask(new JournalRequest.DeleteEvents(scope.id(delete.persistenceId()), to)).whenComplete((done, failure) ->
                delete.persistentActor().tell(failure == null ? new DeleteMessagesSuccess(to)
                        : new DeleteMessagesFailure(RequestException.causeOf(failure), to), ActorRef.noSender()));
    }

    /** @throws IllegalArgumentException if it is too large */
    static JournalEntry checked(JournalEntry event) {
        if (event.sizeBytes() > JournalEntry.MAX_EVENT_BYTES) {
            throw new IllegalArgumentException(
                    event.sizeBytes() + " bytes cannot be stored as one event or state; at most " + JournalEntry.MAX_EVENT_BYTES);
        }
        return event;
    }

    /** Sends as few requests as the limits allow, and divides no atomic write. */
    void start() {
        List<CompletableFuture<Reply>> replies = new ArrayList<>();
        List<JournalEntry> batch = new ArrayList<>();
        long batchBytes = 0;
        int first = 0;
        for (int next = 0; next < writes.size(); next++) {
            List<JournalEntry> events = serialized(writes.get(next));
            if (!fits(batch.size() + events.size(), batchBytes + sizeBytes(events))) {
                replies.add(send(writes.subList(first, next), batch));
                batch = new ArrayList<>();
                batchBytes = 0;
                first = next;
            }
            batch.addAll(events);
            batchBytes += sizeBytes(events);
        }
        if (!writes.isEmpty()) {
            replies.add(send(writes.subList(first, writes.size()), batch));
        }
        CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> answer(failure == null ? null : RequestException.causeOf(failure)));
    }

    private CompletableFuture<Reply> send(List<AtomicWrite> part, List<JournalEntry> events) {
        return scope.node().ask(new JournalRequest.WriteEvents(scope.id(part.getFirst().persistenceId()),
                part.getFirst().lowestSequenceNr(), part.getLast().highestSequenceNr(), events, false)).toCompletableFuture();
    }

    /** Empty if it is rejected. */
    private List<JournalEntry> serialized(AtomicWrite write) {
        try {
            List<JournalEntry> events = CollectionConverters.asJava(write.payload()).stream().map(this::entry).toList();
            if (!fits(events.size(), sizeBytes(events))) {
                throw new IllegalArgumentException(events.size() + " events of " + sizeBytes(events) + " bytes cannot be "
                        + "written at once; at most " + JournalEntry.MAX_WRITE_EVENTS + " of " + JournalEntry.MAX_WRITE_BYTES);
            }
            return events;
        } catch (Exception e) {
            rejections.put(write, e);
            return List.of();
        }
    }

    private JournalEntry entry(PersistentRepr event) {
        Tagged tagged = event.payload() instanceof Tagged given ? given : new Tagged(event.payload(), Set.of());
        // Pekko sends 0, and leaves the time to the journal.
        long timestampMillis = event.timestamp() == 0 ? System.currentTimeMillis() : event.timestamp();
        return checked(new JournalEntry(
                event.sequenceNr(), timestampMillis, event.writerUuid(), event.manifest(),
                CollectionConverters.asJava(tagged.tags()).stream().sorted().toList(), scope.payloads().write(tagged.payload()),
                OptionConverters.toJava(event.metadata()).map(scope.payloads()::write)));
    }

    private static long sizeBytes(List<JournalEntry> events) {
        return events.stream().mapToLong(JournalEntry::sizeBytes).sum();
    }

    private static boolean fits(int events, long bytes) {
        return events <= JournalEntry.MAX_WRITE_EVENTS && bytes <= JournalEntry.MAX_WRITE_BYTES;
    }

    /**
     * In the scope's turn: a classic actor sends its next write on the first answer, and that one's answers must not overtake.
     *
     * @param failure null if there was none
     */
    private void answer(Throwable failure) {
        scope.inTurn(() -> {
            ActorRef actor = request.persistentActor();
            actor.tell(failure == null ? JournalProtocol.WriteMessagesSuccessful$.MODULE$
                    : new JournalProtocol.WriteMessagesFailed(failure, writes.size()), ActorRef.noSender());
            for (PersistentEnvelope envelope : envelopes) {
                if (envelope instanceof AtomicWrite write) {
                    CollectionConverters.asJava(write.payload())
                            .forEach(event -> actor.tell(outcome(event, failure, rejections.get(write)), event.sender()));
                } else {
                    actor.tell(new JournalProtocol.LoopMessageSuccess(envelope.payload(), request.actorInstanceId()),
                            envelope.sender());
                }
            }
        });
    }

    private Object outcome(PersistentRepr event, Throwable failure, Exception rejection) {
        if (failure != null) {
            return new JournalProtocol.WriteMessageFailure(event, failure, request.actorInstanceId());
        }
        return rejection == null ? new JournalProtocol.WriteMessageSuccess(event, request.actorInstanceId())
                : new JournalProtocol.WriteMessageRejected(event, rejection, request.actorInstanceId());
    }
}
