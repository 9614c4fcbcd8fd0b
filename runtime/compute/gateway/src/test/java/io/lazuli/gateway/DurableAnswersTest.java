package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.Durability;
import io.lazuli.spec.web.AnswerGate;
import io.lazuli.spec.web.Barrier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The answers of a durable instance leave only after a barrier that was requested after they arrived. */
@AlsoHttp2Instances
class DurableAnswersTest extends GatewayFixture {

    private static final String WRITE = "POST /rows";

    private final BlockingQueue<CompletableFuture<Barrier.Outcome>> barriers = new LinkedBlockingQueue<>();
    private final List<Barrier> named = new CopyOnWriteArrayList<>();

    private void startWith(Durability durability) throws Exception {
        start("");
        gateway.barriers().sendBy((barrier, timeout) -> {
            CompletableFuture<Barrier.Outcome> outcome = new CompletableFuture<>();
            named.add(barrier);
            barriers.add(outcome);
            return outcome;
        });
        list(first.ready().withGate(gate(durability, "node-1", false)));
    }

    private static AnswerGate gate(Durability durability, String node, boolean stalled) {
        return new AnswerGate(
                durability, new Barrier(node, "process", InstanceKey.parse("shop/web/0"), List.of("token of " + node)), stalled);
    }

    private CompletableFuture<Barrier.Outcome> nextBarrier() throws InterruptedException {
        return Objects.requireNonNull(barriers.poll(Wire.PATIENCE_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Confirms this barrier and all later ones. An answer may need two if its parts arrive apart. */
    private void confirmFrom(CompletableFuture<Barrier.Outcome> barrier) {
        gateway.barriers().sendBy((next, timeout) -> CompletableFuture.completedStage(Barrier.Outcome.STORED));
        barrier.complete(Barrier.Outcome.STORED);
    }

    private void assertHeld(Wire client) throws IOException {
        settle();
        assertFalse(protocols.http1Client() && client.hasInput());
    }

    @OverProtocols
    void anAnswerToAWriteWaitsWhateverItsStatusAndOutlastsItsConnection() throws Exception {
        startWith(Durability.WRITES);
        Wire client = client().request(WRITE);
        Wire instance = first.asked().send("HTTP/1.1 409 Conflict\nContent-Length: 2\n\nno");
        CompletableFuture<Barrier.Outcome> barrier = nextBarrier();
        assertHeld(client);
        if (protocols.http1Instance()) {
            instance.close();
        }
        assertHeld(client);
        confirmFrom(barrier);
        assertEquals("no", client.expect(409));
    }

    @OverProtocols
    void readsPassUnlessAllIsHeld() throws Exception {
        startWith(Durability.WRITES);
        Wire client = client().request("GET /");
        Wire instance = first.asked().ok("free");
        assertEquals("free", client.expect(200));
        assertEquals(List.of(), named);

        list(second.ready().withGate(gate(Durability.ALL, "node-1", false)));
        instance.close();
        client.request("GET /");
        second.asked().ok("held");
        CompletableFuture<Barrier.Outcome> barrier = nextBarrier();
        assertHeld(client);
        confirmFrom(barrier);
        assertEquals("held", client.expect(200));
    }

    @OverHttp1("it reads the chunks")
    void eachPartOfAStreamNeedsABarrierFromAfterItsArrival() throws Exception {
        startWith(Durability.WRITES);
        Wire client = client().request(WRITE);
        Wire instance = first.asked().send("HTTP/1.1 103 Early Hints\n\n");
        assertEquals(103, client.head().status());
        instance.send("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n");
        CompletableFuture<Barrier.Outcome> early = nextBarrier();
        instance.send("2\nok\n0\n\n");
        assertHeld(client);
        early.complete(Barrier.Outcome.STORED);
        Wire.Head head = client.head();
        assertHeld(client);
        confirmFrom(nextBarrier());
        assertEquals("ok", client.body(head));
    }

    @OverHttp1(OverHttp1.WEBSOCKET)
    void theSecondLevelHoldsTheMessagesOfAWebSocket() throws Exception {
        startWith(Durability.ALL);
        Wire client = client().request("GET /", "Connection: Upgrade", "Upgrade: websocket");
        Wire instance = first.asked().send("HTTP/1.1 101 Switching Protocols\nConnection: Upgrade\nUpgrade: websocket\n\n");
        nextBarrier().complete(Barrier.Outcome.STORED);
        assertEquals(101, client.head().status());
        instance.send("saved").close();
        CompletableFuture<Barrier.Outcome> barrier = nextBarrier();
        assertHeld(client);
        confirmFrom(barrier);
        assertEquals("saved", client.rest());
    }

    @OverProtocols
    void aLargeAnswerPassesInBatches() throws Exception {
        startWith(Durability.WRITES);
        confirmFrom(new CompletableFuture<>());
        String body = "x".repeat(5 * HeldAnswer.MAX_BYTES);
        Wire client = client().request(WRITE);
        Wire instance = first.asked();
        FutureTask<Wire> sent = new FutureTask<>(() -> instance.ok(body));
        Thread.startVirtualThread(sent);
        assertEquals(body.length(), client.expect(200).length());
        sent.get();
    }

    @OverHttp1("each answer has a connection of its own")
    void anAnswerThatArrivesDuringABarrierGetsTheNextWithoutWaitingForIt() throws Exception {
        startWith(Durability.WRITES);
        List<Wire> clients = new ArrayList<>();
        List<Wire> instances = new ArrayList<>();
        for (int count = 0; count < 2; count++) {
            clients.add(client().request(WRITE));
            instances.add(first.asked());
        }
        instances.getFirst().ok("0");
        CompletableFuture<Barrier.Outcome> barrier = nextBarrier();
        instances.get(1).ok("1");
        CompletableFuture<Barrier.Outcome> next = nextBarrier();
        barrier.complete(Barrier.Outcome.STORED);
        assertEquals("0", clients.getFirst().expect(200));
        assertHeld(clients.get(1));
        next.complete(Barrier.Outcome.STORED);
        assertEquals("1", clients.get(1).expect(200));
        assertEquals(2, named.size());
    }

    @OverProtocols
    void aBarrierNamesTheRunThatGotTheRequestAndItsRefusalGives504() throws Exception {
        startWith(Durability.WRITES);
        Wire client = client().request(WRITE);
        Wire instance = first.asked();
        list(first.ready().withGate(gate(Durability.WRITES, "rebooted", false)));
        instance.ok("done");
        nextBarrier().complete(Barrier.Outcome.REFUSED);
        assertTrue(client.expect(504).contains("Outcome unknown"));
        assertEquals("node-1", named.getFirst().node());
    }

    @OverHttp1("the instance reuses its connection")
    void whileNothingIsStoredAWriteGets504AndFurtherOnes503UntilABarrierSucceeds() throws Exception {
        startWith(Durability.WRITES);
        Wire client = client().request(WRITE);
        first.asked().ok("done");
        nextBarrier().complete(Barrier.Outcome.FAILED);
        passMillis(Barriers.TIMEOUT.toMillis());
        gateway.barriers().retry();
        assertTrue(client.expect(504).contains("Outcome unknown"));
        assertTrue(client().request(WRITE).expect(503).contains("has not passed the request on"));

        Wire reader = client().request("GET /");
        Wire instance = first.asked().ok("read");
        assertEquals("read", reader.expect(200));

        confirmFrom(nextBarrier());
        reader.request(WRITE);
        instance.head();
        instance.ok("again");
        assertEquals("again", reader.expect(200));
    }

    @OverProtocols
    void aNodeThatCannotStoreHasItsWritesRefusedByEveryGateway() throws Exception {
        startWith(Durability.WRITES);
        list(first.ready().withGate(gate(Durability.WRITES, "node-1", true)));
        client().request(WRITE).expect(503);
        nextBarrier();
    }

    @OverProtocols
    void noAnswerOfAFormerHolderPasses() throws Exception {
        startWith(Durability.OFF);
        Wire writer = client().request(WRITE);
        first.asked();
        list(instance(0, second.ready().port(), InstanceState.READY).withGate(gate(Durability.OFF, "node-2", false)));
        assertTrue(writer.expect(504).contains("Outcome unknown"));
    }

    @OverProtocols
    void aGatewayThatHasStoodStillPassesNoAnswerFromBefore() throws Exception {
        startWith(Durability.OFF);
        Wire writer = client().request(WRITE);
        Wire instance = first.asked();
        passMillis(15_000);
        instance.ok("stale");
        writer.expect(504);
    }
}
