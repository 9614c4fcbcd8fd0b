package io.lazuli.net.relay;

import io.lazuli.net.listen.EpollChannels;
import io.lazuli.net.listen.KeepAlive;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of two connections between which bytes pass at the pace of the slower one. Each direction ends by itself, and a failure of
 * one connection resets the other. What arrives before the two are joined is kept. Both are on one event loop.
 */
public final class StreamEnd extends ChannelInboundHandlerAdapter {

    /** When a peer ends its output, the epoll transport reads all that the kernel holds, even if reading is paused. */
    public static final int SOCKET_BUFFER_BYTES = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(StreamEnd.class);
    /** For so long after one connection has failed, the other may take what was left for it. */
    private static final long LINGER_SECONDS = 10;
    private static final int RESET_ON_CLOSE = 0;

    private final Queue<ByteBuf> early = new ArrayDeque<>();
    private Channel channel;
    private StreamEnd other;
    private long receivedBytes;
    private boolean inputEnded;
    private boolean outputEnded;
    private boolean writeFailed;
    private boolean reset;
    private final ChannelFutureListener onWritten = written -> {
        // What the peer has sent before its failure is still read.
        writeFailed |= !written.isSuccess();
        if (writeFailed && inputEnded) {
            reset();
        }
    };

    /** Becomes the last handler of a registered channel, and begins to read. */
    public void attach(Channel registered) {
        channel = registered;
        if (reset || !channel.isOpen()) {
            reset();
            return;
        }
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.config().setOption(ChannelOption.AUTO_CLOSE, false);
        channel.config().setOption(ChannelOption.TCP_NODELAY, true);
        channel.config().setOption(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES);
        KeepAlive.enable(channel);
        channel.pipeline().addLast(this);
        channel.config().setAutoRead(true);
    }

    /** Both must be active. */
    public void join(StreamEnd peer) {
        other = peer;
        peer.other = this;
        boolean peerEnded = peer.inputEnded;
        passEarly(inputEnded);
        peer.passEarly(peerEnded);
    }

    private void passEarly(boolean ended) {
        while (!early.isEmpty()) {
            other.write(early.remove());
        }
        other.channel.flush();
        if (ended) {
            other.endOutput();
        }
        reading(other.channel.isWritable());
    }

    /** What is written before {@link #join} precedes the bytes of the other connection. */
    public void write(ByteBuf bytes) {
        channel.write(bytes).addListener(onWritten);
    }

    public boolean isActive() {
        return channel != null && channel.isActive();
    }

    public boolean hasInputEnded() {
        return inputEnded;
    }

    public long receivedBytes() {
        return receivedBytes;
    }

    /** About what waits in memory, for this connection's peer or for the join. */
    public long bufferedBytes() {
        long backlogBytes = isActive() ? channel.bytesBeforeWritable() : 0;
        return other == null ? receivedBytes : backlogBytes == Long.MAX_VALUE ? 0 : backlogBytes;
    }

    /** Closes at once, so that the peer sees a failure. It may come before {@link #attach}. */
    public void reset() {
        reset = true;
        if (channel != null) {
            reset(channel);
        }
    }

    /** The same for any registered channel. */
    public static void reset(Channel channel) {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, RESET_ON_CLOSE);
            TlsChannels.abort(channel);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        receivedBytes += bytes.readableBytes();
        if (other == null) {
            early.add(bytes);
            reading(false);
        } else {
            other.write(bytes);
            if (!other.channel.isWritable() && !other.channel.flush().isWritable()) {
                reading(false);
            }
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (other != null) {
            other.channel.flush();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (other != null && channel.isWritable()) {
            other.reading(true);
        }
    }

    private void reading(boolean on) {
        if (channel.isActive()) {
            channel.config().setAutoRead(on);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslCloseCompletionEvent closed && closed.isSuccess()) {
            endInput();
        } else if (event instanceof ChannelInputShutdownEvent) {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (isBetweenNodes() || (tls != null && !tls.handshakeFuture().isSuccess())) {
                reset();
            } else {
                EpollChannels.keepWritable(channel);
                endInput();
            }
        }
    }

    /** A socket between nodes ends a direction only by the closing alert of TLS. So the end of TCP tells that a node has died. */
    private boolean isBetweenNodes() {
        return PeerAcceptor.peerOf(channel).isPresent();
    }

    private void endInput() {
        if (writeFailed || reset) {
            reset();
        } else if (!inputEnded) {
            inputEnded = true;
            if (other != null) {
                other.endOutput();
            }
            closeIfEnded();
        }
    }

    private void endOutput() {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(onWritten).addListener(flushed -> {
            if (flushed.isSuccess()) {
                shutdownOutput().addListener(sent -> {
                    outputEnded = true;
                    closeIfEnded();
                });
            }
        });
    }

    private ChannelFuture shutdownOutput() {
        if (channel instanceof LinkChannel linked) {
            return linked.shutdownOutput();
        }
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? ((DuplexChannel) channel).shutdownOutput() : tls.closeOutbound();
    }

    private void closeIfEnded() {
        if (inputEnded && outputEnded) {
            TlsChannels.abort(channel);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("the connection with {} ends: {}", channel.remoteAddress(), cause.toString());
        reset();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        early.forEach(ByteBuf::release);
        early.clear();
        if (other != null && other.isActive() && !(inputEnded && outputEnded)) {
            ScheduledFuture<?> timeout = context.executor().schedule(() -> other.reset(), LINGER_SECONDS, TimeUnit.SECONDS);
            other.channel.closeFuture().addListener(closed -> timeout.cancel(false));
            other.channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(flushed -> {
                if (inputEnded) {
                    // The kernel delivers the rest, and resets the peer if that sends more.
                    TlsChannels.abort(other.channel);
                } else {
                    other.reset();
                }
            });
        }
    }
}
