package io.lazuli.gateway;

import io.lazuli.gateway.http2.FrameScanner;
import io.lazuli.gateway.http2.Http2Session;
import io.lazuli.gateway.http2.MessageStream;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The HTTP/2 connection of one client. It has the limits and the graceful end. All state of a request is in its stream. */
final class ClientSession extends Http2Session implements HttpConnection, BufferedConnection {

    static final int MAX_STREAMS = 256;
    /** In the interval of the resets. */
    static final int MAX_CONTROL_FRAMES = 10_000;

    /** HTTP/2 counts 32 more bytes for each field, and browsers make a field of each cookie. */
    private static final int FIELD_OVERHEAD_BYTES = 16 << 10;
    private static final long ROUND_TRIP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** In ANNOUNCED_END the client knows of the end, and streams that were under way are still accepted. */
    private enum State { OPEN, ANNOUNCED_END, DRAINING, LINGERING }

    private final ProxyLoop loop;
    private final RequestRouter router;
    private final StreamSlots slots;
    private final FrameScanner frames = new FrameScanner();
    private final Set<ClientStream> streams = new LinkedHashSet<>();
    private State state = State.OPEN;
    private boolean hasSettings;
    private boolean hadRequest;
    private long stateSinceNanos;
    private long streamClosedAtNanos;
    private long readAtNanos;
    private long reviewedBodyBytes;
    private long countingSinceNanos;
    private int resets;
    private int controlFrames;

    /** @param decoder of HTTP/1, whose position in the pipeline this takes */
    ClientSession(ProxyLoop loop, ChannelHandlerContext decoder, RequestRouter router, StreamSlots slots) {
        // The path and the headers have max-head-size each.
        super(true, new Http2Settings().maxConcurrentStreams(MAX_STREAMS)
                .maxHeaderListSize(2L * loop.limits.headBytes() + FIELD_OVERHEAD_BYTES));
        this.loop = loop;
        this.router = router;
        this.slots = slots;
        stateSinceNanos = loop.nowNanos();
        streamClosedAtNanos = stateSinceNanos;
        countingSinceNanos = stateSinceNanos;
        // The limit also holds for a client that never acknowledges it.
        connection().remote().maxActiveStreams(MAX_STREAMS);
        decoder.pipeline().addBefore(decoder.name(), null, new FrameGuard()).replace(decoder.handler(), null, handler());
    }

    @Override
    protected MessageStream accept() {
        if (!hadRequest) {
            hadRequest = true;
            ClientAcceptor.unwatchRequests(channel());
        }
        ClientStream stream = new ClientStream(loop, this, router, slots);
        streams.add(stream);
        return stream;
    }

    void streamClosed(ClientStream stream) {
        streams.remove(stream);
        if (streams.isEmpty()) {
            streamClosedAtNanos = loop.nowNanos();
        }
    }

    @Override
    protected void settingsReceived() {
        hasSettings = true;
    }

    /** A client that only cancels a lot moves to a new connection, before the limit would end its other requests. */
    @Override
    protected void streamWasReset() {
        if (++resets >= MAX_RESETS / 2) {
            announceEnd();
        }
    }

    @Override
    protected void pingAcknowledged() {
        refuseNewStreams();
    }

    @Override
    protected void ended() {
        enter(State.LINGERING);
    }

    private void announceEnd() {
        if (state == State.OPEN) {
            enter(State.ANNOUNCED_END);
            goAway(Integer.MAX_VALUE);
            ping();
        }
    }

    private void refuseNewStreams() {
        if (state == State.ANNOUNCED_END) {
            enter(State.DRAINING);
            goAway(connection().remote().lastStreamCreated());
        }
    }

    private void lingerIfDrained() {
        if (state == State.DRAINING && streams.isEmpty()) {
            enter(State.LINGERING);
            channel().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
                if (written.isSuccess()) {
                    TlsChannels.shutdownOutput(channel());
                }
            });
        }
    }

    @Override
    public void review(long nowNanos) {
        reviewStreams(nowNanos);
        if (nowNanos - countingSinceNanos >= TimeUnit.SECONDS.toNanos(RESET_INTERVAL_SECONDS)) {
            countingSinceNanos = nowNanos;
            resets = 0;
            controlFrames = 0;
        }
        long stateNanos = nowNanos - stateSinceNanos;
        if (state == State.LINGERING) {
            if (stateNanos >= LINGER_NANOS) {
                cut();
            }
        } else if ((hasSettings ? frames.headerBlockNanos(nowNanos) : stateNanos) >= loop.times.headNanos()) {
            fail(Http2Error.ENHANCE_YOUR_CALM, "The request did not arrive in time.");
        } else if (state == State.ANNOUNCED_END && stateNanos >= ROUND_TRIP_TIMEOUT_NANOS) {
            refuseNewStreams();
        } else if (loop.shared.stopping || (hadRequest && router.shouldReconnect())
                || (streams.isEmpty() && !mayStayIdle(nowNanos))) {
            announceEnd();
        }
        lingerIfDrained();
    }

    private boolean mayStayIdle(long nowNanos) {
        return silentNanos(nowNanos) < loop.times.clientIdleNanos() && channel().isActive() && slots.tryKeepConnection();
    }

    /** On a slow link the turn of a stream can take long. It is not silent while the connection moves whole frames. */
    private void reviewStreams(long nowNanos) {
        boolean moves = sentBodyBytes() - reviewedBodyBytes >= Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;
        if (moves) {
            reviewedBodyBytes = sentBodyBytes();
        }
        for (ClientStream stream : List.copyOf(streams)) {
            if (moves && stream.awaitsTurn()) {
                stream.progressed();
            }
            try {
                stream.review(nowNanos);
            } catch (RuntimeException e) {
                stream.abort(e);
            }
        }
    }

    @Override
    public void stop(boolean force) {
        announceEnd();
        refuseNewStreams();
        List.copyOf(streams).forEach(stream -> stream.stop(force));
        flushNow();
        lingerIfDrained();
        if (force) {
            cut();
        }
    }

    /** A client that still reads sends window updates. A closed socket would answer them by dropping the rest. */
    @Override
    public boolean lingers() {
        return state == State.LINGERING && (loop.stoppingQuickly() || loop.nowNanos() - readAtNanos >= ROUND_TRIP_TIMEOUT_NANOS);
    }

    @Override
    public void forEachBuffered(Consumer<BufferedConnection> action) {
        action.accept(this);
        streams.forEach(action);
    }

    /** What closed streams have left before a stalled socket. Only the end of the connection frees it. */
    @Override
    public long bufferedBytes() {
        return Math.max(0, Connection.backlogBytes(channel()) - streamBacklogBytes());
    }

    @Override
    public long silentNanos(long nowNanos) {
        return streams.stream().mapToLong(stream -> stream.silentNanos(nowNanos)).min().orElse(nowNanos - streamClosedAtNanos);
    }

    @Override
    public void cut() {
        TlsChannels.abort(channel());
    }

    private void enter(State next) {
        state = next;
        stateSinceNanos = loop.nowNanos();
    }

    /** Sees the bytes before the codec does. */
    private final class FrameGuard extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            readAtNanos = loop.nowNanos();
            controlFrames += frames.scan(bytes, readAtNanos);
            if (controlFrames > MAX_CONTROL_FRAMES) {
                fail(Http2Error.ENHANCE_YOUR_CALM, "Too many control frames.");
            }
            if (state == State.LINGERING) {
                bytes.release();
            } else {
                context.fireChannelRead(bytes);
            }
        }
    }
}
