package io.lazuli.database.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * What a client sends before its session. It has a code in place of a type.
 *
 * @param code one of the constants, or a version of the protocol
 * @param body one character for each byte
 */
record Packet(int code, String body) {

    /** The length and the code. */
    static final int HEADER_BYTES = 8;
    /** PostgreSQL takes 10,000. The rest is for the parameter that the proxy adds. */
    static final int MAX_BYTES = 9_900;
    static final int CANCEL_REQUEST = 80_877_102;
    static final int SSL_REQUEST = 80_877_103;
    static final int GSSENC_REQUEST = 80_877_104;
    /** Lazuli's own: a node asks whose port this is, before it shares it. */
    static final int IDENTITY_REQUEST = 0x4c5a_4944;

    ByteBuf encode() {
        return Unpooled.buffer().writeInt(HEADER_BYTES + body.length()).writeInt(code)
                .writeBytes(body.getBytes(StandardCharsets.ISO_8859_1));
    }
}
