package io.lazuli.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.AsciiString;
import java.util.List;

/** Decodes one request at a time. What a client sends ahead stays bytes, and stops further reading. */
public final class RequestDecoder extends HttpRequestDecoder {

    /** A tiny header takes far more memory than its bytes. */
    public static final int MAX_HEADERS = 128;

    private enum Mode { BEFORE_REQUEST, IN_REQUEST, AFTER_REQUEST, RAW }

    private Mode mode = Mode.BEFORE_REQUEST;
    private int headerCount;

    public RequestDecoder(int maxHeadBytes) {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(maxHeadBytes).setMaxHeaderSize(maxHeadBytes).setMaxChunkSize(Integer.MAX_VALUE));
    }

    public void expectRequest() {
        mode = Mode.BEFORE_REQUEST;
        headerCount = 0;
    }

    /** From now on bytes are handed on as they are. */
    public void stopDecoding() {
        mode = Mode.RAW;
    }

    public boolean inRequest() {
        return mode == Mode.IN_REQUEST;
    }

    public int bufferedBytes() {
        return actualReadableBytes();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        byte next = in.isReadable() ? in.getByte(in.readerIndex()) : 0;
        if (mode == Mode.BEFORE_REQUEST && (next == '\r' || next == '\n')) {
            // Some clients end a body with an empty line. It begins no request.
            in.skipBytes(1);
            return;
        }
        switch (mode) {
            case BEFORE_REQUEST, IN_REQUEST -> {
                super.decode(context, in, out);
                mode = !out.isEmpty() && out.getLast() instanceof LastHttpContent ? Mode.AFTER_REQUEST : Mode.IN_REQUEST;
            }
            case AFTER_REQUEST -> context.channel().config().setAutoRead(false);
            case RAW -> out.add(in.readRetainedSlice(in.readableBytes()));
        }
    }

    /** The inherited method asks for more bytes whenever nothing was decoded, even if reading is paused. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
        context.fireChannelReadComplete();
    }

    @Override
    protected AsciiString splitHeaderName(byte[] line, int start, int length) {
        if (++headerCount > MAX_HEADERS) {
            throw new TooLongHttpHeaderException("A request has at most " + MAX_HEADERS + " headers.");
        }
        return super.splitHeaderName(line, start, length);
    }

    @Override
    protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
        // Both headers stay, so that RequestHead refuses the request. Netty's own refusal can be switched off.
        clearContentLength();
    }
}
