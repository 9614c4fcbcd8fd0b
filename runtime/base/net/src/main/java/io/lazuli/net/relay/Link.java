package io.lazuli.net.relay;

import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.net.tls.NodeTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One end of a TLS connection between a gateway and a relay, which carries one connection to a server after the other. For each
 * of those, both ends send exactly one {@code END} or {@code RESET}, and drop the data that arrive after it. The link is idle
 * again when both have been sent. Runs on the socket's event loop.
 */
abstract sealed class Link extends ChannelInboundHandlerAdapter permits IncomingLink, OutgoingLink {

    /** A caller keeps an unused link for so long. */
    static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    enum State { STARTING, IDLE, OPENING, CONNECTED, ENDING }

    private final LinkDecoder decoder = new LinkDecoder(this::received);
    private State state = State.STARTING;
    private Channel socket;
    /** Null unless the state is {@code CONNECTED}. */
    private LinkChannel connection;
    private ScheduledFuture<?> deadline;

    /** Handles a frame that belongs to no connection. */
    abstract void controlReceived(LinkFrame frame, ByteBuf payload);

    /** This end has closed its connection, and waits for the other. */
    abstract void ending(ChannelFuture lastFrameWritten);

    abstract void becomeIdle();

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        socket = context.channel();
    }

    final Channel socket() {
        return socket;
    }

    final State state() {
        return state;
    }

    /** Whether it may carry a new connection. */
    final boolean isUsable() {
        return socket.isActive() && PeerAcceptor.peerOf(socket).filter(NodeTls.Peer::isCurrent).isPresent();
    }

    final void enter(State next) {
        state = next;
        cancelDeadline();
    }

    /** Ends the link unless its state changes in time. */
    final void abortAfter(long nanos) {
        cancelDeadline();
        if (socket.isOpen()) {
            deadline = socket.eventLoop().schedule(this::abort, nanos, TimeUnit.NANOSECONDS);
        }
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    final void abort() {
        TlsChannels.abort(socket);
    }

    final void expect(LinkFrame frame, boolean allowed) {
        if (!allowed) {
            throw new CorruptedFrameException(frame + " has come in the state " + state);
        }
    }

    final void write(LinkFrame frame, ByteBuf payload) {
        socket.write(frame.header(socket.alloc(), payload.readableBytes()));
        socket.write(payload);
    }

    final ChannelFuture send(LinkFrame frame) {
        return socket.writeAndFlush(frame.header(socket.alloc(), 0));
    }

    /** A plain close of the result sends {@code lastFrame}. */
    final Channel beginConnection(LinkFrame lastFrame) {
        enter(State.CONNECTED);
        connection = new LinkChannel(socket, this, lastFrame);
        return socket.eventLoop().register(connection).channel();
    }

    final void connectionClosed(LinkFrame lastFrame) {
        connection = null;
        enter(State.ENDING);
        if (socket.isActive()) {
            socket.config().setAutoRead(true);
            ending(send(lastFrame));
        }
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

    private void received(LinkFrame frame, ByteBuf payload) {
        boolean carrying = state == State.CONNECTED || state == State.ENDING;
        switch (frame) {
            case DATA -> {
                expect(frame, carrying);
                if (connection != null) {
                    connection.pipeline().fireChannelRead(payload.retain());
                }
            }
            case END, RESET -> {
                expect(frame, carrying);
                endConnection(frame == LinkFrame.END);
                becomeIdle();
            }
            case READY, OPEN, REACHED, REFUSED -> controlReceived(frame, payload);
        }
    }

    /** The exception keeps an answer that ends with its connection from looking whole. */
    private void endConnection(boolean regularly) {
        LinkChannel ended = connection;
        if (ended != null) {
            ended.pipeline().fireChannelReadComplete();
            if (!regularly && ended.isOpen()) {
                ended.pipeline().fireExceptionCaught(
                        new IOException("the connection through " + socket.remoteAddress() + " was cut"));
            }
            ended.closeNow();
        }
    }

    @Override
    public final void channelReadComplete(ChannelHandlerContext context) {
        if (connection != null) {
            connection.pipeline().fireChannelReadComplete();
        }
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext context) {
        if (connection != null && socket.isWritable()) {
            connection.resumeWriting();
        }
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
        endConnection(false);
    }
}
