package io.lazuli.gateway.http2;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.ArrayDeque;
import java.util.Queue;

/** One HTTP/2 connection, to a client or an instance. It hands frames to its streams, and batches their flushes. */
public abstract class Http2Session {

    /** A client's connection ends above this many resets in an interval, in either direction. */
    public static final int MAX_RESETS = 1_000;
    public static final int RESET_INTERVAL_SECONDS = 10;

    final SessionCodec codec;
    /** The sum over all streams. */
    long unwrittenBytes;

    private final Http2Connection.PropertyKey streamKey;
    private final Queue<MessageStream> readStreams = new ArrayDeque<>();
    private final Runnable flushTask = this::flushAsScheduled;
    private boolean flushScheduled;

    /** @param settings that this side announces */
    protected Http2Session(boolean server, Http2Settings settings) {
        codec = SessionCodec.create(this, server, settings);
        streamKey = connection().newKey();
    }

    /** The owner adds it to the pipeline of an active channel. It sends the preface at once. */
    public final ChannelHandler handler() {
        return codec;
    }

    public final Channel channel() {
        return codec.context().channel();
    }

    /** Netty's state of the connection, such as the peer's limit of streams. */
    protected final Http2Connection connection() {
        return codec.connection();
    }

    public final long maxPeerHeaderListBytes() {
        return codec.encoder().configuration().headersConfiguration().maxHeaderListSize();
    }

    /** Returns the receiver of a stream that the peer has opened. Only servers get this call. */
    protected MessageStream accept() {
        throw new IllegalStateException("a server has opened a stream");
    }

    protected void settingsReceived() {}

    /** Afterwards the streams that the peer has not processed are closed with REFUSED_STREAM. */
    protected void goAwayReceived() {}

    protected void pingAcknowledged() {}

    /** The peer has reset a stream, or a stream has been reset because of an error. */
    protected void streamWasReset() {}

    /** The connection has failed or closed, or the handler was removed. It is called once, before the streams are closed. */
    protected abstract void ended();

    /** Flushes once after the event loop has served all ready sockets, so that many messages share one system call. */
    public final void flushSoon() {
        if (!flushScheduled) {
            flushScheduled = true;
            codec.context().executor().execute(flushTask);
        }
    }

    private void flushAsScheduled() {
        flushScheduled = false;
        flushNow();
    }

    public final void flushNow() {
        if (!codec.hasEnded()) {
            codec.flush(codec.context());
        }
    }

    /** Says GOAWAY without an error. The connection stays open. */
    protected final void goAway(int lastStreamId) {
        ChannelHandlerContext context = codec.context();
        codec.goAway(context, lastStreamId, Http2Error.NO_ERROR.code(), Unpooled.EMPTY_BUFFER, context.newPromise());
        flushSoon();
    }

    protected final void ping() {
        codec.encoder().writePing(codec.context(), false, 0, codec.context().newPromise());
        flushSoon();
    }

    /** Says GOAWAY with this error, and closes. */
    protected final void fail(Http2Error error, String reason) {
        codec.onError(codec.context(), false, new Http2Exception(error, reason));
    }

    protected final long streamBacklogBytes() {
        return unwrittenBytes;
    }

    /** The bytes of all bodies that have passed flow control. */
    protected final long sentBodyBytes() {
        return codec.grantedBytes() - codec.encoder().flowController().windowSize(connection().connectionStream());
    }

    final void register(Http2Stream state, MessageStream stream) {
        state.setProperty(streamKey, stream);
        stream.state = state;
    }

    /** Returns null for an unknown stream. */
    final MessageStream streamOf(Http2Stream state) {
        return state == null ? null : state.getProperty(streamKey);
    }

    final void awaitReadComplete(MessageStream stream) {
        readStreams.add(stream);
    }

    final void readComplete() {
        while (!readStreams.isEmpty()) {
            readStreams.remove().endRead();
        }
    }
}
