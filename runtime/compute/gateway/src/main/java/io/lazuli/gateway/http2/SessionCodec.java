package io.lazuli.gateway.http2;

import io.lazuli.net.listen.TlsChannels;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Netty's codec with the gateway's limits. It has no channel for each stream, which would cost a pipeline for each request. */
final class SessionCodec extends Http2ConnectionHandler {

    private static final Logger LOG = LoggerFactory.getLogger(SessionCodec.class);
    /** It is refilled as bytes arrive, so that a paused stream does not block its siblings. */
    private static final int CONNECTION_WINDOW_BYTES = 4 << 20;
    private static final int MAX_QUEUED_CONTROL_FRAMES = 1_000;
    /** In a row. Some libraries make a frame of each empty write, and Netty would end the connection at the third. */
    private static final int MAX_EMPTY_DATA_FRAMES = 1_000;
    /** The peer chooses the size of the table that compresses our headers, and could ask for 4 GiB. */
    private static final int MAX_HEADER_TABLE_BYTES = 64 << 10;
    private static final WriteBufferWaterMark WATER_MARKS = new WriteBufferWaterMark(64 << 10, 128 << 10);

    private final Http2Session session;
    private ChannelHandlerContext context;
    private long grantedBytes = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private boolean ended;

    private SessionCodec(
            Http2Session session, Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
        super(decoder, encoder, settings, true);
        this.session = session;
        Events events = new Events();
        decoder.frameListener(events);
        connection().addListener(events);
    }

    static SessionCodec create(Http2Session session, boolean server, Http2Settings settings) {
        return new Builder(session).create(server, settings);
    }

    ChannelHandlerContext context() {
        return context;
    }

    /** All that the peer has added to the connection's window so far. */
    long grantedBytes() {
        return grantedBytes;
    }

    boolean hasEnded() {
        return ended;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) throws Exception {
        context = added;
        context.channel().config().setWriteBufferWaterMark(WATER_MARKS);
        super.handlerAdded(context);
        decoder().flowController().incrementWindowSize(
                connection().connectionStream(), CONNECTION_WINDOW_BYTES - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
        session.flushSoon();
    }

    @Override
    protected void decode(ChannelHandlerContext ignored, ByteBuf in, List<Object> out) throws Exception {
        if (ended) {
            in.skipBytes(in.readableBytes());
        } else {
            super.decode(context, in, out);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ignored) throws Exception {
        session.readComplete();
        super.channelReadComplete(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ignored) throws Exception {
        end();
        super.channelInactive(context);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ignored) throws Exception {
        end();
        encoder().close();
        decoder().close();
        connection().close(context.newPromise());
        super.handlerRemoved0(context);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
        onError(context, false, cause);
    }

    @Override
    protected void onConnectionError(ChannelHandlerContext ignored, boolean outbound, Throwable cause, Http2Exception error) {
        // An instance may have answered before it closed. Reading finds that answer, and then the end of the connection.
        if (ended || (outbound && cause instanceof IOException && !context.channel().config().isAutoClose())) {
            return;
        }
        if (error == null && !(cause instanceof IOException)) {
            LOG.warn("Closing the connection with {}", context.channel().remoteAddress(), cause);
        } else {
            LOG.debug("Closing the connection with {}: {}", context.channel().remoteAddress(), printable(cause));
        }
        end();
        if (error != null) {
            // The inherited method names no error after a graceful GOAWAY, and waits for a peer that does not read.
            frameWriter().writeGoAway(context, connection().remote().lastStreamCreated(), error.error().code(),
                    Http2CodecUtil.toByteBuf(context, error), context.newPromise());
            context.flush();
        }
        TlsChannels.abort(context.channel());
    }

    @Override
    protected void onStreamError(
            ChannelHandlerContext ignored, boolean outbound, Throwable cause, Http2Exception.StreamException error) {
        Http2Stream state = connection().stream(error.streamId());
        boolean gone = state == null || state.state() == Http2Stream.State.CLOSED;
        // Frames that were under way when a stream was reset need no further reset.
        if (ended || (gone && error.error() == Http2Error.STREAM_CLOSED)) {
            return;
        }
        LOG.debug("Resetting a stream of {}: {}", context.channel().remoteAddress(), printable(error));
        super.onStreamError(context, outbound, cause, error);
        ((StreamTable) connection()).wasReset(error.streamId());
        session.streamWasReset();
        closeReceiver(state, error.error().code());
        if (!gone) {
            // This frees its queued data also if the socket has stalled.
            state.close();
        }
    }

    /** Netty's messages quote the peer. */
    private static String printable(Throwable cause) {
        return LOG.isDebugEnabled() ? cause.toString().replaceAll("\\P{Print}", "?") : "";
    }

    private void end() {
        if (!ended) {
            ended = true;
            session.ended();
        }
    }

    private void closeReceiver(Http2Stream state, long errorCode) {
        MessageStream stream = session.streamOf(state);
        if (stream != null) {
            stream.close(errorCode);
        }
    }

    private final class Events extends Http2EventAdapter {

        @Override
        public void onHeadersRead(ChannelHandlerContext ignored, int id, Http2Headers headers, int dependency, short weight,
                boolean exclusive, int padding, boolean last) {
            if (ended) {
                return;
            }
            Http2Stream state = connection().stream(id);
            if (session.streamOf(state) == null) {
                session.register(state, session.accept());
            }
            session.streamOf(state).readHeaders(headers, last);
        }

        @Override
        public int onDataRead(ChannelHandlerContext ignored, int id, ByteBuf data, int padding, boolean last) {
            MessageStream stream = session.streamOf(connection().stream(id));
            return padding + (stream == null || ended ? data.readableBytes() : stream.readData(data, last));
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext ignored, int id, long errorCode) {
            session.streamWasReset();
            closeReceiver(connection().stream(id), errorCode);
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext ignored, Http2Settings settings) throws Http2Exception {
            Http2HeadersEncoder.Configuration headers = encoder().configuration().headersConfiguration();
            if (headers.maxHeaderTableSize() > MAX_HEADER_TABLE_BYTES) {
                headers.maxHeaderTableSize(MAX_HEADER_TABLE_BYTES);
            }
            session.settingsReceived();
        }

        @Override
        public void onPingAckRead(ChannelHandlerContext ignored, long data) {
            session.pingAcknowledged();
        }

        @Override
        public void onWindowUpdateRead(ChannelHandlerContext ignored, int id, int bytes) {
            if (id == Http2CodecUtil.CONNECTION_STREAM_ID) {
                grantedBytes += bytes;
            }
        }

        @Override
        public void onGoAwayReceived(int lastStreamId, long errorCode, ByteBuf debugData) {
            session.goAwayReceived();
        }

        @Override
        public void onStreamClosed(Http2Stream state) {
            Http2Connection.Endpoint<?> local = connection().local();
            if (connection().goAwayReceived() && local.created(state) && state.id() > local.lastStreamKnownByPeer()) {
                closeReceiver(state, Http2Error.REFUSED_STREAM.code());
            } else {
                closeReceiver(state, MessageStream.NOT_RESET);
            }
        }
    }

    private static final class Builder extends AbstractHttp2ConnectionHandlerBuilder<SessionCodec, Builder> {

        private final Http2Session session;

        Builder(Http2Session session) {
            this.session = session;
        }

        SessionCodec create(boolean server, Http2Settings settings) {
            Http2Connection state = new StreamTable(server);
            UniformStreamByteDistributor turns = new UniformStreamByteDistributor(state);
            turns.minAllocationChunk(Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);
            state.remote().flowController(new DefaultHttp2RemoteFlowController(state, turns));
            state.local().flowController(new DefaultHttp2LocalFlowController(
                    state, DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO, true));
            int maxResets = server ? Http2Session.MAX_RESETS : 0;
            return connection(state).initialSettings(settings)
                    .headerSensitivityDetector((name, value) -> Http2Fields.isNeverIndexed(name))
                    .encoderIgnoreMaxHeaderListSize(true).encoderEnforceMaxQueuedControlFrames(MAX_QUEUED_CONTROL_FRAMES)
                    .decoderEnforceMaxConsecutiveEmptyDataFrames(MAX_EMPTY_DATA_FRAMES)
                    .decoderEnforceMaxRstFramesPerWindow(maxResets, Http2Session.RESET_INTERVAL_SECONDS)
                    .encoderEnforceMaxRstFramesPerWindow(maxResets, Http2Session.RESET_INTERVAL_SECONDS).build();
        }

        @Override
        protected SessionCodec build(Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
            return new SessionCodec(session, decoder, encoder, settings);
        }
    }
}
