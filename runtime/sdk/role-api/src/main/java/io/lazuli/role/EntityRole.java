package io.lazuli.role;

import org.apache.pekko.actor.typed.Behavior;

/**
 * A role with one actor for each key, of which the cloud keeps at most one live copy. A copy starts with its first command and
 * is put to sleep when it is idle. Plain fields are lost when it sleeps or moves, because each start makes a new object of the
 * class. What has to last belongs in an {@code EventSourcedBehavior} or a {@code DurableStateBehavior}.
 *
 * <p>An exception fails the command at hand and ends the copy. The next command starts another. Entities share their threads,
 * so they must not block.
 *
 * @param <C> the commands: usually a sealed interface of records. Each may have one {@code ActorRef}, for its one answer
 */
public non-sealed interface EntityRole<C> extends Role {

    /** The behavior of one copy. Called once, inside of its actor. */
    Behavior<C> behavior(EntityContext<C> context);
}
