package io.lazuli.host.instance;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.SocketException;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Speaks HTTP/2 for one health check, and blocks. It runs Netty's codec on the streams of a socket, because the JDK's client
 * can neither begin with HTTP/2 without TLS nor reach into a sandbox.
 */
final class Http2Probe implements AutoCloseable {

    private static final int STREAM_ID = 1;
    private static final int READ_BYTES = 4 << 10;
    private static final int MAX_HEAD_BYTES = 64 << 10;
    private static final int MAX_BODY_BYTES = 4 << 10;

    /**
     * @param fields of the final head and the trailers
     * @param body its first bytes
     */
    record Reply(Http2Headers fields, byte[] body) {

        int status() {
            return fields.getInt(Http2Headers.PseudoHeaderName.STATUS.value(), 0);
        }

        String field(String name) {
            return fields.get(name, "").toString();
        }
    }

    private final InputStream in;
    private final OutputStream out;
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Http2ConnectionHandler codec;
    private final ChannelHandlerContext context;
    private final Http2Headers fields = new DefaultHttp2Headers(false);
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private boolean hasSettings;
    private boolean complete;
    private String failure = "the answer is not valid HTTP/2";

    private Http2Probe(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
        codec = new Http2ConnectionHandlerBuilder().server(false).frameListener(new Frames()).gracefulShutdownTimeoutMillis(0)
                .initialSettings(new Http2Settings().pushEnabled(false).maxHeaderListSize(MAX_HEAD_BYTES)).build();
        channel.config().setAllocator(new UnpooledByteBufAllocator(false));
        context = channel.pipeline().addLast(codec).context(codec);
    }

    static Http2Headers request(String method, String authority, String path) {
        return new DefaultHttp2Headers().method(method).scheme("http").authority(authority).path(path)
                .add("user-agent", "lazuli-health");
    }

    static void handshake(InputStream in, OutputStream out) throws IOException {
        try (Http2Probe probe = new Http2Probe(in, out)) {
            probe.awaitSettings();
        }
    }

    /** Waits only for the head of the answer. */
    static HealthCheck.Answer get(InputStream in, OutputStream out, String authority, String path, boolean https)
            throws IOException {
        Http2Headers request = request("GET", authority, path).add("accept", "*/*");
        if (https) {
            request.add("x-forwarded-proto", "https").add("forwarded", "proto=https");
        }
        try (Http2Probe probe = new Http2Probe(in, out)) {
            probe.send(request, new byte[0]);
            Reply reply = probe.replyWhen(() -> !probe.fields.isEmpty());
            return new HealthCheck.Answer(reply.status(), HttpStatusClass.REDIRECTION.contains(reply.status())
                    && reply.field("location").toLowerCase(Locale.ROOT).startsWith("https://"));
        }
    }

    static Reply post(InputStream in, OutputStream out, Http2Headers request, byte[] content) throws IOException {
        try (Http2Probe probe = new Http2Probe(in, out)) {
            probe.send(request, content);
            return probe.replyWhen(() -> probe.complete);
        }
    }

    private void awaitSettings() throws IOException {
        try {
            readUntil(() -> hasSettings);
        } catch (EOFException | ProtocolException | SocketException e) {
            throw new IOException("the server does not speak HTTP/2 without TLS, which the role's 'protocol' asks for", e);
        }
    }

    private void send(Http2Headers request, byte[] content) throws IOException {
        awaitSettings();
        codec.encoder().writeHeaders(context, STREAM_ID, request, 0, content.length == 0, context.newPromise());
        if (content.length > 0) {
            codec.encoder().writeData(context, STREAM_ID, Unpooled.wrappedBuffer(content), 0, true, context.newPromise());
        }
    }

    private Reply replyWhen(BooleanSupplier answered) throws IOException {
        readUntil(() -> answered.getAsBoolean() || codec.connection().numActiveStreams() == 0);
        Reply reply = new Reply(fields, body.toByteArray());
        if (!answered.getAsBoolean() || reply.status() == 0) {
            throw new ProtocolException(failure);
        }
        return reply;
    }

    private void readUntil(BooleanSupplier done) throws IOException {
        byte[] bytes = new byte[READ_BYTES];
        while (!done.getAsBoolean()) {
            flush();
            if (!channel.isOpen() || codec.connection().goAwaySent()) {
                throw new ProtocolException(failure);
            }
            int count = in.read(bytes);
            if (count < 0) {
                throw new EOFException("the connection was closed without an answer");
            }
            channel.writeInbound(Unpooled.copiedBuffer(bytes, 0, count));
        }
    }

    private void flush() throws IOException {
        channel.flush();
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            frames.writeBytes(ByteBufUtil.getBytes(part));
            part.release();
        }
        frames.writeTo(out);
    }

    /** Says GOAWAY, so that the server logs no error. The socket stays open. */
    @Override
    public void close() {
        channel.close();
        try {
            flush();
        } catch (IOException e) {
            // The answer alone decides.
        }
    }

    private final class Frames extends Http2FrameAdapter {

        @Override
        public void onSettingsRead(ChannelHandlerContext ignored, Http2Settings settings) {
            hasSettings = true;
        }

        @Override
        public void onHeadersRead(ChannelHandlerContext ignored, int id, Http2Headers headers, int dependency, short weight,
                boolean exclusive, int padding, boolean last) {
            if (id == STREAM_ID && HttpStatusClass.valueOf(headers.status()) != HttpStatusClass.INFORMATIONAL) {
                fields.add(headers);
                complete = last;
            }
        }

        @Override
        public int onDataRead(ChannelHandlerContext ignored, int id, ByteBuf data, int padding, boolean last) {
            int keptBytes = Math.min(data.readableBytes(), MAX_BODY_BYTES - body.size());
            body.writeBytes(ByteBufUtil.getBytes(data, data.readerIndex(), keptBytes));
            complete = last;
            return data.readableBytes() + padding;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext ignored, int id, long errorCode) {
            failure = "the server reset the stream with " + nameOf(errorCode);
        }

        @Override
        public void onGoAwayRead(ChannelHandlerContext ignored, int lastId, long errorCode, ByteBuf debugData) {
            failure = "the server ended the connection with " + nameOf(errorCode);
        }

        private static String nameOf(long errorCode) {
            Http2Error known = Http2Error.valueOf(errorCode);
            return known == null ? "the error " + errorCode : known.name();
        }
    }
}
