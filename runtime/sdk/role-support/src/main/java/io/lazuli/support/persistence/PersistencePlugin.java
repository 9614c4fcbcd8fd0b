package io.lazuli.support.persistence;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotProtocol;

/**
 * The journal and the snapshot store of role code. It speaks Pekko's protocol itself, because the base classes of plug-ins
 * do not say which actor asks, and their circuit breaker would let one role's failures stop all others. It runs no role code.
 */
public final class PersistencePlugin extends AbstractActor {

    private final PersistenceScopes scopes = PersistenceScopes.of(Adapter.toTyped(getContext().getSystem()));
    private final Persistence persistence = Persistence.get(getContext().getSystem());
    private final String othersPlugin;
    private final String rolesPath;

    /** Called by Pekko. */
    public PersistencePlugin(Config config) {
        this.othersPlugin = config.getString("others");
        this.rolesPath = config.getString("roles-path");
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(JournalProtocol.WriteMessages.class,
                        write -> route(write, write.persistentActor(), scope -> new EventWriter(scope, write).start()))
                .match(JournalProtocol.ReplayMessages.class,
                        replay -> route(replay, replay.persistentActor(), scope -> new EventReader(scope, replay).start()))
                .match(JournalProtocol.DeleteMessagesTo.class,
                        delete -> route(delete, delete.persistentActor(), scope -> EventWriter.delete(scope, delete)))
                .match(SnapshotProtocol.Request.class, request -> {
                    ActorRef actor = getSender();
                    route(request, actor, scope -> new SnapshotRequests(scope, actor).serve(request));
                })
                .build();
    }

    private void route(Object request, ActorRef actor, Consumer<PersistenceScope> work) {
        Optional<PersistenceScope> scope = scopes.ofActor(actor.path());
        if (scope.isPresent()) {
            scope.get().inTurn(() -> work.accept(scope.get()));
        } else if (actor.path().toStringWithoutAddress().startsWith(rolesPath)) {
            // Its run has ended.
            unhandled(request);
        } else {
            ActorRef others = request instanceof SnapshotProtocol.Request
                    ? persistence.snapshotStoreFor(othersPlugin, ConfigFactory.empty())
                    : persistence.journalFor(othersPlugin, ConfigFactory.empty());
            others.forward(request, getContext());
        }
    }
}
