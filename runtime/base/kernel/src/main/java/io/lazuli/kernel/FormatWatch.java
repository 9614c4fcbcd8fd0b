package io.lazuli.kernel;

import io.lazuli.kernel.wire.WireMessage;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hears of the cloud's {@link FormatLevel} on every node. A higher one is written down first and only then used, so
 * that what this node has written never is of a later level than its directory says. Keeps nothing else; it is told
 * again every second.
 */
public final class FormatWatch {

    /** The actor's name under the guardian of users' actors, the same on every node. */
    public static final String NAME = "format-level";

    private static final Logger LOG = LoggerFactory.getLogger(FormatWatch.class);

    /** From the node that leads group 0 and has read the level there. */
    public record Reached(int level) implements WireMessage {}

    private FormatWatch() {}

    /**
     * @param level of this node
     * @param keep writes the level down, durably; blocks, so the actor belongs on a dispatcher for that
     * @param refused is told in one sentence why this node cannot take part in the cloud
     */
    public static Behavior<Reached> create(FormatLevel level, IntConsumer keep, Consumer<String> refused) {
        return Behaviors.receiveMessage(reached -> {
            Optional<String> refusal = FormatLevel.UNDERSTOOD.refusal("this node", reached.level());
            if (refusal.isPresent()) {
                refused.accept(refusal.get());
                return Behaviors.stopped();
            }
            if (reached.level() > level.current()) {
                keep.accept(reached.level());
                level.learn(reached.level());
                LOG.info("the cloud has reached format level {}", reached.level());
            }
            return Behaviors.same();
        });
    }
}
