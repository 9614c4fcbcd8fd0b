package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.tokens.IsolationRoutes;
import io.lazuli.admin.tokens.TokenRoutes;
import io.lazuli.admin.tunnel.Tunnels;
import io.lazuli.api.Endpoint;
import io.lazuli.api.RouteTable;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.api.server.TunnelApi;
import io.lazuli.kernel.Clock;
import io.lazuli.service.audit.AuditEntry;
import io.lazuli.service.network.PortTunnels;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections to private ports, over real WebSockets. */
@Timeout(60)
class TunnelsTest extends AdminTest {

    private static final String REDIS = "/deployments/cart/roles/cache/ports/6379/tunnel";

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final Semaphore pings = new Semaphore(0);

    @Override
    RouteTable routes() {
        RouteTable routes = cloud.routes();
        IsolationRoutes noGaps =
                new IsolationRoutes(() -> new IsolationApi.Findings(List.of()), authority.tokens(), null, store, Clock.system());
        new TokenRoutes(authority.tokens(), store, Clock.system(), new SecureRandom(), noGaps).addTo(routes);
        return routes;
    }

    @Test
    void aSlowInstanceHoldsBackItsClientAndEachDirectionEndsByItself() throws Exception {
        WebSocket client = get(connect(REDIS + "?index=2", as("operator")));
        FakePorts.Instance instance = ports.opened.take();
        assertEquals(new PortTunnels.Target("shop", "cart", "cache", OptionalInt.of(2), "6379"), instance.target());
        AuditEntry entry = store.entries.getLast();
        assertEquals(List.of("token/operator", "shop", Endpoint.BASE + REDIS, "instance 2", 101),
                List.of(entry.principal(), entry.project(), entry.target(), entry.detail(), entry.status()));

        get(client.sendBinary(StandardCharsets.UTF_8.encode("one"), true));
        get(client.sendBinary(StandardCharsets.UTF_8.encode("two"), true));
        get(client.sendText(TunnelApi.END, true));
        assertEquals("one", instance.heard().take());
        instance.say("early");
        assertEquals("early", received.take());
        assertEquals(List.of(), List.copyOf(instance.heard()));

        instance.written().complete(null);
        assertEquals(List.of("two", "shutdown"), List.of(instance.heard().take(), instance.heard().take()));
        instance.say("late");
        instance.reads().take().complete(Optional.empty());
        assertEquals(List.of("late", TunnelApi.END, TunnelApi.DONE), List.of(received.take(), received.take(), received.take()));
        get(instance.closed());
    }

    @Test
    void readersOtherProjectsAndWebPagesAreRefusedAndRecorded() throws Exception {
        assertEquals(403, refusalOf(connect(REDIS, as("reader"))));
        assertEquals(403, refusalOf(connect(REDIS.replace("cart", "wiki"), as("operator"))));
        for (String origin : List.of("https://other.example", "null", "http://127.0.0.1:" + api.port())) {
            assertEquals(403, refusalOf(connect(REDIS, HTTP.newWebSocketBuilder().header("Origin", origin))));
        }

        assertEquals(5, store.entries.stream().filter(entry -> entry.kind() == AuditEntry.Kind.REFUSAL).count());
        assertTrue(ports.opened.isEmpty());
    }

    @Test
    void aRevokedTokenLosesItsOpenAndItsWaitingConnections() throws Exception {
        WebSocket.Builder operator = as("operator");
        get(connect(REDIS, operator));
        CompletableFuture<Void> awake = new CompletableFuture<>();
        ports.awake = awake;
        CompletableFuture<WebSocket> waiting = connect(REDIS, operator);
        List<FakePorts.Instance> instances = List.of(ports.opened.take(), ports.opened.take());

        call("DELETE", "/tokens/operator");

        assertEquals("closed 1008", received.take());
        assertThrows(ExecutionException.class, () -> get(waiting));
        assertEquals(AuditEntry.Kind.REFUSAL, store.entries.getLast().kind());
        awake.complete(null);
        for (FakePorts.Instance instance : instances) {
            get(instance.closed());
        }
    }

    @Test
    void aProjectHasHalfOfThePlacesAndGetsBackThoseOfFailedAndClosedConnections() throws Exception {
        WebSocket.Builder operator = as("operator");
        assertEquals(404, refusalOf(connect(REDIS.replace("6379", "22"), operator)));
        ports.awake = CompletableFuture.failedStage(new IOException("no instance is Ready"));
        assertEquals(502, refusalOf(connect(REDIS, operator)));
        ports.awake = CompletableFuture.completedStage(null);
        ports.opened.clear();
        get(connect(REDIS, operator)).abort();
        get(ports.opened.take().closed());

        for (int open = 0; open < Tunnels.MAX_TUNNELS / 2; open++) {
            get(connect(REDIS, operator));
        }

        assertEquals(503, refusalOf(connect(REDIS, operator)));
        get(connect(REDIS, HTTP.newWebSocketBuilder()));
    }

    @Test
    void anIdleConnectionOutlastsTheTimeoutsAndEndsWithItsNode() throws Exception {
        get(api.stop());
        api = start(new AdminSettings(
                true, Optional::empty, uploads, MAX_PACKAGE, MAX_BODY, 1, 1, 100, 100, 1_500, 5_000, 1, 100, port()));
        get(connect(REDIS, HTTP.newWebSocketBuilder()));
        FakePorts.Instance instance = ports.opened.take();

        pings.acquire(4);
        instance.say("still here");
        assertEquals("still here", received.take());

        get(api.stop());
        assertEquals("closed 1001", received.take());
        get(instance.closed());
    }

    @Test
    void aCutIsNotTakenForAnEnd() throws Exception {
        get(connect(REDIS, HTTP.newWebSocketBuilder()));
        ports.opened.take().reads().take().completeExceptionally(new IOException("reset"));
        assertEquals("closed 1011", received.take());
    }

    @Test
    void aFinalAnswerArrivesThoughAWriteHasFailed() throws Exception {
        WebSocket client = get(connect(REDIS, HTTP.newWebSocketBuilder()));
        FakePorts.Instance instance = ports.opened.take();
        instance.written().completeExceptionally(new IOException("broken pipe"));
        get(client.sendBinary(StandardCharsets.UTF_8.encode("upload"), true));
        get(client.sendText(TunnelApi.END, true));
        assertEquals(List.of("upload", "shutdown"), List.of(instance.heard().take(), instance.heard().take()));
        instance.say("too large");
        instance.reads().take().complete(Optional.empty());
        assertEquals(List.of("too large", "closed 1011"), List.of(received.take(), received.take()));
    }

    private WebSocket.Builder as(String role) throws Exception {
        String body = JsonObject.of("role", role, "scope", "project/shop").encode();
        String token = new JsonObject(send("PUT", "/tokens/" + role, BodyPublishers.ofString(body)).body()).getString("secret");
        return HTTP.newWebSocketBuilder().header("Authorization", "Bearer " + token);
    }

    private static int refusalOf(CompletableFuture<WebSocket> opening) {
        Throwable failure = assertThrows(ExecutionException.class, () -> get(opening)).getCause();
        return assertInstanceOf(WebSocketHandshakeException.class, failure).getResponse().statusCode();
    }

    private CompletableFuture<WebSocket> connect(String path, WebSocket.Builder builder) {
        return builder.buildAsync(URI.create("ws://127.0.0.1:" + api.port() + Endpoint.BASE + path), new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer bytes, boolean last) {
                return onText(socket, StandardCharsets.UTF_8.decode(bytes), last);
            }

            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                received.add(text.toString());
                return WebSocket.Listener.super.onText(socket, text, last);
            }

            @Override
            public CompletionStage<?> onPing(WebSocket socket, ByteBuffer message) {
                pings.release();
                return WebSocket.Listener.super.onPing(socket, message);
            }

            @Override
            public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
                return onText(socket, "closed " + status, true);
            }
        });
    }
}
