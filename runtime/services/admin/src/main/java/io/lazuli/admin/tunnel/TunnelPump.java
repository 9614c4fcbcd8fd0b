package io.lazuli.admin.tunnel;

import io.lazuli.api.Duplex;
import io.lazuli.api.server.TunnelApi;
import io.lazuli.net.listen.Listeners;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the bytes between one WebSocket and what it leads to. Each direction has one message under way, so a slow reader slows
 * its writer. It lives on the server's event loop.
 */
final class TunnelPump {

    private static final Logger LOG = LoggerFactory.getLogger(TunnelPump.class);
    private static final short GOING_AWAY = 1001;
    private static final short PROTOCOL_ERROR = 1002;
    private static final short POLICY_VIOLATION = 1008;
    private static final short SERVER_ERROR = 1011;
    /** For a client that does not read the frame that closes. */
    private static final long CLOSE_TIMEOUT_MILLIS = 10_000;
    /** Vert.x queues an answer to every ping, also for a client that reads none. */
    private static final int MAX_QUEUED_PONGS = 1_000;

    private final Context loop;
    private final HttpConnection connection;
    private final ServerWebSocket socket;
    private final Duplex tunnel;
    private boolean clientEnded;
    private boolean instanceEnded;
    private boolean over;
    private long pingTimer;
    private int queuedPongs;
    /** Once it is set, the client's bytes are dropped. The cut waits for what the instance has sent before. */
    private Throwable writeFailure;

    TunnelPump(RoutingContext context, ServerWebSocket socket, Duplex tunnel) {
        this.loop = context.vertx().getOrCreateContext();
        this.connection = context.request().connection();
        this.socket = socket;
        this.tunnel = tunnel;
    }

    /** Completes when the WebSocket has closed. */
    Future<Void> start(long pingIntervalMillis) {
        Promise<Void> closed = Promise.promise();
        socket.closeHandler(closed::tryComplete);
        socket.binaryMessageHandler(this::toInstance);
        socket.textMessageHandler(this::endOfClient);
        socket.frameHandler(this::limitPongs);
        socket.exceptionHandler(this::fail);
        socket.shutdownHandler(stopping -> cut(GOING_AWAY, "the node is stopping"));
        pingAfter(pingIntervalMillis);
        toClient();
        return closed.future().onComplete(done -> {
            over = true;
            loop.owner().cancelTimer(pingTimer);
            tunnel.close();
        });
    }

    void revoke() {
        cut(POLICY_VIOLATION, "the token or its right has ended, or the node cannot check it");
    }

    private void toInstance(Buffer bytes) {
        if (clientEnded) {
            cut(PROTOCOL_ERROR, "bytes have followed the end");
        } else if (!over && writeFailure == null) {
            socket.pause();
            onLoop(tunnel.write(bytes.getBytes()).handle((written, failure) -> failure), failure -> {
                writeFailure = failure;
                if (failure != null && instanceEnded) {
                    fail(failure);
                } else {
                    socket.resume();
                }
            });
        }
    }

    private void endOfClient(String text) {
        if (clientEnded || !text.equals(TunnelApi.END)) {
            cut(PROTOCOL_ERROR, "the only text is one '" + TunnelApi.END + "'");
        } else if (!over) {
            clientEnded = true;
            tunnel.shutdownOutput();
            finishIfBothEnded();
        }
    }

    private void toClient() {
        onLoop(tunnel.read(), bytes -> {
            if (bytes.isPresent()) {
                socket.writeBinaryMessage(Buffer.buffer(bytes.get())).onComplete(written -> toClient(), this::fail);
            } else if (writeFailure != null) {
                fail(writeFailure);
            } else {
                instanceEnded = true;
                socket.writeTextMessage(TunnelApi.END).onFailure(this::fail);
                finishIfBothEnded();
            }
        });
    }

    /** The client closes, because only it knows when it has read all. */
    private void finishIfBothEnded() {
        if (clientEnded && instanceEnded) {
            over = true;
            tunnel.close();
            socket.writeTextMessage(TunnelApi.DONE).onFailure(this::fail);
        }
    }

    private void pingAfter(long intervalMillis) {
        pingTimer = loop.owner().setTimer(intervalMillis, timer -> {
            pingAfter(intervalMillis);
            ping();
        });
    }

    private void ping() {
        if (!over && !socket.isClosed() && !socket.writeQueueFull()) {
            socket.writePing(Buffer.buffer()).onFailure(this::fail);
        }
    }

    private void limitPongs(WebSocketFrame frame) {
        if (frame.isPing()) {
            queuedPongs = socket.isClosed() || socket.writeQueueFull() ? queuedPongs + 1 : 0;
            if (queuedPongs > MAX_QUEUED_PONGS) {
                Listeners.abort(connection);
            }
        }
    }

    /** It always takes a turn of the loop, so a fast port neither deepens the stack nor holds up other requests. */
    private <T> void onLoop(CompletionStage<T> stage, Consumer<T> next) {
        stage.whenComplete((result, failure) -> loop.runOnContext(now -> {
            if (failure != null) {
                fail(failure);
            } else if (!over) {
                next.accept(result);
            }
        }));
    }

    private void fail(Throwable failure) {
        LOG.debug("a WebSocket was cut", failure);
        cut(SERVER_ERROR, "the connection to the instance was cut");
    }

    private void cut(short status, String reason) {
        over = true;
        tunnel.close();
        if (!socket.isClosed()) {
            // Vert.x calls this handler at any close.
            socket.shutdownHandler(null);
            long timer = loop.owner().setTimer(CLOSE_TIMEOUT_MILLIS, late -> Listeners.abort(connection));
            socket.resume();
            socket.close(status, reason).onSuccess(closed -> loop.owner().cancelTimer(timer));
        }
    }
}
