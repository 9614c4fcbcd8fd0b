package io.lazuli.net.tls;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.KeyStores;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/** Decides whether a certificate is that of a node of this cloud. Immutable. */
final class PeerTrust extends X509ExtendedTrustManager {

    /** For servers and for clients. The JDK would also take a certificate that names no purpose. */
    private static final List<String> PURPOSES = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

    private final X509ExtendedTrustManager roots;
    private final Set<String> revoked;

    PeerTrust(List<X509Certificate> authorities, Set<String> revoked) {
        this.roots = KeyStores.trusting(authorities);
        this.revoked = revoked;
    }

    /** @param host that was dialled; empty if the peer has connected */
    void check(X509Certificate[] chain, Optional<String> host) throws CertificateException {
        X509Certificate own = chain[0];
        String name = "the certificate" + Certificates.node(own).map(node -> " of " + node).orElse("");
        try {
            own.checkValidity();
            roots.checkClientTrusted(chain, own.getPublicKey().getAlgorithm());
        } catch (CertificateExpiredException | CertificateNotYetValidException e) {
            throw new CertificateException(name + " is valid only from " + own.getNotBefore().toInstant() + " to "
                    + own.getNotAfter().toInstant(), e);
        } catch (CertificateException e) {
            throw new CertificateException(name + " is no valid one of the cloud's CA for a node", e);
        }
        if (own.getExtendedKeyUsage() == null || !own.getExtendedKeyUsage().containsAll(PURPOSES)) {
            throw new CertificateException(name + " is not for both servers and clients");
        }
        if (isRevoked(own)) {
            throw new CertificateException(name + " is revoked");
        }
        if (host.isPresent() && !Certificates.covers(own, host.get())) {
            throw new CertificateException(name + " is for " + Certificates.names(own) + ", not for " + host.get());
        }
    }

    boolean isRevoked(X509Certificate certificate) {
        return revoked.contains(Certificates.serial(certificate));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain, Optional.empty());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        check(chain, Optional.empty());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        check(chain, Optional.empty());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("the host that was dialled is not known");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        check(chain, Optional.of(((SSLSocket) socket).getHandshakeSession().getPeerHost()));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        check(chain, Optional.of(engine.getPeerHost()));
    }

    /** None are named, so a stranger learns nothing of them and a node presents the one certificate that it has. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
