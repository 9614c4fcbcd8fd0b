package io.lazuli.database.archive;

import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.LocalLogs;
import io.lazuli.database.model.SeededDatabases;
import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.kernel.wire.WireMessage;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** The actor that serves remote requests to the restores and archivers of a storage node. */
public final class RestoreEndpoint {

    public static final ServiceKey<Request> KEY =
            ReleasedKeys.of("io.lazuli.database.archive.RestoreDesk$Request", "database-restores");

    public sealed interface Request extends WireMessage {}

    /** Asks for the state of the restore with this key, and starts it first if there is a task. */
    public record Poll(String key, Optional<Task> task, ActorRef<PollReply> replyTo) implements Request {}

    /** Makes the archiver of this database run now, without waiting for its interval. */
    public record Flush(String id, ActorRef<FlushAccepted> replyTo) implements Request {}

    /** @param nowMillis by the clock that dates the archive; 0 if this node does not have the primary */
    public record FlushAccepted(long nowMillis) implements WireMessage {}

    /** The point in time that a restore recovers. */
    public enum RecoveryTarget {
        /** The time that the task names. */
        TIME,
        /** A point that includes every commit acknowledged before the restore began. */
        NOW,
        /** The end of the archive. */
        LAST
    }

    /** @param wish empty for a test */
    public record Task(String archive, RecoveryTarget aim, long toMillis, Optional<SeededDatabases.SeedRequest> wish) {}

    /** @param spareBytes as {@link LocalLogs#spareBytes} */
    public record PollReply(String node, ActorRef<Request> desk, long spareBytes, boolean takesMore, Optional<State> state)
            implements WireMessage {}

    public record State(String step, long doneBytes, long totalBytes, long toMillis, Optional<Reason> refusal, String message) {}

    private RestoreEndpoint() {}

    /** The actor reads the disk's free space, so it needs the dispatcher for blocking work. */
    static Behavior<Request> create(ArchiveContext archiveContext, Restorations restorations, Archivers archivers) {
        return Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            return Behaviors.receiveMessage(request -> {
                switch (request) {
                    case Poll poll -> poll.replyTo()
                            .tell(new PollReply(archiveContext.name(), context.getSelf(), archiveContext.spareBytes(),
                            restorations.takesMore(), restorations.poll(poll.key(), poll.task())));
                    case Flush flush -> flush.replyTo()
                            .tell(new FlushAccepted(archivers.requestFlush(flush.id()) ? archiveContext.nowMillis() : 0));
                }
                return Behaviors.same();
            });
        });
    }
}
