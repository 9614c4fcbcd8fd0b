package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.CorruptedFrameException;

/** What a {@link Link} sends: a byte for the type, four for the length of the payload, and the payload. */
enum LinkFrame {

    /** The relay has accepted the caller's certificate, which the handshake of TLS 1.3 does not tell. */
    READY(1),
    /** The caller asks for a connection to a {@link LinkTarget}. */
    OPEN(2),
    REACHED(3),
    REFUSED(4),
    DATA(5),
    /** The sender's connection has ended regularly. */
    END(6),
    /** The sender's connection has failed. */
    RESET(7);

    static final int HEADER_BYTES = 1 + Integer.BYTES;

    private static final LinkFrame[] ALL = values();

    private final int code;

    LinkFrame(int code) {
        this.code = code;
    }

    static LinkFrame of(int code, int payloadBytes) {
        for (LinkFrame frame : ALL) {
            if (frame.code == code && frame.allows(payloadBytes)) {
                return frame;
            }
        }
        throw new CorruptedFrameException("no frame has the type " + code + " and " + payloadBytes + " bytes");
    }

    private boolean allows(int payloadBytes) {
        return switch (this) {
            case OPEN -> payloadBytes >= LinkTarget.MIN_BYTES && payloadBytes <= LinkTarget.MAX_BYTES;
            case DATA -> payloadBytes > 0;
            case READY, REACHED, REFUSED, END, RESET -> payloadBytes == 0;
        };
    }

    ByteBuf header(ByteBufAllocator allocator, int payloadBytes) {
        return allocator.ioBuffer(HEADER_BYTES).writeByte(code).writeInt(payloadBytes);
    }
}
