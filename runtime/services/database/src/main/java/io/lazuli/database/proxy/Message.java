package io.lazuli.database.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * One whole message of PostgreSQL's protocol.
 *
 * @param body one character for each byte, so that text of any encoding passes unchanged
 */
record Message(char type, String body) {

    /** The type and the length. */
    static final int HEADER_BYTES = 5;
    static final char BACKEND_KEY = 'K';
    static final char ERROR = 'E';
    static final char NEGOTIATE_VERSION = 'v';
    static final char NOTICE = 'N';
    static final char READY = 'Z';
    static final Message TERMINATE = new Message('X', "");
    static final Message IN_RECOVERY = new Message('S', "in_hot_standby\0on\0");

    boolean isError(String sqlState) {
        return type == ERROR && ("\0" + body).contains("\0C" + sqlState + "\0");
    }

    ByteBuf encode() {
        return Unpooled.buffer().writeByte(type).writeInt(Integer.BYTES + body.length())
                .writeBytes(body.getBytes(StandardCharsets.ISO_8859_1));
    }
}
