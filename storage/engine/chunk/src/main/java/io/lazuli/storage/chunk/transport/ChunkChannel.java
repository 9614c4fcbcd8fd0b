package io.lazuli.storage.chunk.transport;

import io.lazuli.kernel.Greeting;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.net.tls.TlsChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection between chunk ports, with or without TLS. One thread opens it, and any may close it. */
final class ChunkChannel {

    private static final Logger LOG = LoggerFactory.getLogger(ChunkChannel.class);

    /** Both directions. */
    record Streams(FrameInput input, FrameOutput output) {}

    private final SocketChannel plain;
    private volatile TlsChannel secure;

    ChunkChannel(SocketChannel plain) {
        this.plain = plain;
    }

    /**
     * Blocks for the handshake of TLS, if there is one.
     *
     * @param host that was dialled; empty if the peer has connected
     */
    Streams open(Optional<NodeTls> tls, Optional<String> host) throws IOException {
        if (tls.isEmpty()) {
            return new Streams(new FrameInput(plain), new FrameOutput(plain));
        }
        secure = new TlsChannel(plain, tls.get(), host);
        if (!plain.isOpen()) {
            secure.close();
        }
        return new Streams(new FrameInput(secure), new FrameOutput(secure));
    }

    /** One node must not speak for another. */
    void requireCertificateOf(Greeting peer) throws ProtocolViolation {
        if (secure != null && !secure.peer().mayBe(peer.sender())) {
            throw new ProtocolViolation("it greets as " + peer.sender() + " with the certificate of another node");
        }
    }

    void close() {
        try {
            plain.close();
        } catch (IOException e) {
            LOG.debug("closing a connection", e);
        }
        if (secure != null) {
            secure.close();
        }
    }
}
