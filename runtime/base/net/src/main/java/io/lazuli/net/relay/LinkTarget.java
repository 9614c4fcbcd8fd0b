package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * A server behind a relay.
 *
 * @param port on loopback, or the {@code instancePort} of {@link SandboxConnector#connect}
 * @param deployment of a server in a sandbox's own network; empty for one on loopback
 * @param innerPort {@code port} for HTTP, or a TCP port in the sandbox
 */
public record LinkTarget(int port, String deployment, int innerPort) {

    static final int MIN_BYTES = Short.BYTES;
    static final int MIN_TCP_BYTES = 2 * Short.BYTES;
    static final int MAX_BYTES = 128;

    static LinkTarget decode(LinkFrame frame, ByteBuf bytes) {
        int port = bytes.readUnsignedShort();
        int innerPort = frame == LinkFrame.OPEN_TCP ? bytes.readUnsignedShort() : port;
        return new LinkTarget(port, bytes.toString(StandardCharsets.US_ASCII), innerPort);
    }

    /** The directions of such a connection end one by one, so it needs a {@link StreamEnd}. */
    public boolean isTcp() {
        return innerPort != port;
    }

    ByteBuf encode() {
        ByteBuf bytes = Unpooled.buffer(MAX_BYTES).writeShort(port);
        if (isTcp()) {
            bytes.writeShort(innerPort);
        }
        return bytes.writeBytes(deployment.getBytes(StandardCharsets.US_ASCII));
    }
}
