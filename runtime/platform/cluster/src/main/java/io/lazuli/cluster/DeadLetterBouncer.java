package io.lazuli.cluster;

import io.lazuli.kernel.Bounceable;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Answers the requests that this node could not deliver: those that waited for a connection to a node that is gone, for
 * which a queue had no room, or whose receiver has stopped. What was lost after it had been sent is no dead letter, nor
 * is what is sent to a node after its removal: only their time-outs tell. Keeps nothing, and needs less time for a
 * request than its sender did, so its mailbox holds little more than the queues did that were given up.
 */
public final class DeadLetterBouncer {

    private DeadLetterBouncer() {}

    public static Behavior<DeadLetter> create() {
        return Behaviors.setup(context -> {
            context.getSystem().eventStream().tell(new EventStream.Subscribe<>(DeadLetter.class, context.getSelf()));
            return Behaviors.receiveMessage(letter -> {
                // Full buffers of the sharding wrap what they drop.
                Object message = letter.message() instanceof Dropped dropped ? dropped.message() : letter.message();
                if (message instanceof Bounceable request) {
                    request.bounce();
                }
                return Behaviors.same();
            });
        });
    }
}
