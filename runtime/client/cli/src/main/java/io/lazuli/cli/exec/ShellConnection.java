package io.lazuli.cli.exec;

import io.lazuli.api.shell.ShellApi;
import io.lazuli.api.shell.ShellFrame;
import io.lazuli.cli.admin.WebSockets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The client's end of a WebSocket of {@link ShellApi}. It keeps the window of the input and sends the heartbeats. Any thread may
 * send while one receives. A lost connection is received as an {@link ShellFrame.Exit}.
 */
public final class ShellConnection implements AutoCloseable {

    private static final long MAX_SILENCE_MILLIS = ShellApi.HEARTBEAT_INTERVAL.toMillis() * ShellApi.MAX_SILENT_INTERVALS;
    private static final String LOST = "the connection to the cloud was lost";

    /** The window of the output bounds it. */
    private final BlockingQueue<ShellFrame> received = new LinkedBlockingQueue<>();
    private final Semaphore inputWindow = new Semaphore(ShellFrame.WINDOW_FRAMES);
    private final WebSocket socket;
    private final Thread heartbeats;
    private CompletableFuture<WebSocket> lastSend;

    /** It is a {@link io.lazuli.cli.admin.AdminClient.Handshake}. */
    public ShellConnection(HttpClient http, HttpRequest request) throws IOException, InterruptedException {
        socket = WebSockets.open(http, request, new Receiver());
        lastSend = CompletableFuture.completedFuture(socket);
        heartbeats = Thread.ofPlatform().daemon().name("shell-heartbeats").start(this::sendHeartbeats);
    }

    public ShellFrame receive() throws InterruptedException {
        return Objects.requireNonNullElseGet(received.poll(MAX_SILENCE_MILLIS, TimeUnit.MILLISECONDS),
                () -> ShellFrame.Exit.failed(LOST + ": the node has fallen silent"));
    }

    /** Waits while the command takes no input. */
    public void sendInput(byte[] bytes) throws InterruptedException {
        inputWindow.acquire();
        send(new ShellFrame.Input(bytes));
    }

    /** It does not wait. A failure is left to the receiver, which may still get the node's reason. */
    public synchronized void send(ShellFrame frame) {
        lastSend = lastSend.thenCompose(open -> open.sendBinary(ByteBuffer.wrap(frame.encode()), true));
    }

    /** Makes {@link #receive} report this end. */
    public void cut(String problem) {
        received.add(ShellFrame.Exit.failed(problem));
    }

    @Override
    public void close() {
        heartbeats.interrupt();
        socket.abort();
    }

    private void sendHeartbeats() {
        try {
            while (!socket.isOutputClosed()) {
                Thread.sleep(ShellApi.HEARTBEAT_INTERVAL);
                send(new ShellFrame.Heartbeat());
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Receiver implements WebSocket.Listener {

        private final ByteArrayOutputStream message = new ByteArrayOutputStream();

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer part, boolean last) {
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            message.writeBytes(bytes);
            if (last) {
                // A newer node may have further types of frames.
                ShellFrame.decode(message.toByteArray()).ifPresent(this::accept);
                message.reset();
            }
            return WebSocket.Listener.super.onBinary(from, part, last);
        }

        private void accept(ShellFrame frame) {
            if (frame instanceof ShellFrame.Ack) {
                inputWindow.release();
            } else if (!(frame instanceof ShellFrame.Heartbeat) || received.isEmpty()) {
                received.add(frame);
            }
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            cut(reason.isEmpty() ? LOST : reason);
            return CompletableFuture.completedStage(null);
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            cut(LOST + (failure.getMessage() == null ? "" : ": " + failure.getMessage()));
        }
    }
}
