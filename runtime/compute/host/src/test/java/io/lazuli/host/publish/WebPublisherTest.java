package io.lazuli.host.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.host.instance.RoleInstance;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebPublisherProtocol;
import io.lazuli.spec.web.WebReport;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WebPublisherTest {

    private static final InstanceKey KEY = InstanceKey.parse("shop/web/0");
    private static final int PORT = 20_000;
    private static final Duration LONG = Duration.ofHours(1);
    private static final WebCatalog CATALOG = new WebCatalog(1, 1, List.of(), Set.of());

    private final ActorTestKit kit = ActorTestKit.create();
    private final ActorRef<WebPublisherProtocol.Command> publisher =
            kit.spawn(WebPublisher.create(new NodeId("node-1"), InstanceVolumes.NONE));
    private final TestProbe<WebReport> first = kit.createTestProbe();
    private final TestProbe<WebReport> second = kit.createTestProbe();
    private final TestProbe<RoleInstance.Command> instance = kit.createTestProbe();

    @BeforeEach
    void twoGatewaysKnowAReadyInstance() {
        publish(InstanceState.READY, PORT);
        for (TestProbe<WebReport> gateway : List.of(first, second)) {
            kit.system().receptionist().tell(Receptionist.register(WebPublisherProtocol.GATEWAYS_KEY, gateway.ref()));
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
        publisher.tell(new WebPublisherProtocol.Release(first.ref(), KEY, PORT));
        publisher.tell(new WebPublisherProtocol.Release(second.ref(), KEY, PORT + 1));
        instance.expectNoMessage();
        publisher.tell(new WebPublisherProtocol.Release(second.ref(), KEY, PORT));
        instance.expectMessage(new RoleInstance.Stop());
    }

    @Test
    void aDeadGatewayIsNotWaitedFor() {
        drain(LONG);
        publisher.tell(new WebPublisherProtocol.Release(first.ref(), KEY, PORT));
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

    @Test
    void aGatewayThatFetchesGetsTheCatalogOnlyWhenItAsks() {
        TestProbe<WebReport> heard = kit.createTestProbe();
        // Nodes of other versions go by this name.
        ActorRef<WebReport> gateway =
                kit.spawn(Behaviors.monitor(WebReport.class, heard.ref(), Behaviors.ignore()), "fetches-catalogs");
        publisher.tell(new WebPublisher.Publish(CATALOG, List.of(new WebInstance(KEY, "", 0, InstanceState.STARTING, ""))));
        publisher.tell(new WebPublisherProtocol.FetchCatalog(gateway));
        kit.system().receptionist().tell(Receptionist.register(WebPublisherProtocol.GATEWAYS_KEY, gateway));
        heard.expectMessage(first.receiveMessage().withoutCatalog());

        publisher.tell(new WebPublisher.Publish(CATALOG, List.of()));
        WebReport whole = first.receiveMessage();
        heard.expectMessage(whole.withoutCatalog());
        publisher.tell(new WebPublisherProtocol.Poll(gateway, 0));
        heard.expectMessage(whole.withoutCatalog());
        publisher.tell(new WebPublisherProtocol.FetchCatalog(gateway));
        heard.expectMessage(whole);
    }

    @Test
    void aGatewayOfAnEarlierVersionGetsTheCatalogInEveryReport() {
        publisher.tell(new WebPublisher.Publish(CATALOG, List.of()));
        publisher.tell(new WebPublisherProtocol.Poll(first.ref(), 0));
        first.receiveSeveralMessages(2).forEach(report -> assertEquals(CATALOG, report.catalog()));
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
