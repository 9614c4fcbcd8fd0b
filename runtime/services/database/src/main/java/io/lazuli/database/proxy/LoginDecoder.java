package io.lazuli.database.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Turns a server's bytes into {@link Message}s until it is ready for the first query. Then it steps aside. */
final class LoginDecoder extends ByteToMessageDecoder {

    private static final int MAX_MESSAGE_BYTES = 64 << 10;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> unused) throws ProtocolException {
        if (bytes.readableBytes() < Message.HEADER_BYTES) {
            return;
        }
        int length = bytes.getInt(bytes.readerIndex() + 1);
        if (length < Integer.BYTES || length > MAX_MESSAGE_BYTES) {
            bytes.skipBytes(bytes.readableBytes());
            throw new ProtocolException("the server's answer to a login has the length " + length);
        }
        if (bytes.readableBytes() > length) {
            char type = (char) bytes.readUnsignedByte();
            String body = bytes.skipBytes(Integer.BYTES).readString(length - Integer.BYTES, StandardCharsets.ISO_8859_1);
            context.fireChannelRead(new Message(type, body));
            if (type == Message.READY) {
                context.pipeline().remove(this);
            }
        }
    }
}
