package io.lazuli.net.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.slf4j.LoggerFactory;

/**
 * Mutual TLS over a blocking channel. One thread may read while another writes. To close the channel below ends both, and
 * {@link #close} does no more than that: what is spoken here has its own framing, so it needs no closing alert.
 */
public final class TlsChannel implements ByteChannel, GatheringByteChannel {

    /** The most that one TLS record holds. */
    private static final int RECORD_BYTES = 16 << 10;

    private final SocketChannel plain;
    private final NodeTls.Peer peer;
    private final InputStream in;
    private final OutputStream out;
    private final byte[] received = new byte[RECORD_BYTES];
    private final ByteBuffer unsent = ByteBuffer.allocate(RECORD_BYTES);

    /**
     * Blocks for the handshake. The caller limits its time by closing the channel.
     *
     * @param host that was dialled; empty if the peer has connected
     */
    public TlsChannel(SocketChannel plain, NodeTls tls, Optional<String> host) throws IOException {
        this.plain = plain;
        SSLSocket socket = tls.layer(plain.socket(), host);
        socket.startHandshake();
        in = socket.getInputStream();
        out = socket.getOutputStream();
        peer = tls.verify(socket.getSession(), host, this::abort);
    }

    public NodeTls.Peer peer() {
        return peer;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int count = in.read(received, 0, Math.min(received.length, into.remaining()));
        into.put(received, 0, Math.max(count, 0));
        return count;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source});
    }

    @Override
    public long write(ByteBuffer[] sources) throws IOException {
        return write(sources, 0, sources.length);
    }

    /** Writes one record at most. */
    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        unsent.clear();
        for (int i = offset; i < offset + length; i++) {
            int count = Math.min(unsent.remaining(), sources[i].remaining());
            sources[i].get(unsent.array(), unsent.position(), count);
            unsent.position(unsent.position() + count);
        }
        out.write(unsent.array(), 0, unsent.position());
        return unsent.position();
    }

    @Override
    public boolean isOpen() {
        return plain.isOpen();
    }

    @Override
    public void close() {
        peer.close();
        abort();
    }

    private void abort() {
        try {
            plain.close();
        } catch (IOException e) {
            LoggerFactory.getLogger(TlsChannel.class).debug("a connection did not close: {}", e.toString());
        }
    }
}
