package io.lazuli.gateway;

import io.lazuli.gateway.http.AnswerDecoder;
import io.lazuli.gateway.http2.Http2Session;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One HTTP/2 connection to an instance. Its streams wait for the instance's SETTINGS, so a failed connect has sent nothing. */
final class UpstreamSession extends Http2Session {

    static final int MAX_STREAMS = 100;
    /** Servers close a connection at many resets: Netty above 200 in 30 s. Each open stream may add one to these. */
    static final int RESETS_TO_RETIRE = 100;

    private static final Logger LOG = LoggerFactory.getLogger(UpstreamSession.class);
    private static final long RESET_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** So much of an answer may still arrive for a client that has stopped reading. */
    private static final int STREAM_WINDOW_BYTES = 256 << 10;

    /** A RETIRED connection finishes its streams and takes no new ones. */
    private enum State { CONNECTING, OPEN, RETIRED, CLOSED }

    private final ProxyLoop loop;
    private final UpstreamTarget target;
    private final Set<UpstreamStream> streams = new LinkedHashSet<>();
    private final long dialedAtNanos;
    private State state = State.CONNECTING;
    /** Null until the dialer has made it. */
    private Channel dialed;
    private int maxStreams;
    private long usedAtNanos;
    private int resets;
    private long resetAtNanos;

    /** @param expectedMaxStreams holds until the instance names its limit */
    UpstreamSession(ProxyLoop loop, UpstreamTarget target, int expectedMaxStreams) {
        super(false, new Http2Settings().pushEnabled(false).initialWindowSize(STREAM_WINDOW_BYTES)
                .maxHeaderListSize(AnswerDecoder.MAX_HEAD_BYTES));
        this.loop = loop;
        this.target = target;
        maxStreams = expectedMaxStreams;
        dialedAtNanos = loop.nowNanos();
        usedAtNanos = dialedAtNanos;
    }

    void dial() {
        loop.dialer.connect(target, this::attach, this::dialEnded);
    }

    private void attach(Channel created) {
        dialed = created;
        dialed.pipeline().addLast(new SocketEvents());
    }

    private void dialEnded() {
        if (state == State.CONNECTING && dialed != null && dialed.isActive()) {
            dialed.pipeline().addLast(handler());
        } else {
            close();
        }
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    boolean isClosed() {
        return state == State.CLOSED;
    }

    int maxStreams() {
        return maxStreams;
    }

    boolean takesStream(long nowNanos) {
        return state == State.CONNECTING ? streams.size() < maxStreams : canOpenStream() && !isExpired(nowNanos);
    }

    private boolean canOpenStream() {
        return isOpen() && dialed.isActive() && connection().numActiveStreams() < maxStreams;
    }

    /** A server may close an idle connection without GOAWAY, and a POST that crosses the close cannot be repeated. */
    private boolean isExpired(long nowNanos) {
        return streams.isEmpty() && nowNanos - usedAtNanos >= loop.times.upstreamIdleNanos();
    }

    /** Unless the connection is open already, the forwarder is called when the connect has ended. */
    UpstreamStream newStream(RequestForwarder forwarder) {
        UpstreamStream stream = new UpstreamStream(loop, this, forwarder);
        streams.add(stream);
        return stream;
    }

    @Override
    protected void settingsReceived() {
        maxStreams = Math.min(MAX_STREAMS, connection().local().maxActiveStreams());
        if (state != State.CONNECTING) {
            return;
        }
        if (maxStreams == 0) {
            close();
            return;
        }
        state = State.OPEN;
        for (UpstreamStream waiting : List.copyOf(streams)) {
            waiting.report(canOpenStream() ? RequestForwarder::connectSucceeded : RequestForwarder::tryAgain);
        }
    }

    @Override
    protected void goAwayReceived() {
        retire();
    }

    void streamClosed(UpstreamStream stream, long errorCode) {
        streams.remove(stream);
        usedAtNanos = loop.nowNanos();
        if (errorCode > Http2Error.NO_ERROR.code()) {
            resets = usedAtNanos - resetAtNanos < RESET_INTERVAL_NANOS ? resets + 1 : 1;
            resetAtNanos = usedAtNanos;
        }
        // A connection that has used up its stream ids refuses too.
        if (errorCode == Http2Error.REFUSED_STREAM.code() || resets >= RESETS_TO_RETIRE) {
            retire();
        }
    }

    private void retire() {
        if (isOpen()) {
            state = State.RETIRED;
        }
    }

    void review(long nowNanos) {
        if (!target.upstream().ready()) {
            retire();
        }
        if (state == State.CONNECTING && nowNanos - dialedAtNanos >= loop.times.silenceNanos()) {
            end(waiting -> waiting.instanceFailed("did not begin to speak HTTP/2"));
            close();
        } else if (isExpired(nowNanos) || (state == State.RETIRED && streams.isEmpty())) {
            close();
        }
    }

    private void close() {
        if (state == State.OPEN || state == State.RETIRED) {
            goAway(0);
            flushNow();
        }
        ended();
        if (dialed != null && dialed.isRegistered()) {
            dialed.close();
        }
    }

    @Override
    protected void ended() {
        end(RequestForwarder::tryAnother);
    }

    /** The codec closes the streams that have begun. */
    private void end(Consumer<RequestForwarder> ifConnecting) {
        if (state == State.CONNECTING) {
            streams.forEach(waiting -> waiting.reportLater(ifConnecting));
        }
        state = State.CLOSED;
    }

    private final class SocketEvents extends ChannelInboundHandlerAdapter {

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            context.fireChannelReadComplete();
            if (!streams.isEmpty() && dialed.isActive()) {
                // A server without TCP_NODELAY holds the rest of its answer back until this part is acknowledged.
                dialed.config().setOption(EpollChannelOption.TCP_QUICKACK, true);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (context.pipeline().context(handler()) != null) {
                context.fireExceptionCaught(cause);
            } else {
                LOG.debug("Cannot connect to {}: {}", target.upstream().name(), cause.toString());
                context.close();
            }
        }
    }
}
