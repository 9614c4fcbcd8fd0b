package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.gateway.tcp.DialQueue;
import io.lazuli.service.Samples;
import io.lazuli.service.network.PortTunnels;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.GatewayDemand;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class PrivatePortTest extends NetworkFixture {

    /** More than the sockets on the way take, so that writes have to wait. */
    private static final int MANY_BYTES = 12 << 20;

    @Test
    void aServerMaySpeakFirstAndEachDirectionEndsByItself() throws Exception {
        start("", TCP);
        for (boolean clientEndsFirst : List.of(true, false)) {
            Wire client = call(DECLARED);
            Wire server = first.accept().send("hello");
            assertEquals("hello", client.read(5));
            Wire early = clientEndsFirst ? client : server;
            Wire late = clientEndsFirst ? server : client;
            early.send("last").shutdownOutput();
            assertEquals("last", late.rest());

            FutureTask<Wire> sent = new FutureTask<>(() -> late.send(new byte[MANY_BYTES]));
            Thread.ofPlatform().start(sent);
            for (int round = 0; round < 3; round++) {
                settle();
            }
            early.skip(MANY_BYTES);
            sent.get().send("end").close();
            assertEquals("end", early.rest());
        }
    }

    @Test
    void aResetIsPassedOnAsOne() throws Exception {
        start("", TCP);
        Wire client = call(DECLARED);
        joined(client, first).reset();
        assertReset(client);

        client = call(DECLARED);
        Wire server = joined(client, first);
        client.reset();
        assertReset(server);
    }

    @Test
    void aConnectionWakesARoleAndLosesNothingWhileItIsHeld() throws Exception {
        start("", TCP);
        List<WebRoleInfo> roles = List.of(SHOP.withExposure(TCP).withOnDemand(true));
        gateway.update(roles, List.of());
        CompletableFuture<Void> holding = new CompletableFuture<>();
        gateway.onHolding(() -> holding.complete(null));
        Wire client = call(DECLARED).send("early");
        client.shutdownOutput();
        await(holding);
        settle();

        gateway.update(roles, List.of(ready(first, TCP)));
        assertEquals("early", first.accept().rest());
        passMillis(5_000);
        assertEquals(new GatewayDemand.RoleRequests("shop", "web", 1, 0, 1), gateway.loads().getFirst().requests());
        gateway.update(roles, List.of(ready(first, TCP)));
        passMillis(600_000);
        assertReset(client);
    }

    @Test
    void aDrainWaitsForOpenConnectionsWhichAreMetered() throws Exception {
        start("", TCP);
        AtomicLongArray metered = new AtomicLongArray(3);
        gateway.onPortTraffic((deployment, connections, bytesIn, bytesOut) -> {
            metered.addAndGet(0, connections);
            metered.addAndGet(1, bytesIn);
            metered.addAndGet(2, bytesOut);
        });
        Wire client = call(DECLARED);
        Wire server = joined(client, first);
        list(TCP, listed(first, InstanceState.STOPPING, TCP));
        CompletableFuture<Void> idle = gateway.idle(ready(first, TCP)).toCompletableFuture();
        passMillis(60_000);
        server.send("bye").close();
        assertEquals("bye", client.rest());
        assertFalse(idle.isDone());
        client.close();
        await(idle);
        assertEquals("[1, 2, 3]", metered.toString());
    }

    @Test
    void anIdleConnectionDoesNotDelayTheSuccessorOfARoleThatStopsFirst() throws Exception {
        start("", TCP);
        joined(call(DECLARED), first);
        gateway.update(List.of(SHOP.withExposure(TCP).withOutlook("", 180_000)),
                List.of(listed(first, InstanceState.STOPPING, TCP)));
        CompletableFuture<Void> idle = gateway.idle(ready(first, TCP)).toCompletableFuture();
        passMillis(1_000);
        assertFalse(idle.isDone());
        passMillis(4_000);
        await(idle);
    }

    @Test
    void connectionsPassInstancesThatRefuseAndAreCutWithALostOne() throws Exception {
        start("", TCP);
        list(TCP, at(reservePort(), first.ready(), TCP), ready(second, TCP));
        joined(call(DECLARED), second);
        Wire client = call(DECLARED);
        joined(client, second);
        list(TCP, ready(first, TCP));
        joined(call(DECLARED), first);
        passMillis(1_000);
        assertReset(client);
    }

    @Test
    void onlyDeclaredPortsOfTheProjectAreReachedWithinItsLimit() throws Exception {
        start("tcp.max-connections-per-project = 1, instance-wait = 0", TCP);
        assertReset(call(ready(first, TCP).port()));
        assertReset(call("other", OptionalInt.empty(), DECLARED));
        assertReset(call(TEAM, OptionalInt.of(1), DECLARED));
        list(TCP, ready(first, PUBLIC_WEB), ready(second, new Exposure("other", false, TCP.options())));
        assertReset(call(DECLARED));

        list(TCP, ready(first, TCP));
        joined(call(DECLARED), first);
        assertReset(call(DECLARED));

        Map<String, Double> sums = metrics();
        assertEquals(1, sums.get("lazuli_port_open_connections private"));
        assertEquals(1, sums.get("lazuli_port_refusals_total limit"));
        assertEquals(2, sums.get("lazuli_port_refusals_total no_instance"));
    }

    @Test
    void aFullQueueRefusesAtOnceAndServesAllThatItHasAdmitted() throws Exception {
        start("", TCP);
        CompletableFuture<Void> stall = sandboxes.stall(ready(first, TCP).port(), DECLARED);
        fillQueue();
        assertReset(call(DECLARED));

        passMillis(600_000);
        // An update makes the loop review its connections.
        list(TCP, ready(first, TCP));
        settle();
        assertEquals(1, metrics().get("lazuli_port_refusals_total limit"));
        assertEquals(DialQueue.MAX_DIALS + 1, metrics().get("lazuli_port_open_connections private"));
        stall.complete(null);
        for (int i = 0; i <= DialQueue.MAX_DIALS; i++) {
            assertEquals("hi", first.accept().read(2));
        }
        joined(call(DECLARED), first);
    }

    @Test
    void aFullQueueDelaysNoOtherPortOfItsInstance() throws Exception {
        Exposure twoPorts = new Exposure(
                TEAM, false, new NetworkOptions(Map.of("redis", DECLARED, "admin", DECLARED + 1), List.of(), false, List.of()));
        start("", twoPorts);
        int number = ready(first, twoPorts).port();
        sandboxes.serve(number, DECLARED + 1, first.ready().port());
        sandboxes.stall(number, DECLARED);
        fillQueue();
        assertReset(call(DECLARED));
        joined(call(DECLARED + 1), first);
    }

    @Test
    void aClientThatHasGivenUpLeavesTheQueue() throws Exception {
        start("", TCP);
        sandboxes.stall(ready(first, TCP).port(), DECLARED);
        Wire client = call(DECLARED);
        client.shutdownOutput();
        settle();
        passMillis(600_000);
        list(TCP, ready(first, TCP));
        assertReset(client);
    }

    @Test
    void aConnectionPassesAFullQueueForABusierInstance() throws Exception {
        start("", TCP);
        list(TCP, ready(second, TCP));
        for (int i = 0; i < 2 * DialQueue.MAX_DIALS; i++) {
            joined(call(DECLARED), second);
        }
        sandboxes.stall(ready(first, TCP).port(), DECLARED);
        list(TCP, ready(first, TCP), ready(second, TCP));
        fillQueue();
        joined(call(DECLARED), second);
    }

    @Test
    void aTunnelCarriesTcpAndHttpAndExplainsItsFailures() throws Exception {
        start("instance-wait = 0", tcp(true));
        PortTunnels.Tunnel tunnel = open("redis");
        await(tunnel.write(new byte[] {'a'}));
        tunnel.shutdownOutput();
        Wire server = first.accept();
        assertEquals("a", server.rest());
        server.send("b").close();
        assertArrayEquals(new byte[] {'b'}, await(tunnel.read()).orElseThrow());
        assertEquals(Optional.empty(), await(tunnel.read()));
        tunnel.close();

        PortTunnels.Tunnel http = open("80");
        await(http.write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII)));
        first.asked().ok("");
        assertEquals('H', await(http.read()).orElseThrow()[0]);

        assertEquals("shop/web has no port 1; it has http (80), redis (6379)",
                assertThrows(ExecutionException.class, () -> open("1")).getCause().getMessage());
        list(TCP);
        assertEquals("shop/web has no ready instance for port 6379",
                assertThrows(ExecutionException.class, () -> open("redis")).getCause().getMessage());
    }

    @Test
    void aTunnelBringsCookiesAsTheyAreOnlyUnderTheNameOfItsRole() throws Exception {
        start("", tcp(true));
        for (String name : List.of("http", "redis")) {
            browse(name, "web-shop.localhost");
            assertEquals("a=1; b~shop=2", first.accept().head().get("Cookie"));
        }
        browse("http", LOOPBACK);
        assertEquals("b=2", first.accept().head().get("Cookie"));
        assertThrows(ExecutionException.class, () -> await(browse("redis", LOOPBACK).read()));

        gateway.update(List.of(SHOP.withExposure(TCP), new WebRoleInfo("web-shop", "web", List.of(), "")),
                List.of(ready(first, TCP)));
        assertThrows(ExecutionException.class, () -> await(browse("redis", "web-shop.localhost").read()));
    }

    @Test
    void aSlowClientGetsTheLastBytesOfADrainedInstance() throws Exception {
        start("", TCP);
        Wire client = call(DECLARED);
        Wire server = joined(client, first);
        list(TCP, listed(first, InstanceState.STOPPING, TCP));
        passMillis(5_000);
        list(TCP);
        passMillis(500);
        FutureTask<Wire> sent = new FutureTask<>(() -> server.send(new byte[MANY_BYTES]));
        Thread.ofPlatform().start(sent);
        client.skip(1);
        passMillis(900);
        client.skip(MANY_BYTES - 1);
        sent.get().send("end").close();
        assertEquals("end", client.rest());
    }

    /** The last of them has waited in the queue for its limit. */
    private void fillQueue() throws IOException {
        for (int i = 0; i <= DialQueue.MAX_DIALS; i++) {
            call(DECLARED).send("hi");
        }
        passMillis(TimeUnit.NANOSECONDS.toMillis(DialQueue.MAX_DELAY_NANOS));
    }

    private Map<String, Double> metrics() {
        Map<String, Double> sums = new HashMap<>();
        gateway.addPortSamples(new Samples() {
            @Override
            public void gauge(String name, String help, double value, String... labels) {
                sums.put(name.replace('.', '_') + " " + labels[labels.length - 1], value);
            }

            @Override
            public void counter(String name, String help, double total, String... labels) {
                gauge(name + ".total", help, total, labels);
            }
        });
        return sums;
    }

    private PortTunnels.Tunnel browse(String name, String host) throws Exception {
        PortTunnels.Tunnel tunnel = open(name);
        String request = "GET / HTTP/1.1\r\nHost: " + host + ":1\r\nCookie: a=1; b~shop=2\r\n\r\n";
        await(tunnel.write(request.getBytes(StandardCharsets.US_ASCII)));
        return tunnel;
    }

    private PortTunnels.Tunnel open(String name) throws Exception {
        return await(gateway.tunnels().open(
                new PortTunnels.Target(TEAM, "shop", "web", OptionalInt.empty(), name), InetAddress.getLoopbackAddress()));
    }

    static Wire joined(Wire client, Origin origin) throws IOException {
        client.send("hi");
        Wire server = origin.accept();
        assertEquals("hi", server.read(2));
        return server;
    }
}
