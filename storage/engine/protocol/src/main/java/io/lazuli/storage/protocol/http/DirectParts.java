package io.lazuli.storage.protocol.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.nio.ByteBuffer;

/**
 * Hands the parts of a streamed body from a connection's decoder to their reader, past Vert.x, which would copy each to the
 * heap. The last part, and those that the reader cannot take at once, still go through Vert.x. Event loop only.
 */
final class DirectParts extends ChannelInboundHandlerAdapter {

    interface Reader {

        /** Whether it has got all of the {@code earlierBytes} that precede a part, and can take that part now. */
        boolean isReadyAfter(long earlierBytes);

        /** The bytes are valid only during the call. */
        void take(ByteBuffer part);
    }

    /** They identify the request whose body is being decoded. Null between bodies. */
    private Object headers;
    private long decodedBytes;
    private Reader reader;

    static void install(HttpConnection connection) {
        ChannelHandlerContext vertx = ((ConnectionBase) connection).channelHandlerContext();
        vertx.pipeline().addBefore(vertx.name(), null, new DirectParts());
    }

    static void offer(HttpServerRequest http, Reader reader) {
        DirectParts parts = ((ConnectionBase) http.connection()).channelHandlerContext().pipeline().get(DirectParts.class);
        // A closed connection has no handlers. The decoder may be past this request, if its client pipelines.
        if (parts != null && parts.headers == http.headers()) {
            parts.reader = reader;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest head) {
            reset(head.headers());
        } else if (message instanceof LastHttpContent) {
            reset(null);
        } else if (message instanceof HttpContent part && handOver(part)) {
            return;
        }
        context.fireChannelRead(message);
    }

    private void reset(Object nextHeaders) {
        headers = nextHeaders;
        decodedBytes = 0;
        reader = null;
    }

    private boolean handOver(HttpContent part) {
        long earlierBytes = decodedBytes;
        decodedBytes += part.content().readableBytes();
        if (reader == null || !part.decoderResult().isSuccess() || !reader.isReadyAfter(earlierBytes)) {
            return false;
        }
        try {
            reader.take(part.content().nioBuffer());
        } finally {
            part.release();
        }
        return true;
    }
}
