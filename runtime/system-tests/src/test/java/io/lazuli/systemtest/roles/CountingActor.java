package io.lazuli.systemtest.roles;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.lazuli.role.ActorRole;
import io.lazuli.role.RoleContext;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** Counts its starts in events, and in the durable state of a child. It logs both. */
public final class CountingActor implements ActorRole<String> {

    /** Can be read only if its annotations are seen. */
    static final class Started {
        private final Instant at;
        private final int by;
        /** This would be named too if its annotation were not seen. */
        @JsonIgnore
        final long madeAtNanos = System.nanoTime();
        /** The set comes back as a list. */
        Collection<String> tags = Set.of("a");

        @JsonCreator
        Started(@JsonProperty("at") Instant at, @JsonProperty("by") int by) {
            this.at = at;
            this.by = by;
        }
    }

    record Count(int starts, Optional<Instant> last) {}

    @Override
    public Behavior<String> behavior(RoleContext role) {
        return Behaviors.setup(context -> {
            ActorRef<String> child = context.spawnAnonymous(child(role));
            context.getSelf().tell("start");
            return new EventSourcedBehavior<String, Started, Count>(PersistenceId.ofUniqueId(role.setting("id"))) {
                @Override
                public Count emptyState() {
                    return new Count(0, Optional.empty());
                }

                @Override
                public CommandHandler<String, Started, Count> commandHandler() {
                    return (count, command) -> Effect().persist(Collections.nCopies(700, new Started(Instant.EPOCH, 1)))
                            .thenReply(child, next -> "events " + next.starts() / 700);
                }

                @Override
                public EventHandler<Count, Started> eventHandler() {
                    return (count, started) -> new Count(count.starts() + started.by, Optional.of(started.at));
                }

                @Override
                public RetentionCriteria retentionCriteria() {
                    return RetentionCriteria.snapshotEvery(1_400, 1);
                }
            };
        });
    }

    private static Behavior<String> child(RoleContext role) {
        return new DurableStateBehavior<String, Count>(PersistenceId.of("child", role.role())) {
            @Override
            public Count emptyState() {
                return new Count(0, Optional.empty());
            }

            @Override
            public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, Count> commandHandler() {
                return (count, events) -> Effect().persist(new Count(count.starts() + 1, Optional.empty())).thenRun(() ->
                        role.logger().log(System.Logger.Level.INFO,
                                role.setting("round") + ": " + events + ", state " + (count.starts() + 1)));
            }
        };
    }
}
