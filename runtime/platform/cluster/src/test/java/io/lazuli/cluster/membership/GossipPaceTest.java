package io.lazuli.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.cluster.InternalClusterAction;
import org.junit.jupiter.api.Test;

class GossipPaceTest {

    private static final int MANY_ROUNDS = 100;

    private final List<Object> told = new ArrayList<>();
    private final BehaviorTestKit<GossipPace.Command> pace =
            BehaviorTestKit.create(GossipPace.create(Duration.ofMillis(100), told::add));

    @Test
    void aChangeIsToldAtOnceAndUntilAWhileAfterAllHaveSeenIt() {
        for (int change = 0; change < 2; change++) {
            assertEquals(0, roundsInALongTime());
            pace.run(new GossipPace.Seen(false));
            assertEquals(List.of(InternalClusterAction.GossipTick$.MODULE$), told);
            assertEquals(MANY_ROUNDS, roundsInALongTime());
            pace.run(new GossipPace.Seen(true));
            assertEquals(GossipPace.ROUNDS_AFTER_CONVERGENCE, roundsInALongTime());
        }
    }

    /** A new version of Pekko may move that actor. */
    @Test
    void theTicksHaveARecipient() {
        ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString(
                "pekko { actor.provider = cluster, remote.artery.canonical { hostname = 127.0.0.1, port = 0 } }"));
        try {
            assertDoesNotThrow(() -> kit.system().classicSystem().actorSelection(GossipPace.DAEMON_PATH)
                    .resolveOne(Duration.ofMinutes(1)).toCompletableFuture().join());
        } finally {
            kit.shutdownTestKit();
        }
    }

    private int roundsInALongTime() {
        told.clear();
        for (int step = 0; step < MANY_ROUNDS * GossipPace.STEPS_PER_ROUND; step++) {
            for (Effect effect : pace.getAllEffects()) {
                if (effect instanceof Effect.TimerScheduled<?> timer) {
                    timer.send().apply();
                    pace.runOne();
                }
            }
        }
        return Collections.frequency(told, InternalClusterAction.GossipTick$.MODULE$);
    }
}
