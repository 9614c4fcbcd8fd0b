package io.lazuli.gateway.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.List;

/** Tells HTTP/2 from HTTP/1 by the first bytes of a connection. Then it passes them on, and removes itself. */
public final class PrefaceDetector extends ByteToMessageDecoder {

    private final Runnable onHttp2;

    /** @param onHttp2 replaces the handlers behind this one */
    public PrefaceDetector(Runnable onHttp2) {
        this.onHttp2 = onHttp2;
    }

    public boolean inPreface() {
        return actualReadableBytes() > 0;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        ByteBuf preface = Http2CodecUtil.connectionPrefaceBuf();
        int bytes = Math.min(in.readableBytes(), preface.readableBytes());
        if (!ByteBufUtil.equals(in, in.readerIndex(), preface, preface.readerIndex(), bytes)) {
            context.pipeline().remove(this);
        } else if (bytes == preface.readableBytes()) {
            onHttp2.run();
            context.pipeline().remove(this);
        }
    }
}
