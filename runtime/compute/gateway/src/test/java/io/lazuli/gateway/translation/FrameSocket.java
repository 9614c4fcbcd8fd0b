package io.lazuli.gateway.translation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Reads and writes frames. A header block must fit into one. */
final class FrameSocket {

    record Frame(byte type, Http2Flags flags, int streamId, ByteBuffer payload) {}

    private static final byte[] PREFACE = ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf());

    private final Socket socket;
    private final DataInputStream in;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    /** It refuses what browsers refuse, such as capitals in a name and the fields of a connection. */
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(true, true, 1 << 20);

    FrameSocket(Socket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    void writePreface() {
        unsent.writeBytes(PREFACE);
    }

    void readPreface() throws IOException {
        assertArrayEquals(PREFACE, readBytes(PREFACE.length));
    }

    Frame read() throws IOException {
        int lengthAndType = in.readInt();
        return new Frame((byte) lengthAndType, new Http2Flags(in.readByte()), in.readInt(),
                ByteBuffer.wrap(readBytes(lengthAndType >>> 8)));
    }

    private byte[] readBytes(int count) throws IOException {
        byte[] bytes = new byte[count];
        in.readFully(bytes);
        return bytes;
    }

    Http2Headers fieldsOf(Frame frame) throws Http2Exception {
        return decoder.decodeHeaders(frame.streamId(),
                Unpooled.wrappedBuffer(frame.payload()).skipBytes(frame.flags().getNumPriorityBytes()));
    }

    void write(byte type, int flags, int streamId, byte[] payload) {
        unsent.writeBytes(ByteBuffer.allocate(Http2CodecUtil.FRAME_HEADER_LENGTH)
                .putInt((payload.length << 8) | type).put((byte) flags).putInt(streamId).array());
        unsent.writeBytes(payload);
    }

    void writeHeaders(int streamId, Http2Headers fields, boolean last) {
        ByteBuf block = Unpooled.buffer();
        try {
            encoder.encodeHeaders(streamId, fields, block);
        } catch (Http2Exception e) {
            throw new IllegalArgumentException(e);
        }
        write(Http2FrameTypes.HEADERS, new Http2Flags().endOfHeaders(true).endOfStream(last).value(), streamId,
                ByteBufUtil.getBytes(block));
    }

    void writeWindowUpdate(int streamId, int bytes) {
        write(Http2FrameTypes.WINDOW_UPDATE, 0, streamId, ByteBuffer.allocate(Integer.BYTES).putInt(bytes).array());
    }

    void flush() throws IOException {
        try {
            if (unsent.size() > 0) {
                unsent.writeTo(socket.getOutputStream());
            }
        } finally {
            unsent.reset();
        }
    }
}
