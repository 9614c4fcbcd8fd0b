package io.lazuli.cluster.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.kernel.CloudClock;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.TimeMemory;
import io.lazuli.storage.store.disk.LeadershipBan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node alone in its cluster, which is told of two others' clocks. */
class ClockExchangeTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final NodeId NODE = new NodeId("node-1");

    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }""")
            .withFallback(ConfigFactory.parseResources("lazuli-pekko.conf")).withFallback(ConfigFactory.load()));

    @AfterEach
    void end() {
        kit.shutdownTestKit();
    }

    @Test
    void aWrongClockIsSaidBarsFromLeadingAndIsForgivenOnceItIsRight(@TempDir Path root) {
        ManualClock machine = new ManualClock(NOW + Duration.ofDays(30).toMillis());
        CloudClock clock = new CloudClock(machine, TimeMemory.ofFounder(NOW));
        NodeWarnings warnings = new NodeWarnings();
        LeadershipBan ban = new LeadershipBan();
        try (NodeDirectory directory = NodeDirectory.open(root, Optional.of(NODE))) {
            ActorRef<ClockExchange.Command> exchange = kit.spawn(ClockExchange.create(
                    new ClockExchange.Needs(NODE, clock, directory, warnings, Optional.of(ban))));
            exchange.tell(new ClockExchange.Told(new NodeId("node-2"), NOW, 0, NOW));
            exchange.tell(new ClockExchange.Told(new NodeId("node-3"), NOW + 20_000, 0, NOW));
            kit.createTestProbe().awaitAssert(() -> {
                assertTrue(ban.isImposed());
                String text = String.join("; ", warnings.current());
                assertTrue(text.startsWith("the clock of node-1 is 30 days ahead of the others'"), text);
                return null;
            });
            assertEquals(List.of("its clock is 30 days ahead of the majority's"), ban.reasons());

            machine.jumpTo(NOW);
            exchange.tell(new ClockExchange.Told(new NodeId("node-2"), NOW, 0, NOW));
            kit.createTestProbe().awaitAssert(() -> {
                assertFalse(ban.isImposed());
                assertEquals(List.of(), warnings.current());
                return null;
            });
            kit.stop(exchange);
            assertTrue(directory.time().isPresent());
        }
    }
}
