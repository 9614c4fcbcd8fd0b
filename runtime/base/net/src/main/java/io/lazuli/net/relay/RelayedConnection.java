package io.lazuli.net.relay;

import io.lazuli.net.listen.EpollChannels;
import io.lazuli.net.listen.TlsChannels;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes bytes between a peer node and a local program, at the pace of the slower one. Both channels are on one event loop. The
 * peer learns how the program has ended: TLS's closing alert stands for a regular end, and its absence for a reset.
 * Without TLS a reset is passed on as one. A link has a frame for each.
 */
public final class RelayedConnection {

    static final ChannelOption<Boolean> EPOLL_QUICKACK = EpollChannels.option("TCP_QUICKACK");

    private static final Logger LOG = LoggerFactory.getLogger(RelayedConnection.class);
    /** For so long after one end has gone, the other may take what was left for it. */
    private static final long LINGER_SECONDS = 10;

    private final Channel peer;
    private Channel program;
    private boolean programFailed;

    public RelayedConnection(Channel peer) {
        this.peer = peer;
    }

    public ChannelHandler fromProgram() {
        return new Half() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                program = context.channel();
            }

            @Override
            Channel other() {
                return peer;
            }

            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                super.channelReadComplete(context);
                // Over a link the gateway asks for it, and only while an answer is incomplete.
                if (!(peer instanceof LinkChannel)) {
                    acknowledge();
                }
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                programFailed = true;
                super.exceptionCaught(context, cause);
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
                endTowardsPeer();
            }
        };
    }

    public ChannelHandler fromPeer() {
        return new Half() {
            @Override
            Channel other() {
                return program;
            }

            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (event == LinkFrame.QUICKACK) {
                    acknowledge();
                } else if (event == LinkFrame.END || event == LinkFrame.RESET) {
                    // The end waits behind data that the program may never read.
                    closeLater(peer);
                } else {
                    context.fireUserEventTriggered(event);
                }
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
                program.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
                closeLater(program);
            }
        };
    }

    /** A server without TCP_NODELAY holds the rest of its answer back until the first part is acknowledged. */
    private void acknowledge() {
        if (program.isActive() && !program.config().setOption(EPOLL_QUICKACK, true)) {
            program.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_QUICKACK), true);
        }
    }

    /** What the peer still sends is read and dropped. To close with unread bytes would reset, and could lose the answer. */
    private void endTowardsPeer() {
        peer.config().setAutoRead(true);
        peer.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (peer instanceof LinkChannel linked) {
                linked.closeWith(programFailed ? LinkFrame.RESET : LinkFrame.END);
            } else if (programFailed && !TlsChannels.isSecure(peer)) {
                StreamEnd.reset(peer);
            } else if (programFailed) {
                ((DuplexChannel) peer).shutdownOutput();
            } else {
                TlsChannels.shutdownOutput(peer);
            }
            closeLater(peer);
        });
    }

    private static void closeLater(Channel channel) {
        if (channel.isOpen()) {
            ScheduledFuture<?> timeout = channel.eventLoop()
                    .schedule(() -> TlsChannels.abort(channel), LINGER_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener(closed -> timeout.cancel(false));
        }
    }

    private abstract static class Half extends ChannelInboundHandlerAdapter {

        abstract Channel other();

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            other().write(message);
            if (other().isActive() && !other().isWritable() && !other().flush().isWritable()) {
                context.channel().config().setAutoRead(false);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            other().flush();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (context.channel().isWritable()) {
                other().config().setAutoRead(true);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("a relayed connection with {} ends: {}", context.channel().remoteAddress(), cause.toString());
            TlsChannels.abort(context.channel());
        }
    }
}
