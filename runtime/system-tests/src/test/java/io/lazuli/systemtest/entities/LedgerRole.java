package io.lazuli.systemtest.entities;

import io.lazuli.role.ActorRole;
import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRef;
import io.lazuli.role.EntityRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that stores every id that it is given, also twice, and answers with the id's position and its own version. */
public final class LedgerRole implements EntityRole<LedgerRole.Command> {

    public sealed interface Command {}

    record Append(int id, ActorRef<StatusReply<Appended>> replyTo) implements Command {}

    record Read(ActorRef<List<Integer>> replyTo) implements Command {}

    record Count(ActorRef<Integer> replyTo) implements Command {}

    /** Stores so many events in one write. */
    record Fill(int events) implements Command {}

    record Later(int id, long seconds) implements Command {}

    /** Stores an event that the first package lacks. */
    record Innovate() implements Command {}

    /** Has an actor role answer. */
    record Relay(int index, ActorRef<String> replyTo) implements Command {}

    record Appended(int position, int version) {}

    record Entry(int id) {}

    /** It gets a set, which comes back as a list. */
    public record Novelty(Collection<String> tags) {}

    /** Says who it is. */
    public static final class Greeter implements ActorRole<Relay> {
        @Override
        public Behavior<Relay> behavior(RoleContext context) {
            return Behaviors.receiveMessage(relay -> {
                relay.replyTo().tell(context.instanceId());
                return Behaviors.same();
            });
        }
    }

    /** Sends rising ids to one key, several at a time, until it is stopped. Fails if a command does. */
    public static final class Sender implements WorkerRole {
        /** Without a bound, a slow machine builds a backlog whose commands time out. */
        private static final int MAX_UNANSWERED = 8;

        @Override
        public void run(RoleContext context) throws InterruptedException {
            EntityRef<Command> ordered = context.entity(LedgerRole.class, "ordered");
            Queue<CompletableFuture<Void>> unanswered = new ArrayDeque<>();
            for (int id = 0; context.pause(Duration.ofMillis(50)); id++) {
                unanswered.add(ordered.tell(new Append(id, null)).toCompletableFuture());
                if (unanswered.size() == MAX_UNANSWERED) {
                    unanswered.remove().join();
                }
            }
        }
    }

    @Override
    public Behavior<Command> behavior(EntityContext<Command> context) {
        int version = Integer.parseInt(context.instance().setting("version"));
        return Behaviors.supervise(new EventSourcedBehavior<Command, Object, List<Integer>>(context.persistenceId()) {
            @Override
            public List<Integer> emptyState() {
                return new ArrayList<>();
            }

            @Override
            public CommandHandler<Command, Object, List<Integer>> commandHandler() {
                return (ids, command) -> switch (command) {
                    case Append append when append.id() < 0 -> Effect().reply(append.replyTo(), StatusReply.error("negative"));
                    case Append append -> Effect().persist(new Entry(append.id()))
                            .thenReply(append.replyTo(), all -> StatusReply.success(new Appended(all.size() - 1, version)));
                    case Read read -> Effect().reply(read.replyTo(), ids);
                    case Count count -> Effect().reply(count.replyTo(), ids.size());
                    case Fill fill -> Effect().persist(Collections.<Object>nCopies(fill.events(), new Entry(0)));
                    case Later later -> Effect().none().thenRun(
                            () -> context.remind("later", new Append(later.id(), null), Duration.ofSeconds(later.seconds())));
                    case Innovate innovate -> Effect().persist(new Novelty(Set.of("new")));
                    case Relay relay ->
                            Effect().none().thenRun(() -> context.instance().actor("greeter", relay.index()).tell(relay));
                };
            }

            @Override
            public EventHandler<List<Integer>, Object> eventHandler() {
                return (ids, event) -> {
                    if (event instanceof Entry entry) {
                        ids.add(entry.id());
                    }
                    return ids;
                };
            }
        }).onFailure(SupervisorStrategy.restart());
    }
}
