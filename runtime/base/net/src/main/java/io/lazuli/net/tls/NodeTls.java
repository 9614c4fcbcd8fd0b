package io.lazuli.net.tls;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.KeyProof;
import io.lazuli.net.certificate.KeyStores;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mutual TLS between nodes, for all their ports. New connections use the newest files. An open connection outlives its
 * certificate, but not its revocation. Any thread.
 */
public final class NodeTls {

    /** What TLS adds to the time limit of a connection. A JVM that has just started computes slowly. */
    public static final long HANDSHAKE_ALLOWANCE_MILLIS = 2_000;

    static final String PROTOCOL = "TLSv1.3";
    static final List<String> CIPHERS = List.of("TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256");

    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

    /** Each has a context of its own, so no session of an earlier one is resumed. */
    private record Generation(NodeCredentials credentials, Set<String> revoked, PeerTrust trust, SSLContext context,
            AtomicReference<CompletionStage<Optional<LinkEngines>>> links) {

        static Generation of(NodeCredentials credentials, Set<String> revoked) {
            PeerTrust trust = new PeerTrust(credentials.authorities(), revoked);
            return new Generation(credentials, revoked, trust, KeyStores.context(Optional.of(credentials.identity()), trust),
                    new AtomicReference<>());
        }
    }

    /** The node at the other end of one connection. Close it when that ends. */
    public final class Peer implements AutoCloseable {

        private final X509Certificate certificate;
        private final Runnable abort;
        private final PeerTrust verifiedBy = current.trust();

        private Peer(X509Certificate certificate, Runnable abort) {
            this.certificate = certificate;
            this.abort = abort;
        }

        public boolean hasHost(String host) {
            return Certificates.covers(certificate, host);
        }

        /** A certificate of another tool names no node, and fits each. */
        public boolean mayBe(String node) {
            return Certificates.node(certificate).map(node::equals).orElse(true);
        }

        /** False if a new handshake might fail: files or revocations have changed since, or the certificate has expired. */
        public boolean isCurrent() {
            try {
                certificate.checkValidity();
                return verifiedBy.equals(current.trust());
            } catch (CertificateException expired) {
                return false;
            }
        }

        @Override
        public void close() {
            peers.remove(this);
        }
    }

    private final NetLimits limits;
    private final boolean nativeLinks;
    private final Executor handshakes = HandshakeThreads.named("node-handshake-");
    private final Set<Peer> peers = ConcurrentHashMap.newKeySet();
    private volatile Generation current;
    private volatile Set<String> allowedKeys = Set.of();

    public NodeTls(NodeCredentials credentials, NetLimits limits) {
        this(credentials, limits, true);
    }

    /** With {@code nativeLinks}, BoringSSL encrypts the links to relays where it can be loaded. */
    public NodeTls(NodeCredentials credentials, NetLimits limits, boolean nativeLinks) {
        this.nativeLinks = nativeLinks;
        this.limits = limits;
        this.current = Generation.of(credentials, Set.of());
    }

    public NetLimits limits() {
        return limits;
    }

    public NodeCredentials credentials() {
        return current.credentials();
    }

    /** The serial numbers that are refused. */
    public Set<String> revoked() {
        return current.revoked();
    }

    /** Computes handshakes, which would keep an event loop from its heartbeats. */
    public Executor handshakeThreads() {
        return handshakes;
    }

    synchronized void use(NodeCredentials credentials) {
        current = Generation.of(credentials, current.revoked());
    }

    /** Refuses these certificates too, and ends their connections. */
    public synchronized void revoke(Collection<String> serials) {
        if (current.revoked().containsAll(serials)) {
            return;
        }
        current = Generation.of(current.credentials(),
                Stream.concat(current.revoked().stream(), serials.stream()).collect(Collectors.toUnmodifiableSet()));
        for (Peer peer : peers) {
            if (current.trust().isRevoked(peer.certificate) && peers.remove(peer)) {
                LOG.warn("a connection ends, because the certificate {} is revoked", Certificates.serial(peer.certificate));
                peer.abort.run();
            }
        }
    }

    /**
     * Refuses every peer with another key, and ends its connections. This keeps out whoever has the key of a trusted CA.
     *
     * @param publicKeys as {@link KeyProof#text} gives them; none for no such limit
     */
    public synchronized void allowOnly(Set<String> publicKeys) {
        allowedKeys = Set.copyOf(publicKeys);
        for (Peer peer : peers) {
            if (!isAllowed(peer.certificate) && peers.remove(peer)) {
                LOG.warn("a connection ends, because no node has the key of {}", Certificates.serial(peer.certificate));
                peer.abort.run();
            }
        }
    }

    private boolean isAllowed(X509Certificate certificate) {
        Set<String> allowed = allowedKeys;
        return allowed.isEmpty() || allowed.contains(KeyProof.text(certificate.getPublicKey()));
    }

    public SSLEngine serverEngine() {
        SSLEngine engine = current.context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setSSLParameters(parameters());
        return engine;
    }

    /** @param host that the peer's certificate must name */
    public SSLEngine clientEngine(String host, int port) {
        SSLEngine engine = current.context().createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(parameters());
        return engine;
    }

    /** They are made at first need, on another thread. The result is empty if that has failed. */
    public CompletionStage<Optional<LinkEngines>> linkEngines() {
        Generation generation = current;
        CompletableFuture<Optional<LinkEngines>> first = new CompletableFuture<>();
        if (generation.links().compareAndSet(null, first)) {
            first.completeAsync(() -> linkEnginesOf(generation), handshakes);
        }
        return generation.links().get();
    }

    private Optional<LinkEngines> linkEnginesOf(Generation generation) {
        try {
            return Optional.of(LinkEngines.of(generation.credentials().identity(), generation.trust(), nativeLinks, handshakes));
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("each connection through a relay needs a handshake, because TLS for links cannot be set up", e);
            return Optional.empty();
        }
    }

    /**
     * TLS over a connected socket. The handshake has not begun.
     *
     * @param host that was dialled; empty if the peer has connected
     */
    SSLSocket layer(Socket plain, Optional<String> host) throws IOException {
        SSLSocketFactory sockets = current.context().getSocketFactory();
        SSLSocket socket = (SSLSocket) (host.isPresent() ? sockets.createSocket(plain, host.get(), plain.getPort(), true)
                : sockets.createSocket(plain, null, true));
        socket.setSSLParameters(parameters());
        return socket;
    }

    /**
     * To be called after each handshake, because a resumed session passes no trust manager.
     *
     * @param host that was dialled; empty if the peer has connected
     * @param abort ends the connection, on any thread and without blocking
     */
    public Peer verify(SSLSession session, Optional<String> host, Runnable abort) throws SSLPeerUnverifiedException {
        X509Certificate[] chain = Stream.of(session.getPeerCertificates()).map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
        Peer peer = new Peer(chain[0], abort);
        // Before the check: either that sees a revocation, or the revocation sees this peer.
        peers.add(peer);
        try {
            if (!isAllowed(chain[0])) {
                throw new CertificateException("no node has the key of this certificate, and the CA is being replaced");
            }
            current.trust().check(chain, host);
            return peer;
        } catch (CertificateException e) {
            peer.close();
            throw new SSLPeerUnverifiedException(e.getMessage());
        }
    }

    private static SSLParameters parameters() {
        SSLParameters parameters = new SSLParameters(CIPHERS.toArray(String[]::new), new String[] {PROTOCOL});
        parameters.setNeedClientAuth(true);
        return parameters;
    }
}
