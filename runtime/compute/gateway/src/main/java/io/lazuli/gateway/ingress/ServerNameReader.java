package io.lazuli.gateway.ingress;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the server name (SNI) in the first bytes of a connection. Then it leaves the pipeline, and passes all bytes on. */
final class ServerNameReader extends AbstractSniHandler<Void> {

    private static final Logger LOG = LoggerFactory.getLogger(ServerNameReader.class);
    private static final byte HANDSHAKE_RECORD = 0x16;
    private static final int MAX_HELLO_BYTES = 16 << 10;
    /** The owner has a deadline that also covers plain text. */
    private static final long NO_TIMEOUT = 0;

    private final Runnable ended;
    private final Consumer<Optional<String>> found;
    private boolean sawHandshake;
    private boolean hasEnded;

    /**
     * @param ended is called once, before {@code found} or when the connection closes
     * @param found gets no name for plain text. It adds the handlers that take the bytes, or closes the connection
     */
    ServerNameReader(Runnable ended, Consumer<Optional<String>> found) {
        super(MAX_HELLO_BYTES, NO_TIMEOUT);
        this.ended = ended;
        this.found = found;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        sawHandshake = sawHandshake || in.getByte(in.readerIndex()) == HANDSHAKE_RECORD;
        if (sawHandshake) {
            super.decode(context, in, out);
        } else {
            onLookupComplete(context, null, context.executor().newSucceededFuture(null));
        }
    }

    @Override
    protected Future<Void> lookup(ChannelHandlerContext context, String name) {
        return context.executor().newSucceededFuture(null);
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext context, String name, Future<Void> lookup) {
        if (!hasEnded && context.channel().isActive()) {
            end();
            found.accept(Optional.ofNullable(name));
            context.pipeline().remove(this);
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) throws Exception {
        end();
        super.handlerRemoved0(context);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // The library's message may quote the bytes.
        LOG.debug("the connection of {} ends before its server name: {}", context.channel().remoteAddress(), cause.getClass());
        context.close();
    }

    private void end() {
        if (!hasEnded) {
            hasEnded = true;
            ended.run();
        }
    }
}
