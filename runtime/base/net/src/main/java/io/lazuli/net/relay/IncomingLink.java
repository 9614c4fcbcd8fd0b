package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The relay's end of a link. It is added when the caller has been verified. */
final class IncomingLink extends Link {

    private static final Logger LOG = LoggerFactory.getLogger(IncomingLink.class);
    /** Longer than a caller keeps a link, so that the caller closes first. */
    private static final long ABANDONED_NANOS = IDLE_NANOS + TimeUnit.MINUTES.toNanos(1);

    private final PortRelay relay;

    IncomingLink(PortRelay relay) {
        this.relay = relay;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        super.handlerAdded(context);
        socket().closeFuture().addListener(closed -> relay.removeIdle(this));
        send(LinkFrame.READY);
        // The relay does not evict it yet, because its first request may be on the way.
        awaitOpen();
    }

    @Override
    void controlReceived(LinkFrame frame, ByteBuf payload) {
        expect(frame, frame == LinkFrame.OPEN && state() == State.IDLE);
        relay.removeIdle(this);
        if (!isUsable() || relay.isStopped()) {
            abort();
            return;
        }
        enter(State.OPENING);
        LinkTarget target = LinkTarget.decode(payload);
        Future<Channel> server = relay.reach(socket(), target);
        server.addListener(done -> connectEnded(target, server));
    }

    private void connectEnded(LinkTarget target, Future<Channel> server) {
        if (!server.isSuccess() || !server.getNow().isActive()) {
            LOG.debug("the relay does not reach {}: {}", target, String.valueOf(server.cause()));
            send(LinkFrame.REFUSED);
            becomeIdle();
        } else if (!socket().isActive()) {
            server.getNow().close();
        } else {
            Channel caller = beginConnection(LinkFrame.RESET);
            send(LinkFrame.REACHED);
            relay.join(caller, server.getNow(), true);
        }
    }

    /** A caller with a slow client may take long to read up to the end. */
    @Override
    void ending(ChannelFuture lastFrameWritten) {
        lastFrameWritten.addListener(written -> {
            if (state() == State.ENDING) {
                abortAfter(ABANDONED_NANOS);
            }
        });
    }

    @Override
    void becomeIdle() {
        awaitOpen();
        if (socket().isOpen()) {
            relay.addIdle(this);
        }
    }

    private void awaitOpen() {
        enter(State.IDLE);
        abortAfter(ABANDONED_NANOS);
    }

    /** For any thread. */
    void closeIfIdle() {
        socket().eventLoop().execute(() -> {
            if (state() == State.IDLE) {
                abort();
            }
        });
    }
}
