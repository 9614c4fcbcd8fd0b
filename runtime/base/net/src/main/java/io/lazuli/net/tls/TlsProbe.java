package io.lazuli.net.tls;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.slf4j.LoggerFactory;

/** Finds out whether TLS is why another node's cluster port does not let this node in. Blocks. */
public final class TlsProbe {

    private static final int TIMEOUT_MILLIS = 3_000;
    /** With TLS 1.3 a server refuses a client's certificate after the client has finished its handshake. */
    private static final int VERDICT_MILLIS = 1_000;
    private static final Set<Integer> ALERT_AND_HANDSHAKE = Set.of(0x15, 0x16);
    private static final String ALL_AT_ONCE = "; set lazuli.tls.nodes alike on all nodes, and start them after all have stopped";

    private TlsProbe() {}

    /**
     * One sentence for people. Empty if the port does not answer, or if TLS is not the obstacle.
     *
     * @param own empty if this node speaks plain TCP
     */
    public static Optional<String> obstacle(HostPort other, Optional<NodeTls> own) {
        try {
            if (speaksTls(other)) {
                return own.isPresent() ? refusal(other, own.get())
                        : Optional.of("the node at " + other + " speaks TLS between nodes, and this one does not" + ALL_AT_ONCE);
            }
            return own.map(tls -> "the node at " + other + " speaks no TLS between nodes, and this one requires it"
                    + ALL_AT_ONCE);
        } catch (IOException e) {
            LoggerFactory.getLogger(TlsProbe.class).debug("{} does not answer: {}", other, e.toString());
            return Optional.empty();
        }
    }

    /** A plain port hangs up on the first message of a handshake. */
    private static boolean speaksTls(HostPort other) throws IOException {
        SSLEngine engine = KeyStores.context(Optional.empty(), Trust.PUBLIC_ROOTS).createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        try (Socket socket = connect(other)) {
            socket.getOutputStream().write(hello.array(), 0, hello.position());
            try {
                return ALERT_AND_HANDSHAKE.contains(socket.getInputStream().read());
            } catch (SocketException reset) {
                return false;
            }
        }
    }

    private static Optional<String> refusal(HostPort other, NodeTls own) throws IOException {
        try (Socket plain = connect(other); SSLSocket socket = own.layer(plain, Optional.of(other.host()))) {
            try {
                socket.startHandshake();
                socket.setSoTimeout(VERDICT_MILLIS);
                if (socket.getInputStream().read() >= 0) {
                    return Optional.empty();
                }
            } catch (SocketTimeoutException accepted) {
                return Optional.empty();
            } catch (IOException e) {
                if (e.getCause() instanceof CertificateException refused) {
                    return Optional.of("this node refuses the node at " + other + ": " + refused.getMessage()
                            + "; 'lazuli certs list' shows what each node should have");
                }
            }
            return Optional.of("the node at " + other + " refuses the certificate of this node, which may be revoked, expired or "
                    + "of another CA; 'lazuli certs add' makes a new one");
        }
    }

    private static Socket connect(HostPort other) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(new InetSocketAddress(other.host(), other.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
