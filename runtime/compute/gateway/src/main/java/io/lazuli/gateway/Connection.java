package io.lazuli.gateway;

import io.lazuli.net.listen.TlsChannels;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the connections to clients and to instances have in common: ownership of messages, errors and back pressure. */
abstract class Connection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    abstract Channel channel();

    /** The message is released afterwards. */
    abstract void received(Object message);

    /** Nothing more is passed on from this connection. May be called twice. */
    abstract void ended();

    /** The receiver has caught up. */
    abstract void drained();

    @Override
    public final void channelRead(ChannelHandlerContext context, Object message) {
        try {
            received(message);
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            drained();
        }
    }

    @Override
    public final void channelInactive(ChannelHandlerContext context) {
        ended();
    }

    /** Ends before the decoder learns of the close, which it could take for the regular end of an answer. */
    @Override
    public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException)) {
            LOG.warn("Closing the connection with {}", context.channel().remoteAddress(), cause);
        }
        TlsChannels.abort(context.channel());
        ended();
    }

    final void reading(boolean on) {
        if (channel().config().isAutoRead() != on) {
            channel().config().setAutoRead(on);
        }
    }

    /** Whether the sender must pause until {@link #drained}. Flushes if much has been written. */
    public final boolean congested() {
        return !channel().isWritable() && !channel().flush().isWritable();
    }

    /** About what waits for the receiver; 0 while that is little. */
    public final long backlogBytes() {
        return backlogBytes(channel());
    }

    static long backlogBytes(Channel channel) {
        long aboveLowWaterMark = channel.bytesBeforeWritable();
        boolean closedForWriting = aboveLowWaterMark == Long.MAX_VALUE;
        return aboveLowWaterMark == 0 || closedForWriting ? 0
                : aboveLowWaterMark + channel.config().getWriteBufferLowWaterMark();
    }
}
