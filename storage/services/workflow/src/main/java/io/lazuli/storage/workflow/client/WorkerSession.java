package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.hub.WorkerProfile;
import io.lazuli.storage.workflow.proto.WorkItem;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;

/**
 * One worker, on the node that it is connected to. The items that the session holds are out; all others are offered again. An
 * actor speaks for it with the hub. Any thread.
 */
public final class WorkerSession implements AutoCloseable {

    /** The way to the worker. No method may block. */
    public interface Sink {

        /**
         * Gives an item to the worker. An episode has its whole history, unless it continues a cached run.
         *
         * @param fresh a sink that changes threads asks it right before it writes. It says no after a pause of this node, in
         *     which another worker may have done the activity
         * @return completes when the item has left this node's memory; with false if the worker has not got it
         */
        CompletionStage<Boolean> send(WorkItem item, BooleanSupplier fresh);

        /** The hub needs no answer to this item any more, as after a terminate. */
        default void obsolete(String token) {}

        /** The hub has taken an answer to an earlier episode of this session, at whichever node that has arrived. */
        default void hasAnswered() {}

        /** The session has closed itself. */
        void end(WorkflowException reason);
    }

    private static final AtomicLong NUMBERS = new AtomicLong();

    final Set<String> held = ConcurrentHashMap.newKeySet();

    private final ActorRef<SessionActor.Command> actor;
    private final Hubs hubs;

    private WorkerSession(HubAccess hub, WorkerProfile profile, Sink sink) {
        actor = hub.hubs().needs.system().systemActorOf(
                SessionActor.create(hub, profile, sink, held), "workflow-worker-" + NUMBERS.incrementAndGet(), Props.empty());
        hubs = hub.hubs();
    }

    static WorkerSession start(HubAccess hub, WorkerProfile profile, Sink sink) {
        WorkerSession session = new WorkerSession(hub, profile, sink);
        session.hubs.sessions.put(session, hub.name());
        return session;
    }

    /** The worker does not have this item any more. Call it when its completion has ended, however it did. */
    public void forget(String token) {
        held.remove(token);
    }

    /** The worker gets nothing new, and keeps what it has. */
    public void drain() {
        actor.tell(SessionActor.Signal.DRAIN);
    }

    /** What the worker has is offered again. */
    @Override
    public void close() {
        hubs.sessions.remove(this);
        actor.tell(SessionActor.Signal.CLOSE);
    }
}
