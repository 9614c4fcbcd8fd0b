package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.net.listen.ChannelListener;
import io.netty.channel.Channel;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetClient;
import java.io.IOException;
import java.net.ConnectException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ListeningTest extends GatewayFixture {

    private Gateway node(String name, int own, int shared) throws Exception {
        return create("", new GatewayLocation(name, "cloud", LOOPBACK, own, shared, "", true), clock);
    }

    private String whoAnswers() throws IOException {
        try (Wire client = get(LOOPBACK, "/.lazuli/gateway")) {
            return client.expect(200);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has the native transport")
    void theSharedPortAnswersWhileAnyGatewayLives() throws Exception {
        port = reservePort();
        Gateway one = node("one", port, port);
        for (Gateway each : List.of(one, node("two", reservePort(), port))) {
            await(each.listen());
            await(each.listenShared());
            await(each.listen());
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 1000 && seen.size() < 2; i++) {
            seen.add(whoAnswers());
        }
        assertEquals(Set.of("cloud one", "cloud two"), seen);
        await(one.stop(true));
        for (int i = 0; i < 20; i++) {
            assertEquals("cloud two", whoAnswers());
        }
    }

    @Test
    void withoutTheNativeTransportAListenerStandsByAndTakesTheSharedPortOver() throws Exception {
        VertxInternal vertx = (VertxInternal) plainVertx();
        port = reservePort();
        CompletableFuture<Void> reached = new CompletableFuture<>();
        ChannelListener holder = new ChannelListener(vertx, "the gateway", LOOPBACK, port, true, Channel::close);
        ChannelListener leaver = new ChannelListener(vertx, "the gateway", LOOPBACK, port, true, Channel::close);
        ChannelListener heir = new ChannelListener(vertx, "the gateway", LOOPBACK, port, true, channel -> reached.complete(null));
        for (ChannelListener each : List.of(holder, leaver, heir)) {
            await(each.bind());
        }
        await(leaver.close());
        await(holder.close());
        NetClient caller = vertx.createNetClient();
        vertx.setPeriodic(50, timer -> caller.connect(port, LOOPBACK));
        await(reached);
    }

    @Test
    void aTakenPortIsNamedAndCanBeBoundLater() throws Exception {
        start("");
        Gateway other = node("other", port, 0);
        assertEquals("the gateway cannot listen on 127.0.0.1:" + port + ": the port is taken by another process",
                assertThrows(ExecutionException.class, () -> await(other.listen())).getCause().getMessage());
        gateway.close();
        await(other.listen());
        assertEquals("cloud other", whoAnswers());
    }

    @OverHttp1("HTTP/2 announces the end by GOAWAY")
    void stoppingServesKeptConnectionsOnceMoreAndFinishesRequests() throws Exception {
        start("");
        Wire busy = client().request("POST /");
        Wire instance = first.asked();
        Wire kept = client();
        Wire unused = client();
        settle();
        CompletableFuture<Void> stopped = gateway.stop(false).toCompletableFuture();
        Wire.Head head;
        do {
            head = kept.send("HEAD /.lazuli/gateway HTTP/1.1\nHost: node\n\n").head();
            assertEquals(200, head.status());
        } while (head.get("Connection") == null);
        assertThrows(ConnectException.class, this::client);
        clock.advanceMillis(9000);
        assertEquals("", kept.rest() + unused.rest());
        assertFalse(stopped.isDone());
        instance.ok("");
        assertEquals("close", busy.head().get("Connection"));
        await(stopped);
    }

    @OverProtocols
    void aQuickStopDoesNotWaitForInstances() throws Exception {
        start("");
        list();
        Wire waiting = client().request("GET /");
        settle();
        await(gateway.stop(true));
        waiting.expect(503);
    }

    @OverProtocols
    void stoppingDoesNotWaitForEverAndIsFinal() throws Exception {
        start("");
        Wire unused = client();
        Wire busy = client().request("GET /");
        first.asked();
        CompletionStage<Void> stopped = gateway.stop(true);
        assertEquals("", unused.rest());
        clock.advanceMillis(10_000);
        await(stopped);
        busy.expect(503);
        assertThrows(ExecutionException.class, () -> await(gateway.listen()));
        gateway.close();
        list();
        await(gateway.stop(false));
    }
}
