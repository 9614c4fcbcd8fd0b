package io.lazuli.kernel;

import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.ExtensionSetup;

/** Keeps a node's {@link FormatLevel} in its actor system. It is a class of its own, so that the level needs no Pekko. */
public final class FormatLevels {

    private record Kept(FormatLevel level) implements Extension {}

    private static final ExtensionId<Kept> ID = new ExtensionId<>() {
        @Override
        public Kept createExtension(ActorSystem<?> system) {
            return new Kept(new FormatLevel());
        }
    };

    private FormatLevels() {}

    /** The level of the node that runs this system. A system that was given none has one of its own. */
    public static FormatLevel of(ActorSystem<?> system) {
        return ID.apply(system).level();
    }

    /** Gives a new actor system the level that its node has used so far. */
    public static Setup setup(FormatLevel level) {
        return new ExtensionSetup<>(ID, system -> new Kept(level)) {};
    }
}
