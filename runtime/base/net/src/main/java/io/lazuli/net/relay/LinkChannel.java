package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;

/**
 * One connection over a {@link Link}. It reads and writes at the pace of the link's socket. Once it is closed it has no effect on
 * that socket, so a late write or pause cannot reach the next connection. Only for its event loop.
 */
final class LinkChannel extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    private final Link link;
    private boolean open = true;
    private LinkFrame lastFrame;
    private final ChannelConfig config = new DefaultChannelConfig(this) {
        @Override
        protected void autoReadCleared() {
            if (open) {
                parent().config().setAutoRead(false);
            }
        }
    };

    /** A plain close sends {@code lastFrame}. */
    LinkChannel(Channel socket, Link link, LinkFrame lastFrame) {
        super(socket);
        this.link = link;
        this.lastFrame = lastFrame;
    }

    void closeWith(LinkFrame frame) {
        lastFrame = frame;
        close();
    }

    /** Passes the handlers by, as the end of a socket does. They could delay the close. */
    void closeNow() {
        unsafe().close(unsafe().voidPromise());
    }

    void resumeWriting() {
        ((LinkUnsafe) unsafe()).writeFlushed();
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer flushed) {
        while (canWrite(flushed)) {
            ByteBuf bytes = (ByteBuf) flushed.current();
            if (bytes.isReadable()) {
                // TLS may append to a buffer that has room, and a slice has none.
                link.write(LinkFrame.DATA, bytes.retainedSlice());
            }
            flushed.remove();
            if (!canWrite(flushed)) {
                parent().flush();
            }
        }
    }

    private boolean canWrite(ChannelOutboundBuffer flushed) {
        return open && !flushed.isEmpty() && parent().isWritable();
    }

    @Override
    protected void doBeginRead() {
        if (open && config.isAutoRead()) {
            parent().config().setAutoRead(true);
        } else if (open) {
            parent().read();
        }
    }

    @Override
    protected void doClose() {
        if (open) {
            open = false;
            link.connectionClosed(lastFrame);
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException("it is connected from the start");
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new LinkUnsafe();
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return loop.equals(parent().eventLoop());
    }

    @Override
    protected SocketAddress localAddress0() {
        return parent().localAddress();
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return parent().remoteAddress();
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    private final class LinkUnsafe extends AbstractUnsafe {

        @Override
        public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            promise.setFailure(new UnsupportedOperationException("it is connected from the start"));
        }

        void writeFlushed() {
            flush0();
        }
    }
}
