package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.lazuli.gateway.routing.Attempts;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.web.WebInstance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

@AlsoHttp2Instances
class FailoverTest extends GatewayFixture {

    @OverProtocols
    void aRequestWithAKeyIsRepeatedInTheMiddleOfItsBodyWithTheSameId() throws Exception {
        start("");
        Wire client = client().request("POST /", "Idempotency-Key: 1", "Transfer-Encoding: chunked").send("2\nab\n");
        Wire dying = first.accept();
        Wire.Head original = dying.head();
        dying.chunk();
        list(first.ready(), second.ready());
        dying.reset();
        Wire other = second.accept();
        assertEquals(original, other.head());
        client.send("1\nc\n0\n\n");
        other.ok(other.body(original));
        assertEquals("abc", client.expect(200));
        assertEquals("web/1", lastLogged().instance());
    }

    @OverProtocols
    void aPlainPostAndALargeBodyAreSentOnce() throws Exception {
        start("replay.max-body-size = 4");
        assertSentOnce(client().request("POST /"));
        assertSentOnce(client().request("PUT /", "Content-Length: 5").send("12345"));
        assertSentOnce(client().request("PUT /", "Transfer-Encoding: chunked").send("5\n12345\n0\n\n"));
    }

    @OverProtocols
    void bodiesShareTheMemoryForRepeatingAndGiveItBack() throws Exception {
        start("replay.memory = 8");
        Wire holder = client().request("PUT /", "Content-Length: 5").send("12345");
        Wire holding = first.asked();
        holding.read(5);
        assertSentOnce(client().request("PUT /", "Content-Length: 5").send("12345"));
        holding.ok("");
        holder.expect(200);

        holder.request("PUT /", "Content-Length: 5").send("again");
        holding.body(holding.head());
        list(second.ready());
        assertEquals("again", second.asked().read(5));
    }

    private void assertSentOnce(Wire client) throws IOException {
        Wire instance = first.accept();
        instance.body(instance.head());
        instance.close();
        client.expect(502);
    }

    @OverProtocols
    void aRequestThatBreaksEveryConnectionIsGivenUp() throws Exception {
        start("");
        Wire client = client().request("GET /");
        for (int send = 0; send < Attempts.MAX_SENDS; send++) {
            first.asked().close();
            passMillis(1000);
        }
        client.expect(502);
    }

    @OverProtocols
    void aRefusedPostGoesToAnotherInstance() throws Exception {
        start("replay.memory = 0");
        WebInstance dead = instance(0, reservePort(), InstanceState.READY);
        list(dead);
        client().request("POST /", "Content-Length: 2").send("hi");
        settle();
        list(dead, second.ready());
        assertEquals("hi", second.asked().read(2));
    }

    @OverProtocols
    void onlyRepeatableRequestsLeaveASilentInstance() throws Exception {
        start("");
        Wire reader = client().request("GET /");
        first.asked();
        Wire writer = client().request("POST /");
        Wire slow = first.asked();
        list(first.as(InstanceState.UNHEALTHY), second.ready());
        second.asked().ok("moved");
        assertEquals("moved", reader.expect(200));
        slow.ok("stayed");
        assertEquals("stayed", writer.expect(200));
    }

    @OverProtocols
    void aStoppingInstanceFinishesItsRequestsAndIsIdleThen() throws Exception {
        start("");
        Wire client = client().request("GET /old");
        Wire stopping = first.asked();
        list(first.as(InstanceState.STOPPING), second.ready());
        CompletionStage<Void> idle = gateway.idle(first.ready());
        client().request("GET /new");
        assertEquals("GET /new HTTP/1.1", second.accept().head().line());
        assertSame(idle, gateway.idle(first.ready()));
        assertFalse(idle.toCompletableFuture().isDone());
        stopping.ok("done");
        await(idle);
        assertEquals("done", client.expect(200));
        assertEquals("", stopping.rest());
    }

    @OverProtocols
    void aLimitedNumberOfRequestsWaitsForTheRestartOfTheOnlyInstance() throws Exception {
        start("max-waiting-requests = 1");
        list(first.as(InstanceState.STOPPING));
        Wire client = client().request("POST /", "Content-Length: 2").send("h");
        settle();
        client().request("GET /").expect(503);
        client.send("i");
        list();
        settle();
        list(second.ready());
        assertEquals("hi", second.asked().read(2));

        list(instance(0, 0, InstanceState.STARTING));
        Wire late = client().request("GET /");
        passMillis(29_000);
        list(instance(0, 0, InstanceState.STARTING));
        settle();
        assertFalse(late.hasInput());
        passMillis(1000);
        assertTrue(late.expect(503).contains("Starting"));
    }

    @OverHttp1("the JDK's server has no HTTP/2, and its client none by prior knowledge")
    void noPostFailsWhileRealServersAreReplacedUnderLoad() throws Exception {
        start("event-loops = 2, instance-wait = 2m", true, Clock.system());
        HttpServer server = echoServer();
        list(readyAt(server));
        HttpClient http = closedLater(HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build());
        URI uri = new RoleNetwork(LOOPBACK, URI.create("http://" + LOOPBACK + ":" + port)).rolesOf("shop").resolve("web/");
        for (int round = 0; round < 8; round++) {
            List<String> bodies = IntStream.range(0, 12).mapToObj(i -> (i + ",").repeat(i * 3000)).toList();
            List<CompletableFuture<HttpResponse<String>>> answers = bodies.stream()
                    .map(body -> HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body)).build())
                    .map(request -> http.sendAsync(request, HttpResponse.BodyHandlers.ofString())).toList();
            await(answers.getFirst());
            list(instance(0, server.getAddress().getPort(), InstanceState.STOPPING));
            await(gateway.idle(readyAt(server)));
            server.stop(0);
            server = echoServer();
            list(readyAt(server));
            for (int i = 0; i < bodies.size(); i++) {
                assertEquals(bodies.get(i), await(answers.get(i)).body());
            }
        }
    }

    private WebInstance readyAt(HttpServer server) {
        return instance(0, server.getAddress().getPort(), InstanceState.READY);
    }

    private HttpServer echoServer() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        closedLater(() -> server.stop(0));
        return server;
    }
}
