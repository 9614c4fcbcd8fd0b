package io.lazuli.host.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.host.InstanceKey;
import io.lazuli.host.InstanceState;
import io.lazuli.host.WebCatalog;
import io.lazuli.host.WebInstance;
import io.lazuli.host.instance.RoleInstance;
import io.lazuli.kernel.NodeId;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WebPublisherTest {

    private static final InstanceKey KEY = InstanceKey.parse("shop/web/0");
    private static final int PORT = 20_000;
    private static final Duration LONG = Duration.ofHours(1);

    private final ActorTestKit kit = ActorTestKit.create();
    private final ActorRef<WebPublisher.Command> publisher = kit.spawn(WebPublisher.create(new NodeId("node-1")));
    private final TestProbe<WebReport> first = kit.createTestProbe();
    private final TestProbe<WebReport> second = kit.createTestProbe();
    private final TestProbe<RoleInstance.Command> instance = kit.createTestProbe();

    @BeforeEach
    void twoGatewaysKnowAReadyInstance() {
        publish(InstanceState.READY, PORT);
        for (TestProbe<WebReport> gateway : List.of(first, second)) {
            kit.system().receptionist().tell(Receptionist.register(WebPublisher.GATEWAYS_KEY, gateway.ref()));
            assertEquals(InstanceState.READY, gateway.receiveMessage().instances().getFirst().state());
        }
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void anInstanceStopsWhenEveryGatewayHasReleasedIt() {
        drain(LONG);
        publisher.tell(new WebPublisher.Release(first.ref(), KEY, PORT));
        publisher.tell(new WebPublisher.Release(second.ref(), KEY, PORT + 1));
        instance.expectNoMessage();
        publisher.tell(new WebPublisher.Release(second.ref(), KEY, PORT));
        instance.expectMessage(new RoleInstance.Stop());
    }

    @Test
    void aDeadGatewayIsNotWaitedFor() {
        drain(LONG);
        publisher.tell(new WebPublisher.Release(first.ref(), KEY, PORT));
        second.stop();
        instance.expectMessage(new RoleInstance.Stop());
    }

    @Test
    void aSilentGatewayIsWaitedForUntilTheTimeout() {
        drain(Duration.ofMillis(1));
        instance.expectMessage(new RoleInstance.Stop());
    }

    @Test
    void codeThatHasEndedIsNotDrained() {
        drain(LONG);
        publish(InstanceState.STOPPING, 0);
        instance.expectMessage(new RoleInstance.Stop());
    }

    private void drain(Duration timeout) {
        publisher.tell(new WebPublisher.Drain(KEY, PORT, timeout, instance.ref()));
        publish(InstanceState.STOPPING, PORT);
        assertEquals(InstanceState.STOPPING, first.receiveMessage().instances().getFirst().state());
    }

    private void publish(InstanceState state, int port) {
        publisher.tell(new WebPublisher.Publish(WebCatalog.UNKNOWN, List.of(new WebInstance(KEY, "127.0.0.1", port, state, ""))));
    }
}
