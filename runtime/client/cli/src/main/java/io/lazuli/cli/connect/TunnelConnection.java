package io.lazuli.cli.connect;

import static io.lazuli.cli.admin.WebSockets.await;

import io.lazuli.api.server.TunnelApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.WebSockets;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The client's end of {@link TunnelApi#OPEN}. One thread may send while another receives. */
public final class TunnelConnection implements AutoCloseable {

    private static final int MESSAGE_BYTES = 32 << 10;
    private static final long MAX_SILENCE_MILLIS = 4 * TunnelApi.PING_INTERVAL_MILLIS;

    private sealed interface Event {}

    private record Bytes(byte[] bytes) implements Event {}

    private record Text(String text) implements Event {}

    /** A ping, or a part of a text. */
    private record Heartbeat() implements Event {}

    private record Cut(String reason) implements Event {}

    /** Beside a cut it holds one event at most, because the next is requested only when that is handled. */
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final WebSocket socket;

    /** Opens one connection to a private port. It fails as {@link AdminClient#call} does. */
    public static TunnelConnection open(AdminClient admin, TunnelApi.OfPort port) {
        return admin.connect(TunnelApi.OPEN, port, TunnelConnection::new);
    }

    private TunnelConnection(HttpClient http, HttpRequest request) throws IOException, InterruptedException {
        socket = WebSockets.open(http, request, new Receiver());
    }

    /** Sends the socket's input, and then its end. */
    public void sendFrom(Socket local) throws IOException, InterruptedException {
        InputStream in = local.getInputStream();
        byte[] buffer = new byte[MESSAGE_BYTES];
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            await(socket.sendBinary(ByteBuffer.wrap(buffer, 0, length), true));
        }
        await(socket.sendText(TunnelApi.END, true));
    }

    /**
     * Writes the instance's bytes to the socket, and returns when both directions have ended.
     *
     * @throws IOException if the connection was cut
     */
    public void receiveInto(Socket local) throws IOException, InterruptedException {
        while (true) {
            switch (events.poll(MAX_SILENCE_MILLIS, TimeUnit.MILLISECONDS)) {
                case null -> throw new IOException("the node has fallen silent");
                case Cut(String reason) -> throw new IOException(reason);
                case Bytes(byte[] bytes) -> local.getOutputStream().write(bytes);
                case Heartbeat heartbeat -> { }
                case Text(String text) -> {
                    if (text.equals(TunnelApi.END)) {
                        local.shutdownOutput();
                    } else if (text.equals(TunnelApi.DONE)) {
                        await(socket.sendClose(WebSocket.NORMAL_CLOSURE, "").exceptionally(closedByNode -> socket));
                        return;
                    }
                }
            }
            socket.request(1);
        }
    }

    /** Makes {@link #receiveInto} fail. */
    public void cut(String reason) {
        events.add(new Cut(reason));
    }

    @Override
    public void close() {
        socket.abort();
    }

    /** It runs on threads that all connections share, so it must not block. */
    private final class Receiver implements WebSocket.Listener {

        private String text = "";

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer part, boolean last) {
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            return add(new Bytes(bytes));
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            String received = text + part;
            text = last ? "" : received;
            return add(last ? new Text(received) : new Heartbeat());
        }

        @Override
        public CompletionStage<?> onPing(WebSocket from, ByteBuffer message) {
            return add(new Heartbeat());
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            return add(new Cut(reason.isEmpty() ? "the connection to the node was lost" : reason));
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            cut("the connection to the node was lost: " + failure.getMessage());
        }

        private CompletionStage<?> add(Event event) {
            events.add(event);
            return CompletableFuture.completedStage(null);
        }
    }
}
