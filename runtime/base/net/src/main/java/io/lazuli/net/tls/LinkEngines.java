package io.lazuli.net.tls;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.certificate.Identity;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS of links to relays, for one generation of {@link NodeTls}. Its socket never ends one direction alone, so it can have
 * the native engine. Any thread.
 */
public final class LinkEngines {

    /** A caller asks for a link by this name, because the relay must choose its engine before the handshake. */
    public static final String SERVER_NAME = "link.lazuli.invalid";
    /** The protocol of a link that also carries connections to TCP ports. */
    public static final String WITH_TCP = "lazuli-link/2";
    /** A relay agrees by one of these protocols of ALPN, the best first. One without links names none. */
    public static final List<String> PROTOCOLS = List.of(WITH_TCP, "lazuli-link/1");

    private static final Logger LOG = LoggerFactory.getLogger(LinkEngines.class);

    private final SslContext server;
    private final SslContext client;
    private final Executor threads;

    private LinkEngines(Identity own, PeerTrust trust, SslProvider provider, Executor threads) {
        this.threads = threads;
        server = build(SslContextBuilder.forServer(own.key(), own.chainArray()).clientAuth(ClientAuth.REQUIRE), trust, provider);
        // PeerTrust compares the certificate with the host that was dialled. The library would take the server name.
        client = build(SslContextBuilder.forClient().keyManager(own.key(), own.chainArray())
                .endpointIdentificationAlgorithm(null), trust, provider);
    }

    /** It may load libraries, so it is not for event loops. */
    static LinkEngines of(Identity own, PeerTrust trust, boolean nativeEngine, Executor threads) {
        if (nativeEngine) {
            try {
                OpenSsl.ensureAvailability();
                return new LinkEngines(own, trust, SslProvider.OPENSSL, threads);
            } catch (UncheckedIOException | UnsatisfiedLinkError e) {
                LOG.info("the JDK encrypts for relays, because BoringSSL cannot: {}", e.toString());
            }
        }
        return new LinkEngines(own, trust, SslProvider.JDK, threads);
    }

    /** The garbage collector frees a native context, when its last connection has ended. */
    private static SslContext build(SslContextBuilder builder, PeerTrust trust, SslProvider provider) {
        try {
            // BoringSSL has fixed ciphers for TLS 1.3.
            SslContext context = builder.sslProvider(provider).trustManager(trust).protocols(NodeTls.PROTOCOL)
                    .ciphers(provider == SslProvider.JDK ? NodeTls.CIPHERS : null)
                    .applicationProtocolConfig(new ApplicationProtocolConfig(ApplicationProtocolConfig.Protocol.ALPN,
                            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT, PROTOCOLS))
                    .build();
            if (context.sessionContext() instanceof OpenSslSessionContext sessions) {
                sessions.setSessionCacheEnabled(false);
            }
            return context;
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }

    public SslHandler serverHandler(ByteBufAllocator allocator) {
        return server.newHandler(allocator, threads);
    }

    /** The peer's certificate must name the host of {@code relay}. */
    public SslHandler clientHandler(ByteBufAllocator allocator, HostPort relay) {
        SslHandler handler = client.newHandler(allocator, relay.host(), relay.port(), threads);
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(SERVER_NAME)));
        handler.engine().setSSLParameters(parameters);
        return handler;
    }
}
