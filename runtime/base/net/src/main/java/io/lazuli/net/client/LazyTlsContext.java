package io.lazuli.net.client;

import io.lazuli.net.certificate.KeyStores;
import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** A client's context that sets up the JDK's TLS at its first use, since that takes long in a new JVM. Any thread. */
final class LazyTlsContext extends SSLContextSpi {

    private final Trust trust;
    private SSLContext context;

    private LazyTlsContext(Trust trust) {
        this.trust = trust;
    }

    static SSLContext of(Trust trust) {
        return new SSLContext(new LazyTlsContext(trust), null, "TLS") { };
    }

    private synchronized SSLContext context() {
        if (context == null) {
            context = KeyStores.context(Optional.empty(), trust);
        }
        return context;
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trusts, SecureRandom random) throws KeyManagementException {
        throw new KeyManagementException("this context is initialized already");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return context().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return context().createSSLEngine(host, port);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return context().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return context().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return context().getClientSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return context().getServerSessionContext();
    }
}
