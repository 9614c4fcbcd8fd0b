package io.lazuli.cluster.links;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.cluster.MemberMemory;
import io.lazuli.cluster.links.LinkReport.Contact;
import io.lazuli.kernel.config.MovedAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LinkProbeTest {

    private static final int QUEUED_MESSAGES = 2;
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(1);

    private final ActorTestKit own = startSystem();
    private final LinkProbe probe = new LinkProbe(own.system(), new LinkProbe.Peer("node-1", Map.of("cluster", addressOf(own))),
            Map::of, Optional.empty(), MovedAddresses.NONE);

    private static ActorTestKit startSystem() {
        return ActorTestKit.create("cloud", ConfigFactory.parseString("""
                pekko.actor.provider = remote
                pekko.remote.warn-about-direct-use = off
                pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
                pekko.remote.artery.advanced.outbound-message-queue-size = %d
                """.formatted(QUEUED_MESSAGES)));
    }

    private static String addressOf(ActorTestKit kit) {
        return MemberMemory.addressOf(kit.system().address()).toString();
    }

    @AfterEach
    void end() {
        own.shutdownTestKit();
    }

    /** More questions than the queue takes become dead letters, like those of a connection whose TLS handshake fails. */
    @Test
    void aQuestionThatCannotBeSentIsNoSignOfLife() throws IOException {
        try (ServerSocket stranger = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            List<String> targets = Collections.nCopies(8 * QUEUED_MESSAGES, "127.0.0.1:" + stranger.getLocalPort());
            for (Contact contact : probe.report(targets, List.of()).contacts()) {
                assertEquals(List.of("cluster"), contact.openPorts());
                assertFalse(contact.heard());
            }
        }
    }

    @Test
    void aNodeOfAVersionWithoutWitnessAnswersButGivesNoReport() {
        ActorTestKit older = startSystem();
        try {
            String address = addressOf(older);
            own.createTestProbe().awaitAssert(CONNECT_TIMEOUT, () -> {
                assertTrue(probe.report(List.of(address), List.of()).contacts().getFirst().answered());
                return null;
            });
            assertTrue(probe.ask(address, address, List.of()).isEmpty());
        } finally {
            older.shutdownTestKit();
        }
    }
}
