package io.lazuli.storage.partition;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.testsupport.Fixture;
import io.lazuli.testsupport.Fixtures;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests of actors. Those of one class share an actor system, which logs errors only. */
@ExtendWith(Fixtures.class)
public abstract class ActorTest {

    @Fixture(Fixture.Scope.CLASS)
    private static final class Actors implements AutoCloseable {

        final ActorTestKit kit =
                ActorTestKit.create(ConfigFactory.parseString("pekko.loglevel = ERROR").withFallback(ConfigFactory.load()));

        Actors() {
            FormatLevels.of(kit.system()).learn(FormatLevel.UNDERSTOOD.highest());
        }

        @Override
        public void close() {
            kit.shutdownTestKit();
        }
    }

    protected final ActorTestKit kit = Fixtures.get(Actors.class).kit;

    /** Waits until it holds, as long as the actor system's tests are patient. */
    protected void await(Runnable holds) {
        kit.createTestProbe().awaitAssert(() -> {
            holds.run();
            return null;
        });
    }
}
