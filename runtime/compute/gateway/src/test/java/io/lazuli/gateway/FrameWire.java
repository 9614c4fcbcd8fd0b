package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** One end of HTTP/2 that sends whatever a test says. It acknowledges nothing and refills no window by itself. */
final class FrameWire {

    static final String PREFACE = "PRI * HTTP/2.0\n\nSM\n\n";
    static final int FRAME_BYTES = 16_384;

    /** @param fields null unless it is a HEADERS frame */
    record Frame(int type, int flags, int stream, String payload, Http2Headers fields) {

        boolean endsStream() {
            return (flags & Http2Flags.END_STREAM) != 0;
        }

        int intAt(int offset) {
            return ByteBuffer.wrap(bytes(payload)).getInt(offset);
        }

        String get(String name) {
            return String.join("|", fields.getAll(name));
        }
    }

    final Wire wire;

    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, true);
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(true, true);
    private final List<Frame> unclaimed = new ArrayList<>();
    private int lastStream = -1;
    /** The gateway's first stream to an instance is 3. Tests call it 1, as at the client. */
    private int streamOffset;

    /** The preface has been sent. */
    FrameWire(Wire wire) {
        this.wire = wire;
    }

    static FrameWire over(Wire wire) throws IOException {
        return new FrameWire(wire.send(PREFACE)).send(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
    }

    static FrameWire ofInstance(Wire wire) throws IOException {
        return ofInstance(wire, Http2CodecUtil.SETTINGS_MAX_FRAME_SIZE, FRAME_BYTES);
    }

    /** Speaks first, as servers do. */
    static FrameWire ofInstance(Wire wire, char setting, int value) throws IOException {
        FrameWire server = new FrameWire(wire)
                .send(Http2FrameTypes.SETTINGS, 0, 0, ByteBuffer.allocate(6).putChar(setting).putInt(value).array());
        server.streamOffset = 2;
        assertEquals(PREFACE, wire.read(24).replace("\r", ""));
        return server.send(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, new byte[0]);
    }

    FrameWire answer(int stream, boolean last, String... fields) throws Exception {
        headers(stream, last, new DefaultHttp2Headers(false).status("200"), fields);
        return this;
    }

    FrameWire goAway(int lastProcessed) throws IOException {
        return send(Http2FrameTypes.GO_AWAY, 0, 0, ByteBuffer.allocate(8).putInt(shifted(lastProcessed, streamOffset)).array());
    }

    FrameWire send(int type, int flags, int stream, byte[] payload) throws IOException {
        wire.send(ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type).put((byte) flags).putInt(shifted(stream, streamOffset)).put(payload)
                .array());
        return this;
    }

    /** Opens and ends a stream. The names and values may replace the pseudo-headers. */
    int get(String... fields) throws Exception {
        return open("GET", true, fields);
    }

    int post(String... fields) throws Exception {
        return open("POST", false, fields);
    }

    int open(String method, boolean last, String... fields) throws Exception {
        lastStream += 2;
        headers(lastStream, last, new DefaultHttp2Headers(false).method(method).scheme("http").authority("shop.localhost")
                .path("/"), fields);
        return lastStream;
    }

    void trailers(int stream, String... fields) throws Exception {
        headers(stream, true, new DefaultHttp2Headers(false), fields);
    }

    private void headers(int stream, boolean last, Http2Headers all, String... fields) throws Exception {
        for (int i = 0; i < fields.length; i += 2) {
            if (fields[i].startsWith(":")) {
                all.remove(fields[i]);
            }
            if (fields[i + 1] != null) {
                all.add(fields[i], fields[i + 1]);
            }
        }
        ByteBuf block = Unpooled.buffer();
        encoder.encodeHeaders(stream, all, block);
        send(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS | (last ? 1 : 0), stream, ByteBufUtil.getBytes(block));
    }

    void data(int stream, String text, boolean last) throws IOException {
        send(Http2FrameTypes.DATA, last ? 1 : 0, stream, bytes(text));
    }

    void cancel(int stream) throws IOException {
        reset(stream, Http2Error.CANCEL);
    }

    FrameWire reset(int stream, Http2Error error) throws IOException {
        return send(Http2FrameTypes.RST_STREAM, 0, stream, ByteBuffer.allocate(4).putInt((int) error.code()).array());
    }

    FrameWire grant(int stream, int bytes) throws IOException {
        return send(Http2FrameTypes.WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
    }

    FrameWire withClosedWindows() throws IOException {
        return send(Http2FrameTypes.SETTINGS, 0, 0, new byte[] {0, Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 0, 0, 0, 0});
    }

    /** Returns when the gateway has handled all earlier frames. */
    FrameWire roundTrip() throws Exception {
        send(Http2FrameTypes.PING, 0, 0, new byte[8]);
        next(frame -> frame.type() == Http2FrameTypes.PING && frame.flags() == Http2Flags.ACK);
        return this;
    }

    boolean hasGot(int type, int stream) {
        return unclaimed.stream().anyMatch(frame -> frame.type() == type && frame.stream() == stream);
    }

    Frame next(int type, int stream) throws Exception {
        Frame found = next(frame -> frame.stream() == stream
                && (frame.type() == type || (stream != 0 && frame.type() != Http2FrameTypes.WINDOW_UPDATE)));
        assertEquals(type, found.type(), found::toString);
        return found;
    }

    private Frame next(Predicate<Frame> wanted) throws Exception {
        for (int i = 0; ; i++) {
            if (i == unclaimed.size()) {
                unclaimed.add(read());
            }
            if (wanted.test(unclaimed.get(i))) {
                return unclaimed.remove(i);
            }
        }
    }

    private Frame read() throws Exception {
        ByteBuffer header = ByteBuffer.wrap(bytes(wire.read(9)));
        String payload = wire.read(header.getInt(0) >>> 8);
        int stream = shifted(header.getInt(5), -streamOffset);
        return new Frame(header.get(3), header.get(4), stream, payload, header.get(3) == Http2FrameTypes.HEADERS
                ? decoder.decodeHeaders(header.getInt(5), Unpooled.wrappedBuffer(bytes(payload))) : null);
    }

    Frame head(int stream) throws Exception {
        return next(Http2FrameTypes.HEADERS, stream);
    }

    /** Reads a whole answer and returns its body. */
    String expect(int status, int stream) throws Exception {
        Frame frame = head(stream);
        assertEquals(Integer.toString(status), frame.get(":status"));
        StringBuilder body = new StringBuilder();
        while (!frame.endsStream()) {
            frame = next(Http2FrameTypes.DATA, stream);
            body.append(frame.payload());
        }
        return body.toString();
    }

    void expectReset(Http2Error error, int stream) throws Exception {
        assertEquals(error, Http2Error.valueOf(next(Http2FrameTypes.RST_STREAM, stream).intAt(0)));
    }

    /** Returns the last stream that it names. */
    int expectGoAway(Http2Error error) throws Exception {
        Frame frame = next(Http2FrameTypes.GO_AWAY, 0);
        assertEquals(error, Http2Error.valueOf(frame.intAt(4)), frame::toString);
        return frame.intAt(0);
    }

    private static int shifted(int stream, int offset) {
        return stream == 0 || stream == Integer.MAX_VALUE ? stream : stream + offset;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
