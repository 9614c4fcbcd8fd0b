package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** One connection over a {@link Link}. It never pauses the link's socket. Only for its event loop. */
final class LinkChannel extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    /** A slice keeps its whole buffer while it waits for a slow receiver. Pieces below this part of it are copied. */
    private static final int MIN_SLICE_PART = 8;
    /** A wide window is given back if no credit has come in such an interval. */
    private static final long IDLE_CHECK_SECONDS = 1;

    private final LinkWriter writer;
    private final int id;
    private final ReceiveWindow window;
    /** Above the initial value only with a wide window. It may be negative after {@code NARROW}. */
    private long creditBytes = ReceiveWindow.INITIAL_BYTES;
    private long creditFrames;
    /** Null unless it is scheduled. */
    private Future<?> idleCheck;
    private boolean open = true;
    private boolean halfCloses;
    private boolean inputEnded;
    private boolean readRequested;
    private boolean readIncomplete;
    private boolean writeIncomplete;
    private LinkFrame lastFrame;
    /** Null until the other end has closed. */
    private LinkFrame peersLastFrame;
    private final ChannelConfig config = new DefaultChannelConfig(this) {
        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
            if (option.equals(RelayedConnection.EPOLL_QUICKACK) && isConnected()) {
                writer.write(LinkFrame.QUICKACK, id);
                return true;
            }
            if (option.equals(ChannelOption.ALLOW_HALF_CLOSURE)) {
                halfCloses = Boolean.TRUE.equals(value);
                return true;
            }
            return super.setOption(option, value);
        }
    };

    /** A plain close sends {@code lastFrame}. */
    LinkChannel(Channel socket, LinkWriter writer, int id, LinkFrame lastFrame, ReceiveWindow window) {
        super(socket);
        this.writer = writer;
        this.id = id;
        this.window = window;
        this.lastFrame = lastFrame;
    }

    private boolean isConnected() {
        return open && peersLastFrame == null;
    }

    /** As with epoll, a pause does not hide the end of a connection that may half-close. The window bounds what comes then. */
    private boolean isReading() {
        return open && (readRequested || config.isAutoRead() || (halfCloses && inputEnded));
    }

    /** {@link #completeRead} must follow. */
    void dataReceived(ByteBuf slice) {
        int bytes = slice.readableBytes();
        window.arrived(bytes);
        if (isReading() && window.isEmpty()) {
            deliver(bytes < slice.unwrap().capacity() / MIN_SLICE_PART
                    ? slice.alloc().ioBuffer(bytes).writeBytes(slice) : slice.retain());
        } else {
            window.add(slice);
        }
    }

    void narrowReceived() {
        grant(window.narrow());
    }

    private void grant(int credit) {
        if (credit > 0 && isConnected()) {
            writer.write(LinkFrame.CREDIT, id, Unpooled.copyInt(credit), Integer.BYTES);
        }
    }

    private void deliver(ByteBuf bytes) {
        grant(window.consume(bytes.readableBytes()));
        readRequested = false;
        readIncomplete = true;
        pipeline().fireChannelRead(bytes);
    }

    void completeRead() {
        if (readIncomplete) {
            readIncomplete = false;
            pipeline().fireChannelReadComplete();
        }
    }

    @Override
    protected void doBeginRead() {
        readRequested = !config.isAutoRead();
        if (!window.isEmpty()) {
            // As with a socket, a handler that resumes is not called from within.
            eventLoop().execute(this::deliverQueued);
        }
    }

    private void deliverQueued() {
        while (isReading() && !window.isEmpty()) {
            deliver(window.remove());
        }
        completeRead();
        if (peersLastFrame != null && window.isEmpty()) {
            end();
        }
    }

    void shutdownReceived() {
        if (!halfCloses) {
            throw Link.unexpected(LinkFrame.SHUTDOWN);
        }
        inputEnded = true;
        deliverQueued();
        pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }

    /** All data must have been written. */
    ChannelFuture shutdownOutput() {
        if (isConnected()) {
            writer.write(LinkFrame.SHUTDOWN, id);
        }
        return newSucceededFuture();
    }

    /** The handlers learn of it behind the queued data. What they write until then is dropped. */
    void endReceived(LinkFrame frame) {
        peersLastFrame = frame;
        inputEnded = true;
        pipeline().fireUserEventTriggered(frame);
        deliverQueued();
        resumeWriting();
    }

    void linkLost() {
        if (isConnected()) {
            inputEnded = true;
            deliverQueued();
            end();
        }
    }

    /** The exception keeps an answer that ends with its connection from looking whole. */
    private void end() {
        if (open && peersLastFrame != LinkFrame.END) {
            pipeline().fireExceptionCaught(new IOException("the connection through " + remoteAddress() + " was cut"));
        }
        // This passes the handlers by, as the end of a socket does. They could delay the close.
        unsafe().close(unsafe().voidPromise());
    }

    void creditReceived(long bytes) {
        creditBytes += bytes;
        creditFrames++;
        if (idleCheck == null) {
            scheduleIdleCheck();
        }
        resumeWriting();
    }

    private void scheduleIdleCheck() {
        long framesBefore = creditFrames;
        idleCheck = eventLoop().schedule(() -> narrowIfIdle(framesBefore), IDLE_CHECK_SECONDS, TimeUnit.SECONDS);
    }

    private void narrowIfIdle(long framesBefore) {
        idleCheck = null;
        if (creditFrames != framesBefore) {
            scheduleIdleCheck();
        } else if (creditBytes > ReceiveWindow.INITIAL_BYTES && isConnected()) {
            creditBytes -= ReceiveWindow.EXTRA_BYTES;
            writer.write(LinkFrame.NARROW, id);
        }
    }

    void resumeWriting() {
        ((LinkUnsafe) unsafe()).writeFlushed();
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer flushed) {
        writeIncomplete = false;
        while (open && !writeIncomplete && !flushed.isEmpty()) {
            ByteBuf bytes = (ByteBuf) flushed.current();
            if (!bytes.isReadable() || peersLastFrame != null) {
                flushed.remove();
            } else if (creditBytes > 0 && writer.admit(this)) {
                int count = (int) Math.min(creditBytes, Math.min(bytes.readableBytes(), LinkWriter.FLUSH_BYTES));
                creditBytes -= count;
                writer.write(LinkFrame.DATA, id, bytes, count);
                flushed.removeBytes(count);
            } else {
                writeIncomplete = true;
            }
        }
    }

    void closeWith(LinkFrame frame) {
        lastFrame = frame;
        close();
    }

    @Override
    protected void doClose() {
        if (isConnected()) {
            writer.write(writeIncomplete ? LinkFrame.RESET : lastFrame, id);
        }
        if (open) {
            open = false;
            window.release();
            writer.forget(this);
        }
        if (idleCheck != null) {
            idleCheck.cancel(false);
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
