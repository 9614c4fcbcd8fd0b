package io.lazuli.storage.journal;

import java.io.NotSerializableException;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.testkit.javadsl.TestKit;

/** What Pekko's contracts leave to a plug-in. The defaults are those of plug-ins with Pekko's base classes and serializers. */
public interface PluginUnderTest {

    ActorSystem system();

    /** An actor that the plug-in serves, and whose messages reach the probe. */
    default ActorRef persistentActor(ActorRef probe) {
        return probe;
    }

    default Object ofOwnClass(String text, ActorRef actor) {
        return new TestEvent(text, actor);
    }

    default Object unstorable() {
        return new Object();
    }

    /** The cause with which {@link #unstorable} is refused. */
    default Class<? extends Exception> rejection() {
        return NotSerializableException.class;
    }

    /** Pekko's base classes publish deletions for tests, under {@code publish-plugin-commands}. */
    default void expectPublished(TestKit subscriber, Object deletion) {
        subscriber.fishForMessage(subscriber.getRemainingOrDefault(), "the deletion", deletion::equals);
    }
}
