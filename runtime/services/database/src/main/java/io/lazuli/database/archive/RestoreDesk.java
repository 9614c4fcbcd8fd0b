package io.lazuli.database.archive;

import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.LocalLogs;
import io.lazuli.database.model.SeededDatabases;
import io.lazuli.kernel.wire.WireMessage;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** The actor by which other nodes reach the restores and archivers of a storage node. */
public final class RestoreDesk {

    public static final ServiceKey<Request> KEY = ServiceKey.create(Request.class, "database-restores");

    public sealed interface Request extends WireMessage {}

    /** Asks for the restore of this key, and begins it first if there is a task. */
    public record Look(String key, Optional<Task> task, ActorRef<Seen> replyTo) implements Request {}

    /** The archiver of this database shall not wait for its interval. */
    public record Hurry(String id, ActorRef<Hurried> replyTo) implements Request {}

    /** @param nowMillis by the clock that dates the archive; 0 if this node does not have the primary */
    public record Hurried(long nowMillis) implements WireMessage {}

    /** To which state a restore leads. */
    public enum Aim {
        /** That of the task's time. */
        TIME,
        /** One with all that was acknowledged before the restore began. */
        NOW,
        /** The last that the archive has. */
        LAST
    }

    /** @param wish empty for a test */
    public record Task(String archive, Aim aim, long toMillis, Optional<SeededDatabases.Wish> wish) {}

    /** @param spareBytes as {@link LocalLogs#spareBytes} */
    public record Seen(String node, ActorRef<Request> desk, long spareBytes, boolean takesMore, Optional<State> state)
            implements WireMessage {}

    public record State(String step, long doneBytes, long totalBytes, long toMillis, Optional<Reason> refusal, String message) {}

    private RestoreDesk() {}

    /** It looks at the disk, so it needs the dispatcher for blocking work. */
    static Behavior<Request> create(ArchiveSite site, Restorations restorations, Archivers archivers) {
        return Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            return Behaviors.receiveMessage(request -> {
                switch (request) {
                    case Look look -> look.replyTo().tell(new Seen(site.name(), context.getSelf(), site.spareBytes(),
                            restorations.takesMore(), restorations.look(look.key(), look.task())));
                    case Hurry hurry -> hurry.replyTo().tell(new Hurried(archivers.hurry(hurry.id()) ? site.nowMillis() : 0));
                }
                return Behaviors.same();
            });
        });
    }
}
