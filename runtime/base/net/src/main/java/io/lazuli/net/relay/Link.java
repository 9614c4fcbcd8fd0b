package io.lazuli.net.relay;

import io.lazuli.net.listen.KeepAlive;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.net.tls.NodeTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One end of a TLS connection between a gateway and a relay, which carries many connections to servers. No id is used twice, and
 * frames for a closed connection are dropped. Runs on the socket's event loop.
 */
abstract sealed class Link extends ChannelInboundHandlerAdapter permits IncomingLink, OutgoingLink {

    /** A caller keeps an unused link for so long. */
    static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    private final LinkDecoder decoder = new LinkDecoder(this::received);
    private final Map<Integer, LinkChannel> connections = new HashMap<>();
    /** Those that have got data in the current read. */
    private final Queue<LinkChannel> readers = new ArrayDeque<>();
    private Channel socket;
    private LinkWriter writer;
    private ScheduledFuture<?> deadline;

    /** Handles a frame that belongs to no open connection. */
    abstract void controlReceived(LinkFrame frame, int id, ByteBuf payload);

    /** Sets the deadline if the link carries nothing. */
    abstract void checkIdle();

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        socket = context.channel();
        writer = new LinkWriter(socket);
        KeepAlive.limitRetransmission(socket);
    }

    final Channel socket() {
        return socket;
    }

    final LinkWriter writer() {
        return writer;
    }

    final int connectionCount() {
        return connections.size();
    }

    /** Whether it may carry a new connection. */
    final boolean isUsable() {
        return socket.isActive() && PeerAcceptor.peerOf(socket).filter(NodeTls.Peer::isCurrent).isPresent();
    }

    final void abortAfter(long nanos) {
        cancelDeadline();
        if (socket.isOpen()) {
            deadline = socket.eventLoop().schedule(this::abort, nanos, TimeUnit.NANOSECONDS);
        }
    }

    final void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    final void abort() {
        TlsChannels.abort(socket);
    }

    static CorruptedFrameException unexpected(LinkFrame frame) {
        return new CorruptedFrameException(frame + " has come out of turn");
    }

    /** A plain close of the result sends {@code lastFrame}. */
    final Channel beginConnection(int id, LinkTarget target, LinkFrame lastFrame) {
        LinkChannel connection = new LinkChannel(socket, writer, id, lastFrame, new ReceiveWindow(target.isTcp()));
        connections.put(id, connection);
        socket.eventLoop().register(connection);
        connection.closeFuture().addListener(closed -> {
            connections.remove(id);
            checkIdle();
        });
        return connection;
    }

    @Override
    public final void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable() && socket.isOpen()) {
                decoder.decodeNext(bytes);
            }
        } finally {
            bytes.release();
        }
    }

    private void received(LinkFrame frame, int id, ByteBuf payload) {
        Optional<LinkChannel> connection = Optional.ofNullable(connections.get(id));
        switch (frame) {
            case DATA -> connection.ifPresent(open -> {
                readers.add(open);
                open.dataReceived(payload);
            });
            case CREDIT -> connection.ifPresent(open -> open.creditReceived(payload.readUnsignedInt()));
            case NARROW -> connection.ifPresent(LinkChannel::narrowReceived);
            case QUICKACK -> connection.ifPresent(open -> open.pipeline().fireUserEventTriggered(frame));
            case SHUTDOWN -> connection.ifPresent(LinkChannel::shutdownReceived);
            case END, RESET -> connection.ifPresent(open -> open.endReceived(frame));
            case READY, OPEN, OPEN_TCP, ACCEPTED, REACHED, REFUSED, RETIRED -> controlReceived(frame, id, payload);
        }
    }

    @Override
    public final void channelReadComplete(ChannelHandlerContext context) {
        while (!readers.isEmpty()) {
            readers.remove().completeRead();
        }
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext context) {
        writer.scheduleFlush();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.atLevel(cause instanceof IOException ? Level.DEBUG : Level.WARN)
                .log("the link with {} ends: {}", socket.remoteAddress(), cause.toString());
        abort();
    }

    @Override
    public final void channelInactive(ChannelHandlerContext context) {
        cancelDeadline();
        List.copyOf(connections.values()).forEach(LinkChannel::linkLost);
    }
}
