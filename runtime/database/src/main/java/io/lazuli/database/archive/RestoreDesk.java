package io.lazuli.database.archive;

import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.SeededDatabases;
import io.lazuli.kernel.wire.WireMessage;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** The actor by which other nodes reach the restores and archivers of a storage node. */
public final class RestoreDesk {

    static final ServiceKey<Request> KEY = ServiceKey.create(Request.class, "database-restores");

    public sealed interface Request extends WireMessage {}

    /** Asks for the restore of this key, and begins it first if there is a task. */
    public record Look(String key, Optional<Task> task, ActorRef<Seen> replyTo) implements Request {}

    /** The archiver of this database shall not wait for its interval. */
    public record Hurry(String id) implements Request {}

    /**
     * @param exact otherwise the result is the newest state, which is not older than {@code toMillis}
     * @param wish empty for a test
     */
    public record Task(String archive, long toMillis, boolean exact, Optional<SeededDatabases.Wish> wish) {}

    /** @param spareBytes 0 if the node takes no further restore now */
    public record Seen(String node, ActorRef<Request> desk, long spareBytes, Optional<State> state) implements WireMessage {}

    public record State(String step, long doneBytes, long totalBytes, long toMillis, Optional<Reason> refusal, String message) {}

    private RestoreDesk() {}

    /** It looks at the disk, so it needs the dispatcher for blocking work. */
    static Behavior<Request> create(String node, Restorations restorations, Consumer<String> hurry) {
        return Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            return Behaviors.receiveMessage(request -> {
                switch (request) {
                    case Look look -> look.replyTo().tell(new Seen(
                            node, context.getSelf(), restorations.spareBytes(), restorations.look(look.key(), look.task())));
                    case Hurry archive -> hurry.accept(archive.id());
                }
                return Behaviors.same();
            });
        });
    }
}
