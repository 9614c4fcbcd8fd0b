package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;

/** What a {@link Link} sends: a byte for the type, four each for the connection's id and the length, and the payload. */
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
    RESET(7),
    /** The sender takes so many more bytes of {@code DATA}. */
    CREDIT(8),
    /** The relay has got an {@code OPEN}. That tells a slow server from a silent link. */
    ACCEPTED(9),
    /** The relay accepts no further {@code OPEN}, or the caller has sent its last frame. */
    RETIRED(10),
    /** The caller waits for the rest of an answer, so the relay should acknowledge the server's bytes. */
    QUICKACK(11),
    /** The sender has little to send, and gives back the extra credit of a wide window. */
    NARROW(12),
    /** As {@code OPEN}, for a TCP port. Only {@code lazuli-link/2} has it. Each end closes this connection with {@code RESET}. */
    OPEN_TCP(13),
    /** The sender's direction of a connection to a TCP port has ended regularly. The sender goes on reading. */
    SHUTDOWN(14);

    static final int HEADER_BYTES = 1 + 2 * Integer.BYTES;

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
            case OPEN_TCP -> payloadBytes >= LinkTarget.MIN_TCP_BYTES && payloadBytes <= LinkTarget.MAX_BYTES;
            case DATA -> payloadBytes > 0;
            case CREDIT -> payloadBytes == Integer.BYTES;
            case READY, REACHED, REFUSED, END, RESET, ACCEPTED, RETIRED, QUICKACK, NARROW, SHUTDOWN -> payloadBytes == 0;
        };
    }

    void writeHeader(ByteBuf target, int id, int payloadBytes) {
        target.writeByte(code).writeInt(id).writeInt(payloadBytes);
    }
}
