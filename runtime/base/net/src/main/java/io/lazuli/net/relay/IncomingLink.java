package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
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
    private int lastId;
    private int dials;
    private boolean retired;

    IncomingLink(PortRelay relay) {
        this.relay = relay;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        super.handlerAdded(context);
        writer().write(LinkFrame.READY, 0);
        relay.add(this);
        checkIdle();
    }

    @Override
    void controlReceived(LinkFrame frame, int id, ByteBuf payload) {
        if (frame == LinkFrame.RETIRED) {
            abort();
        } else if ((frame != LinkFrame.OPEN && frame != LinkFrame.OPEN_TCP) || id <= lastId) {
            throw unexpected(frame);
        } else if (retired || !isUsable()) {
            retire();
        } else {
            open(id, LinkTarget.decode(frame, payload));
        }
    }

    private void open(int id, LinkTarget target) {
        lastId = id;
        dials++;
        cancelDeadline();
        writer().write(LinkFrame.ACCEPTED, id);
        Future<Channel> server = relay.reach(socket(), target);
        server.addListener(done -> connectEnded(id, target, server));
    }

    private void connectEnded(int id, LinkTarget target, Future<Channel> server) {
        dials--;
        if (!server.isSuccess() || !server.getNow().isActive()) {
            LOG.debug("the relay does not reach {}: {}", target, String.valueOf(server.cause()));
            writer().write(LinkFrame.REFUSED, id);
            checkIdle();
        } else if (!socket().isActive()) {
            server.getNow().close();
        } else {
            writer().write(LinkFrame.REACHED, id);
            relay.join(beginConnection(id, target, LinkFrame.RESET), server.getNow(), !target.isTcp());
        }
    }

    /** The caller ends the link, because only it knows when it has read everything. */
    void retire() {
        if (!retired) {
            retired = true;
            writer().write(LinkFrame.RETIRED, 0);
        }
    }

    @Override
    void checkIdle() {
        if (dials + connectionCount() == 0) {
            abortAfter(ABANDONED_NANOS);
            if (!isUsable()) {
                retire();
            }
        }
    }
}
