package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * An HTTP server behind a relay.
 *
 * @param port on loopback, or the {@code instancePort} of {@link SandboxConnector#connect}
 * @param deployment of a server in a sandbox's own network; empty for one on loopback
 */
public record LinkTarget(int port, String deployment) {

    static final int MIN_BYTES = Short.BYTES;
    static final int MAX_BYTES = 128;

    static LinkTarget decode(ByteBuf bytes) {
        return new LinkTarget(bytes.readUnsignedShort(), bytes.toString(StandardCharsets.US_ASCII));
    }

    ByteBuf encode() {
        return Unpooled.buffer(MAX_BYTES).writeShort(port).writeBytes(deployment.getBytes(StandardCharsets.US_ASCII));
    }
}
