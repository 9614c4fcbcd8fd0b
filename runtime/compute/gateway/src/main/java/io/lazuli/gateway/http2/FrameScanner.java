package io.lazuli.gateway.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;

/** Follows the frame headers in a client's bytes, because Netty reports neither unfinished frames nor those that it ignores. */
public final class FrameScanner {

    private static final int TYPE_OFFSET = 3;
    private static final int FLAGS_OFFSET = 4;

    private final ByteBuf header = Unpooled.wrappedBuffer(new byte[Http2CodecUtil.FRAME_HEADER_LENGTH]).clear();
    private int bytesToSkip = Http2CodecUtil.connectionPrefaceBuf().readableBytes();
    private boolean inHeaderFrame;
    private boolean awaitsContinuation;
    private long headerBlockSinceNanos;

    /**
     * Returns how many control frames begin in the bytes, which stay unread. PING and WINDOW_UPDATE do not count, because
     * clients send them in proportion to their traffic.
     */
    public int scan(ByteBuf bytes, long nowNanos) {
        int controlFrames = 0;
        int at = bytes.readerIndex();
        while (at < bytes.writerIndex()) {
            int count = Math.min(bytesToSkip > 0 ? bytesToSkip : header.writableBytes(), bytes.writerIndex() - at);
            if (bytesToSkip > 0) {
                bytesToSkip -= count;
            } else if (!header.writeBytes(bytes, at, count).isWritable() && beginFrame(nowNanos)) {
                controlFrames++;
            }
            at += count;
        }
        return controlFrames;
    }

    /** Returns whether it counts as a control frame. */
    private boolean beginFrame(long nowNanos) {
        byte type = header.getByte(TYPE_OFFSET);
        bytesToSkip = header.getUnsignedMedium(0);
        inHeaderFrame = type == Http2FrameTypes.HEADERS || type == Http2FrameTypes.CONTINUATION;
        awaitsContinuation = inHeaderFrame && (header.getByte(FLAGS_OFFSET) & Http2Flags.END_HEADERS) == 0;
        header.clear();
        if (type == Http2FrameTypes.HEADERS) {
            headerBlockSinceNanos = nowNanos;
        }
        // Some clients reset each stream after its end. The resets of open streams have their own limit.
        return !inHeaderFrame && type != Http2FrameTypes.DATA && type != Http2FrameTypes.WINDOW_UPDATE
                && type != Http2FrameTypes.PING && type != Http2FrameTypes.RST_STREAM;
    }

    /** For how long a header block has been unfinished; 0 if none is. */
    public long headerBlockNanos(long nowNanos) {
        return awaitsContinuation || (inHeaderFrame && bytesToSkip > 0) ? nowNanos - headerBlockSinceNanos : 0;
    }
}
