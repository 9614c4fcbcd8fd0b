package io.lazuli.network;

import io.lazuli.net.listen.KeepAlive;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes what one channel reads to another of the same event loop, at that one's pace, and also the end of the stream. */
final class ServicePipe extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(ServicePipe.class);
    private static final int MIN_READ_BYTES = 2 << 10;
    private static final int MAX_READ_BYTES = 256 << 10;
    /** When a peer closes, the native transport reads all that the kernel holds, even if reading is paused. */
    private static final int SOCKET_BUFFER_BYTES = 256 << 10;

    private final DuplexChannel other;

    private ServicePipe(DuplexChannel other) {
        this.other = other;
    }

    /** Neither has read anything yet. */
    static void join(DuplexChannel one, DuplexChannel two) {
        lead(one, two);
        lead(two, one);
    }

    private static void lead(DuplexChannel from, DuplexChannel to) {
        // A server may answer and close during an upload. The write fails then, and the answer is still read.
        from.config().setAutoClose(false)
                .setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, MIN_READ_BYTES, MAX_READ_BYTES));
        from.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        from.config().setOption(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES);
        KeepAlive.enable(from);
        from.pipeline().addLast(new ServicePipe(to));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        other.writeAndFlush(bytes).addListener(written -> {
            if (!written.isSuccess()) {
                closeWhenFlushed(context.channel());
            }
        });
        if (!other.isWritable()) {
            context.channel().config().setAutoRead(false);
        }
    }

    /** Later, so that an answer which has already come is passed on first. */
    private static void closeWhenFlushed(Channel channel) {
        var unused = channel.eventLoop().schedule(
                () -> channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE), 1, TimeUnit.SECONDS);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            other.config().setAutoRead(true);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(flushed -> {
                if (other.isInputShutdown()) {
                    other.close();
                } else {
                    other.shutdownOutput();
                }
            });
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("A connection of a sandbox to a service ends: {}", cause.toString());
        context.close();
    }
}
