package io.lazuli.role;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/**
 * Reaches one key of an entity role, or one instance of an actor role, wherever it runs. Commands of one sender arrive in their
 * order, and none arrives twice. A reference can be part of commands, answers and events.
 *
 * <p>Commands and answers travel as JSON of at most 256 KiB. A command that has no such JSON, or a timeout that is not 1 ms to
 * 5 min, causes an {@link IllegalArgumentException}. Everything else that goes wrong is an {@link EntityException}.
 *
 * @param <C> the commands
 */
public interface EntityRef<C> {

    /** The role's name in {@code service.conf}. */
    String role();

    /** The entity's key, or the instance's index. */
    String key();

    /**
     * Sends a command. If it has an {@code ActorRef}, that actor gets the answer.
     *
     * @return completes when the command is handled and its events are stored; fails after 30 s
     */
    CompletionStage<Void> tell(C command);

    /** Sends the command that is made around the given {@code ActorRef}. Dependents of the answer may block. */
    <R> CompletionStage<R> ask(Function<ActorRef<R>, C> command, Duration timeout);

    /**
     * As {@link #ask}, and waits. An interrupt ends the wait with {@code OUTCOME_UNKNOWN} and leaves the thread interrupted.
     *
     * @throws IllegalStateException in the actor of a role, which must not block
     */
    <R> R call(Function<ActorRef<R>, C> command, Duration timeout);

    /** As {@link #ask}. A {@code StatusReply.error} fails the stage with {@code REFUSED}. */
    default <R> CompletionStage<R> askWithStatus(Function<ActorRef<StatusReply<R>>, C> command, Duration timeout) {
        return ask(command, timeout).thenApply(EntityRef::valueOf);
    }

    /** As {@link #call}. A {@code StatusReply.error} is thrown as {@code REFUSED}. */
    default <R> R callWithStatus(Function<ActorRef<StatusReply<R>>, C> command, Duration timeout) {
        return valueOf(call(command, timeout));
    }

    private static <R> R valueOf(StatusReply<R> status) {
        if (status.isError()) {
            throw new EntityException(EntityException.Reason.REFUSED, status.getError().getMessage());
        }
        return status.getValue();
    }
}
