package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.lazuli.gateway.feed.DemandReporter;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.GatewayDemand;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.junit.jupiter.api.Test;

/** Roles on demand: their requests are counted, and held while they have no instance. */
class HoldingTest extends GatewayFixture {

    private static final WebRoleInfo RULED = SHOP.withOnDemand(true);
    private static final WebRoleInfo BLOG = new WebRoleInfo("blog", "web", List.of(), "").withOnDemand(true);
    private static final Duration PATIENCE = Duration.ofMillis(Wire.PATIENCE_MILLIS);

    private void startAtZero(String settings) throws Exception {
        start(settings);
        ruled();
    }

    private void ruled(WebInstance... instances) {
        gateway.update(List.of(RULED, BLOG), List.of(instances));
    }

    private RoleLoad shop() {
        return gateway.loads().getLast();
    }

    private void awaitHeld(int count) throws IOException {
        do {
            settle();
        } while (shop().requests().held() != count);
    }

    private Wire held(String path) throws IOException {
        int before = shop().requests().held();
        Wire client = client().request("GET " + path);
        awaitHeld(before + 1);
        return client;
    }

    private static void expectRefusal(Wire client, String cause) throws IOException {
        Wire.Head head = client.head();
        assertEquals(503, head.status());
        assertEquals("1", head.get("Retry-After"));
        String text = client.body(head);
        assertTrue(text.contains(cause), text);
    }

    @OverProtocols
    void aRoleThatStopsFirstHasItsRequestsHeldThroughItsGapAndNoLonger() throws Exception {
        start("");
        stoppingFirst("", first.as(InstanceState.STOPPING));
        Wire early = heldInGap();
        stoppingFirst("");
        passMillis(100_000);
        Wire late = client().request("GET /");
        settle();
        assertFalse(early.hasInput());
        passMillis(141_000);
        expectRefusal(early, "as long as a request may wait");
        stoppingFirst("", first.ready());
        first.asked().ok("");
        late.expect(200);
        assertEquals(List.of(), gateway.loads());
    }

    @OverProtocols
    void requestsWaitForTheNodeOfAVolumeOnlyAfterAnOrderlyStop() throws Exception {
        start("");
        stoppingFirst("", first.as(InstanceState.STOPPING));
        stoppingFirst("node-2 is away");
        Wire client = heldInGap();
        passMillis(61_000);
        expectRefusal(client, "waits for a node");

        stoppingFirst("", first.ready());
        stoppingFirst("node-2 is away");
        expectRefusal(client().request("GET /"), "waits for a node");
    }

    private void stoppingFirst(String problem, WebInstance... instances) {
        gateway.update(List.of(SHOP.withOutlook(problem, 180_000)), List.of(instances));
    }

    private Wire heldInGap() throws Exception {
        CountDownLatch holding = new CountDownLatch(1);
        gateway.onHolding(holding::countDown);
        Wire client = client().request("GET /");
        assertTrue(holding.await(Wire.PATIENCE_MILLIS, TimeUnit.MILLISECONDS));
        return client;
    }

    @OverProtocols
    void aRequestIsHeldThroughADrainAFailOverAndASlowStart() throws Exception {
        start("");
        ruled(first.as(InstanceState.STOPPING));
        Wire client = client().request("POST /", "Content-Length: 4").send("bo");
        awaitHeld(1);
        ruled();
        passMillis(25_000);
        client.send("dy");
        ruled(second.as(InstanceState.STARTING));
        passMillis(34_000);
        ruled(second.ready());
        Wire instance = second.asked();
        assertEquals("body", instance.read(4));
        instance.ok("awake");
        assertEquals("awake", client.expect(200));
        assertEquals(0, shop().requests().held());
    }

    @OverProtocols
    void aRequestIsRefusedWhenItsTimeIsOver() throws Exception {
        startAtZero("");
        Wire client = held("/");
        passMillis(60_000);
        expectRefusal(client, "as long as a request may wait");
        assertEquals(Map.of(HoldRefusal.TIMEOUT, 1L), shop().refused());
    }

    @OverProtocols
    void aGatewayThatStopsNamesItselfAsTheCauseAndCountsNoTimeout() throws Exception {
        startAtZero("");
        Wire client = held("/");
        await(gateway.stop(true));
        assertTrue(client.expect(503).contains("This gateway has stopped"));
        assertEquals(Map.of(), shop().refused());
    }

    @OverProtocols
    void oneRoleLeavesRoomForOthersAndAClientThatGivesUpFreesItsPlace() throws Exception {
        startAtZero("hold.max-requests = 4");
        Wire impatient = held("/");
        held("/");
        expectRefusal(client().request("GET /"), "too many requests wait");
        impatient.close();
        awaitHeld(1);
        held("/");
        get("blog.localhost", "/");
        settle();
        assertEquals(1, gateway.loads().getFirst().requests().held());
        assertEquals(Map.of(HoldRefusal.NO_ROOM, 1L), shop().refused());
    }

    @OverProtocols
    void heldBodiesAreLimited() throws Exception {
        startAtZero("hold.memory = 4 KiB");
        Wire client = client().send("POST / HTTP/1.1\nHost: shop.localhost\nContent-Length: 4000\n\n" + "x".repeat(4000));
        expectRefusal(client, "too many requests wait");
        awaitHeld(0);
        held("/");
    }

    @OverProtocols
    void heldRequestsTakeNoConnectionsFromOtherClients() throws Exception {
        startAtZero("max-connections = 8");
        List<Wire> clients = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            clients.add(held("/"));
        }
        ruled(first.ready());
        for (int i = 0; i < clients.size(); i++) {
            first.asked().ok("");
        }
        int kept = countKept(clients);
        assertTrue(kept <= 8, kept + " connections stay open");
    }

    @OverProtocols
    void connectionsThatWereHeldDoNotFillThePortAfterwards() throws Exception {
        startAtZero("max-connections = 8, trusted-proxies = [\"127.0.0.0/8\"]");
        List<Wire> clients = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            clients.add(held("/"));
        }
        ruled(first.ready());
        for (int i = 0; i < clients.size(); i++) {
            first.asked().ok("");
        }
        int kept = countKept(clients);
        assertTrue(kept <= 6, kept + " connections stay open");
        get("unknown.localhost", "/").expect(404);
    }

    private int countKept(List<Wire> clients) throws IOException {
        int kept = 0;
        for (Wire client : clients) {
            Wire.Head head = client.head();
            assertEquals(200, head.status());
            // An update makes the gateway review its connections, which is when it sends GOAWAY.
            ruled(first.ready());
            kept += client.isKeptAfter(head) ? 1 : 0;
        }
        return kept;
    }

    @Test
    void heldRequestsLeaveTheNodeFilesToOpen() {
        GatewaySettings.Hold hold = new GatewaySettings.Hold(1, 16_384, 1);
        assertEquals(2_048, hold.within(8_192).requests());
        assertEquals(hold, hold.within(1 << 20));
        assertEquals(hold, hold.within(0));
    }

    @OverProtocols
    void withoutAMajorityOnlyAnInstanceThatStartsAlreadyIsWaitedFor() throws Exception {
        startAtZero("");
        Wire early = held("/");
        gateway.setMajority(false);
        expectRefusal(early, "majority");
        expectRefusal(client().request("GET /"), "majority");
        ruled(first.as(InstanceState.STARTING));
        Wire late = held("/");
        ruled(first.ready());
        first.asked().ok("");
        late.expect(200);
    }

    @OverProtocols
    void aStopOrACrashEndsTheHold() throws Exception {
        startAtZero("");
        passMillis(10_000);
        Wire crashed = held("/");
        ruled(first.as(InstanceState.FAILED));
        expectRefusal(crashed, "Its instances are");
        ruled();
        Wire stopped = held("/");
        gateway.update(List.of(new WebRoleInfo("shop", "web", List.of(), "its deployment is stopped")), List.of());
        expectRefusal(stopped, "its deployment is stopped");
    }

    @OverProtocols
    void heldRequestsLeaveInBatchesAndOneMoreWithEachAnswer() throws Exception {
        startAtZero("");
        for (int i = 0; i < HeldRequestQueue.BATCH_REQUESTS + 3; i++) {
            held("/" + i);
        }
        ruled(first.ready());
        List<Wire> instances = new ArrayList<>();
        for (int i = 0; i < HeldRequestQueue.BATCH_REQUESTS; i++) {
            instances.add(first.asked());
        }
        awaitHeld(3);
        instances.getFirst().send("HTTP/1.1 204 No Content\nConnection: close\n\n");
        assertEquals("GET /" + HeldRequestQueue.BATCH_REQUESTS + " HTTP/1.1", first.accept().head().line());
        awaitHeld(2);
        passMillis(100);
        awaitHeld(0);
    }

    @OverProtocols
    void moreRequestsThanMayWaitElsewhereAllReachOneFreshInstance() throws Exception {
        start("event-loops = 2, connect-timeout = 2s", true, Clock.system());
        ruled();
        List<Wire> clients = new ArrayList<>();
        for (int i = 0; i < 1_200; i++) {
            clients.add(client().request("POST /", "Content-Length: 2").send("hi"));
        }
        awaitHeld(clients.size());
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 50);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        closedLater(() -> server.stop(0));
        ruled(instance(0, server.getAddress().getPort(), InstanceState.READY));
        for (Wire client : clients) {
            client.expect(204);
        }
    }

    @OverProtocols
    void aRequestThatIsOlderThanTheRuleCountsUntilItEndsAndAStagedOneNever() throws Exception {
        start("");
        Wire client = client().request("GET /");
        Wire instance = first.asked();
        assertEquals(List.of(), gateway.loads());
        gateway.update(List.of(RULED, RULED.asStaged()), List.of(first.ready()));
        get("staging-shop.localhost", "/");
        first.asked();
        passMillis(2_000);
        assertEquals(List.of(new RoleLoad(new GatewayDemand.RoleRequests("shop", "web", 1, 0, 1), Map.of())), gateway.loads());
        instance.ok("");
        client.expect(200);
        passMillis(2_000);
        assertEquals(0, shop().requests().meanUnderWay());
    }

    @OverProtocols
    void theLastAskerHearsAtOnceOfTheFirstHeldRequest() throws Exception {
        startAtZero("");
        ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
        closedLater(kit::shutdownTestKit);
        kit.spawn(DemandReporter.create(gateway, new NodeId("node-1")));
        TestProbe<Receptionist.Listing> listings = kit.createTestProbe();
        kit.system().receptionist().tell(Receptionist.subscribe(GatewayDemand.KEY, listings.ref()));
        Set<ActorRef<GatewayDemand.Ask>> gateways = Set.of();
        while (gateways.isEmpty()) {
            gateways = listings.receiveMessage(PATIENCE).getServiceInstances(GatewayDemand.KEY);
        }
        TestProbe<GatewayDemand.Report> scaler = kit.createTestProbe();
        gateways.iterator().next().tell(new GatewayDemand.Ask(scaler.ref()));
        assertEquals(new GatewayDemand.RoleRequests("shop", "web", 0, 0, 0), scaler.receiveMessage(PATIENCE).roles().getLast());
        Wire client = client().request("GET /");
        assertEquals(new GatewayDemand.RoleRequests("shop", "web", 0, 1, 1), scaler.receiveMessage(PATIENCE).roles().getLast());
        assertFalse(client.hasInput());
    }
}
