package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceState;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

@AlsoHttp2Instances
class StreamingTest extends GatewayFixture {

    private static final int BLOCK_BYTES = 1 << 20;
    /** More than the kernel's buffers of two connections hold. */
    private static final long LARGE_BYTES = 128L * BLOCK_BYTES;

    private final AtomicLong sentBytes = new AtomicLong();

    @OverProtocols
    void bodiesStreamBothWaysAtOnce() throws Exception {
        start("");
        Wire client = client().request("POST /", "Transfer-Encoding: chunked");
        Wire instance = first.asked().send("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n");
        client.head();
        for (String part : List.of("a", "b")) {
            client.send("1\n" + part + "\n");
            instance.send("1\n" + instance.chunk() + "\n");
            assertEquals(part, client.chunk());
        }
        client.send("0\n\n");
        assertEquals("", instance.chunk());
        instance.send("0\nChecksum: 7\n\n");
        String trailer = protocols == Protocols.HTTP1_TO_HTTP1 ? "Checksum" : "checksum";
        assertEquals("0\r\n" + trailer + ": 7\r\n\r\n", client.rest());
    }

    @OverHttp1(OverHttp1.WEBSOCKET)
    void aWebSocketCarriesBytesUntilTheGraceOfItsInstanceEnds() throws Exception {
        start("");
        Wire client = client().request("GET /", "Connection: keep-alive, Upgrade", "Upgrade: WebSocket").send("early");
        Wire instance = first.accept();
        assertEquals("websocket", instance.head().get("Upgrade"));
        instance.send("HTTP/1.1 101 OK\nConnection: upgrade\nUpgrade: websocket\nSec-WebSocket-Accept: x\n\nhello");
        assertEquals("x", client.head().get("Sec-WebSocket-Accept"));
        assertEquals("hello", client.read(5));
        assertEquals("early", instance.read(5));

        passMillis(600_000);
        list(first.as(InstanceState.STOPPING));
        settle();
        client.send("ping");
        instance.send(instance.read(4));
        assertEquals("ping", client.read(4));
        passMillis(3000);
        await(gateway.idle(first.ready()));
        assertEquals("", client.rest() + instance.rest());
        assertEquals(101, lastLogged().status());
    }

    @OverHttp1(OverHttp1.WEBSOCKET)
    void eitherSideEndsAWebSocketWithItsLastBytesDelivered() throws Exception {
        start("");
        for (boolean clientEnds : List.of(true, false)) {
            Wire client = client().request("GET /", "Connection: Upgrade", "Upgrade: websocket");
            Wire instance = first.asked().send("HTTP/1.1 101 OK\nConnection: Upgrade\nUpgrade: websocket\n\n");
            client.expect(101);
            (clientEnds ? client : instance).send("bye").close();
            assertEquals("bye", (clientEnds ? instance : client).rest());
        }
    }

    @OverHttp1(OverHttp1.WEBSOCKET)
    void aRefusedUpgradeIsAnOrdinaryAnswer() throws Exception {
        start("");
        Wire client = client().request("GET /", "Connection: Upgrade", "Upgrade: websocket");
        first.asked().ok("no");
        assertEquals("no", client.expect(200));
        client.send("GET / HTTP/1.1\nHost: nobody\n\n").expect(404);
    }

    @OverProtocols
    void anEventStreamEndsRegularlyOnAWithdrawnInstance() throws Exception {
        start("");
        Wire client = client().request("GET /");
        Wire instance = first.asked().send("HTTP/1.1 200 OK\nContent-Type: text/event-stream; charset=utf-8\n\n");
        client.head();
        instance.send("data: 1\n\n");
        assertEquals("data: 1\r\n\r\n", client.chunk());
        list(first.as(InstanceState.STOPPING));
        passMillis(3000);
        assertEquals("", client.chunk());
        await(gateway.idle(first.ready()));
    }

    @OverProtocols
    void eventsThatAnswerAPostAreFinishedByAStoppingInstance() throws Exception {
        start("");
        Wire client = client().request("POST /");
        Wire instance = first.asked().send("HTTP/1.1 200 OK\nContent-Type: text/event-stream\n\n");
        Wire.Head head = client.head();
        list(first.as(InstanceState.STOPPING));
        passMillis(20_000);
        list(first.as(InstanceState.STOPPING), second.ready());
        settle();
        instance.send("data: end").close();
        assertEquals("data: end", client.body(head));
    }

    @OverProtocols
    void aSlowReceiverHoldsTheSenderBackInBothDirections() throws Exception {
        start("");
        Wire client = client().request("PUT /", "Content-Length: " + LARGE_BYTES);
        Wire instance = first.asked();
        transferAfterAStall(client, instance);
        instance.send("HTTP/1.1 200 OK\nContent-Length: " + LARGE_BYTES + "\n\n");
        client.head();
        transferAfterAStall(instance, client);
        assertEquals(200, lastLogged().status());
    }

    @OverProtocols
    void aClientThatDoesNotReadIsClosedWhenMemoryIsShort() throws Exception {
        start("buffer-memory = 1 KiB");
        client().request("GET /");
        assertFalse(await(flood(first.asked().send("HTTP/1.1 200 OK\n\n"))));
    }

    @OverProtocols
    void anAnswerDuringTheUploadReachesAClientThatSendsAllFirst() throws Exception {
        start("");
        Wire client = client().request("POST /", "Content-Length: " + LARGE_BYTES);
        CompletableFuture<Boolean> upload = flood(client);
        Wire instance = first.asked();
        instance.skip(BLOCK_BYTES);
        instance.send("HTTP/1.1 403 No\nContent-Length: 2\n\nno").reset();
        assertTrue(await(upload));
        assertEquals("no", client.expect(403));
    }

    private void transferAfterAStall(Wire sender, Wire receiver) throws Exception {
        CompletableFuture<Boolean> sent = flood(sender);
        for (int stillRounds = 0; stillRounds < 20; ) {
            long before = sentBytes.get();
            settle();
            stillRounds = sentBytes.get() == before ? stillRounds + 1 : 0;
        }
        assertFalse(sent.isDone());
        receiver.skip(LARGE_BYTES);
        assertTrue(await(sent));
    }

    /** Tells whether all could be sent. */
    private CompletableFuture<Boolean> flood(Wire wire) {
        return CompletableFuture.supplyAsync(() -> {
            byte[] block = new byte[BLOCK_BYTES];
            try {
                for (sentBytes.set(0); sentBytes.get() < LARGE_BYTES; sentBytes.addAndGet(BLOCK_BYTES)) {
                    wire.send(block);
                }
                return true;
            } catch (IOException closed) {
                return false;
            }
        }, task -> Thread.ofPlatform().daemon().start(task));
    }
}
