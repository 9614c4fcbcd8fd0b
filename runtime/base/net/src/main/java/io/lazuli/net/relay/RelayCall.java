package io.lazuli.net.relay;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.net.tls.NodeTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A caller's end of one connection through a {@link PortRelay}. Behind it the channel is like one to the server. */
public final class RelayCall extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(RelayCall.class);

    private final Optional<NodeTls> tls;
    private final HostPort relay;
    private final byte[] preamble;
    private final boolean halfCloses;
    private final long timeoutNanos;
    private ChannelPromise ready;

    /** @param timeoutNanos from the connection until the relay has reached the server */
    public RelayCall(NodeTls tls, HostPort relay, int serverPort, long timeoutNanos) {
        this(Optional.of(tls), relay, timeoutNanos, false, ByteBuffer.allocate(Short.BYTES).putShort((short) serverPort).array());
    }

    private RelayCall(Optional<NodeTls> tls, HostPort relay, long timeoutNanos, boolean halfCloses, byte[] preamble) {
        this.tls = tls;
        this.relay = relay;
        this.preamble = preamble;
        this.halfCloses = halfCloses;
        this.timeoutNanos = timeoutNanos;
    }

    /** The ports are those of {@link SandboxConnector#connect}. A call to a declared port needs a {@link StreamEnd}. */
    public static RelayCall toSandbox(
            NodeTls tls, HostPort relay, String deployment, int instancePort, int port, long timeoutNanos) {
        return new RelayCall(
                Optional.of(tls), relay, timeoutNanos, port != instancePort, preamble(deployment, instancePort, port, ""));
    }

    /** The same through a {@link PortRelay#plain} relay. */
    public static RelayCall plain(String key, HostPort relay, String deployment, int instancePort, int port, long timeoutNanos) {
        return new RelayCall(
                Optional.empty(), relay, timeoutNanos, port != instancePort, preamble(deployment, instancePort, port, key));
    }

    private static byte[] preamble(String deployment, int instancePort, int port, String key) {
        return ByteBuffer.allocate(PortRelay.SANDBOX_PREAMBLE_BYTES + key.length())
                .putShort((short) PortRelay.SANDBOX).putShort((short) instancePort).putShort((short) port)
                .put(deployment.getBytes(StandardCharsets.US_ASCII))
                .put(PortRelay.SANDBOX_PREAMBLE_BYTES, key.getBytes(StandardCharsets.US_ASCII)).array();
    }

    public void addTo(Channel channel) {
        tls.ifPresent(own -> PeerAcceptor.secureOutgoing(channel, own, relay));
        channel.pipeline().addLast(this);
    }

    /** Completes when the relay has reached the server, or the channel is closed. Until then no request has left. */
    public ChannelFuture after(ChannelFuture connected) {
        if (connected.isDone() && !connected.isSuccess()) {
            return connected;
        }
        Channel channel = connected.channel();
        ready = channel.newPromise();
        connected.addListener(done -> {
            if (!done.isSuccess()) {
                ready.trySuccess();
                return;
            }
            ScheduledFuture<?> timeout = channel.eventLoop()
                    .schedule(() -> TlsChannels.abort(channel), timeoutNanos, TimeUnit.NANOSECONDS);
            ready.addListener(over -> timeout.cancel(false));
            channel.closeFuture().addListener(closed -> ready.trySuccess());
            channel.writeAndFlush(Unpooled.wrappedBuffer(preamble));
        });
        return ready;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (ready.isDone()) {
            context.fireChannelRead(bytes);
            return;
        }
        if (!bytes.isReadable() || bytes.readByte() != PortRelay.REACHED) {
            bytes.release();
            TlsChannels.abort(context.channel());
            return;
        }
        ready.trySuccess();
        if (bytes.isReadable()) {
            // The server has spoken first.
            context.fireChannelRead(bytes);
        } else {
            bytes.release();
        }
    }

    /** Only the closing alert marks a regular end. Without it, an answer that ends with its connection is incomplete. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !ready.isDone()) {
            // The relay has refused. Without TLS this would pass for the end of one direction.
            TlsChannels.abort(context.channel());
        } else if (halfCloses || !(event instanceof SslCloseCompletionEvent closed)) {
            context.fireUserEventTriggered(event);
        } else if (closed.isSuccess()) {
            // Later, because what came before the alert may not have been passed on yet.
            context.executor().execute(() -> TlsChannels.abort(context.channel()));
        } else {
            context.fireExceptionCaught(new IOException("the connection through " + relay + " was cut"));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!ready.isDone()) {
            LOG.debug("no connection through {}: {}", relay, cause.toString());
        }
        context.fireExceptionCaught(cause);
    }
}
