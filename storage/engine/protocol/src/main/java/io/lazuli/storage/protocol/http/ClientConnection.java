package io.lazuli.storage.protocol.http;

import io.lazuli.net.listen.TlsChannels;
import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;

/** An open connection: how many of its requests are under way and, when none is, by when the next head must have come whole. Event loop only. */
final class ClientConnection {

    private final HttpConnection connection;
    private int underWay;
    private long headDueNanos;

    ClientConnection(HttpConnection connection, long headDueNanos) {
        this.connection = connection;
        this.headDueNanos = headDueNanos;
    }

    void requestBegan() {
        underWay++;
    }

    void requestEnded(long nextHeadDueNanos) {
        underWay--;
        headDueNanos = nextHeadDueNanos;
    }

    boolean isOverdue(long nowNanos) {
        return underWay == 0 && nowNanos - headDueNanos >= 0;
    }

    void cut() {
        cut(connection);
    }

    /** The request's own queue takes sixteen parts before it stops the connection; this stops it at once. */
    static void hold(HttpServerRequest http) {
        http.pause();
        setReading(http, false);
    }

    static void letFlow(HttpServerRequest http) {
        setReading(http, true);
        http.resume();
    }

    private static void setReading(HttpServerRequest http, boolean reading) {
        ((ConnectionBase) http.connection()).channelHandlerContext().channel().config().setAutoRead(reading);
    }

    /** Closes without sending what is still to be sent: an ordinary close would wait for a client that does not read. */
    static void cut(HttpConnection connection) {
        ChannelHandlerContext context = ((ConnectionBase) connection).channelHandlerContext();
        if (TlsChannels.isSecure(context.channel())) {
            TlsChannels.abort(context.channel());
        } else {
            context.close();
        }
    }
}
