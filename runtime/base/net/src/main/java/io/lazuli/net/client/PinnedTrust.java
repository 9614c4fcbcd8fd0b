package io.lazuli.net.client;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.JoinToken;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Accepts only a node whose chain has the pinned CA. A web server of that CA is no node. */
public final class PinnedTrust extends X509ExtendedTrustManager {

    /** A client that asks for this name gets the node's own certificate, whatever others the port has. */
    public static final String NODE_SERVER_NAME = "node.lazuli.invalid";

    private final String pin;

    /** @param pin as {@link JoinToken#pinOf} gives it */
    public PinnedTrust(String pin) {
        this.pin = pin;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        X509Certificate pinned = Stream.of(chain).skip(1).filter(link -> JoinToken.pinOf(link).equals(pin)).findFirst()
                .orElseThrow(() -> new CertificateException("its certificate is not of the CA that the token names"));
        // The time is not judged: a wrong clock gets a message of its own afterwards.
        if (!Certificates.isIssuedBy(chain[0], pinned) || Certificates.node(chain[0]).isEmpty()) {
            throw new CertificateException("its certificate is not that of a node");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("only servers are checked here");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
