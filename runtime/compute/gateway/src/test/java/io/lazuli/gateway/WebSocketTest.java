package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.spec.instance.InstanceState;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class WebSocketTest extends GatewayFixture {

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @Test
    void theJdksClientTalksWithAVertxServer() throws Exception {
        start("");
        HttpServer server = await(plainVertx().createHttpServer(new HttpServerOptions().addWebSocketSubProtocol("chat"))
                .webSocketHandler(peer -> peer.textMessageHandler(peer::writeTextMessage).writeTextMessage(peer.uri()))
                .listen(0, LOOPBACK).toCompletionStage());
        list(instance(0, server.actualPort(), InstanceState.READY));
        HttpClient http = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
        closedLater(http::shutdownNow);
        URI uri = URI.create("ws://" + LOOPBACK + ":" + port + "/.lazuli/roles/shop/web/room?id=1");

        WebSocket socket = await(http.newWebSocketBuilder().subprotocols("chat").buildAsync(uri, new Recorder()));
        assertEquals("chat", socket.getSubprotocol());
        assertEquals("/room?id=1", heard.take());
        String large = "0123456789".repeat(20_000);
        await(socket.sendText(large, true));
        assertEquals(large, heard.take());
        await(socket.sendPing(ByteBuffer.allocate(1)));
        assertEquals("pong", heard.take());
        await(socket.sendClose(WebSocket.NORMAL_CLOSURE, "bye"));
        assertEquals("closed 1000", heard.take());

        list();
        await(gateway.idle(instance(0, server.actualPort(), InstanceState.READY)));
        assertEquals(101, lastLogged().status());
    }

    private final class Recorder implements WebSocket.Listener {

        private final StringBuilder message = new StringBuilder();

        @Override
        public void onOpen(WebSocket socket) {
            socket.request(Long.MAX_VALUE);
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            message.append(part);
            if (last) {
                heard.add(message.toString());
                message.setLength(0);
            }
            return null;
        }

        @Override
        public CompletionStage<?> onPong(WebSocket socket, ByteBuffer payload) {
            heard.add("pong");
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            heard.add("closed " + status);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            heard.add(error.toString());
        }
    }
}
