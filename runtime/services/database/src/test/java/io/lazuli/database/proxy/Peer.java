package io.lazuli.database.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** One end of a connection, as a test plays it. */
record Peer(Socket socket) {

    static final int PATIENCE_MILLIS = 60_000;

    Peer send(ByteBuf... parts) throws IOException {
        socket.getOutputStream().write(ByteBufUtil.getBytes(Unpooled.copiedBuffer(parts)));
        return this;
    }

    Peer send(Message... messages) throws IOException {
        return send(Stream.of(messages).map(Message::encode).toArray(ByteBuf[]::new));
    }

    /** Sends the messages, and sees them arrive. */
    void tell(Peer other, Message... messages) throws IOException {
        send(messages);
        other.expect(messages);
    }

    void expect(Message... messages) throws IOException {
        for (Message message : messages) {
            assertEquals(message, message());
        }
    }

    void expect(Farewell farewell) throws IOException {
        Message error = message();
        assertTrue(error.isError(farewell.sqlState()) && error.body().contains(farewell.text()), error::toString);
        expectEnd();
    }

    void expectEnd() throws IOException {
        assertEquals(-1, input().read());
    }

    Message message() throws IOException {
        return new Message((char) input().readByte(), text(input().readInt() - Integer.BYTES));
    }

    Packet packet() throws IOException {
        int length = input().readInt();
        return new Packet(input().readInt(), text(length - Packet.HEADER_BYTES));
    }

    String text(int length) throws IOException {
        return new String(input().readNBytes(length), StandardCharsets.ISO_8859_1);
    }

    private DataInputStream input() throws IOException {
        socket.setSoTimeout(PATIENCE_MILLIS);
        return new DataInputStream(socket.getInputStream());
    }
}
