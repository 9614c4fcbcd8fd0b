package io.lazuli.net.tls;

import io.lazuli.kernel.Clock;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.client.PinnedTrust;
import io.lazuli.net.client.Trust;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificates that a node shows to clients, on all its ports. New handshakes get the newest. Any thread. */
public final class ServerCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(ServerCertificates.class);
    /** Clients choose the names, so they must not decide how much is kept. */
    private static final int MAX_CACHED = 1_024;
    private static final Duration REISSUE_BEFORE = Duration.ofDays(30);
    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");
    /** Those with forward secrecy and authenticated encryption. */
    private static final List<String> CIPHERS = List.of(
            "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
    /** Of all clients of one certificate. */
    private static final int MAX_SESSIONS = 4_096;
    private static final Pattern ACME_TOKEN = Pattern.compile("[A-Za-z0-9_-]{16,256}");

    private record ContextKey(List<X509Certificate> chain, List<String> protocols, boolean nativeEngine) {}

    private final boolean nativeEngine;
    private final Clock clock;
    private final Executor handshakes = HandshakeThreads.named("client-handshake-");
    private final SequencedMap<String, Identity> issued = new LinkedHashMap<>();
    private final SequencedMap<ContextKey, SslContext> contexts = new LinkedHashMap<>();
    private volatile CertificateChoice choice = CertificateChoice.NONE;
    private volatile Supplier<Set<String>> routedHosts = Set::of;
    private volatile Predicate<String> isCloudName = host -> false;
    private volatile boolean awaitsOrdered;
    private volatile Set<String> renewedHosts = Set.of();
    private volatile Optional<String> acmeThumbprint = Optional.empty();

    ServerCertificates(boolean nativeEngine, Clock clock) {
        this.nativeEngine = nativeEngine;
        this.clock = clock;
    }

    /** Computes handshakes, so that they hold up no request. */
    public Executor handshakeThreads() {
        return handshakes;
    }

    synchronized void useFiles(List<Identity> configured, Optional<Issuer> issuer, Optional<Identity> node) {
        choice = new CertificateChoice(configured, choice.ordered(), issuer, node);
        issued.clear();
    }

    /**
     * Replaces what ACME has given.
     *
     * @param renewed the hosts whose certificates the cloud renews. The end of the others is no news
     * @param thumbprint of the cloud's account (RFC 8555, 8.1)
     */
    public synchronized void useOrdered(Map<String, Identity> byHost, Set<String> renewed, String thumbprint) {
        renewedHosts = Set.copyOf(renewed);
        choice = new CertificateChoice(choice.configured(), Map.copyOf(byHost), choice.issuer(), choice.node());
        acmeThumbprint = Optional.of(thumbprint);
    }

    /** @param hosts those that the gateway routes, with the wildcards. Each handshake asks for them */
    public void useRoutes(Supplier<Set<String>> hosts) {
        routedHosts = hosts;
    }

    /** @param names those of the cloud itself. What ACME has given for them is shown at no port of a deployment */
    public void reserveOrdered(Predicate<String> names) {
        isCloudName = names;
    }

    /** Says whether certificates of ACME may be stored that this node has not read yet. */
    public void awaitOrdered(boolean awaited) {
        awaitsOrdered = awaited;
    }

    /** False while clients of some host would get the wrong certificate, because the right one is on its way. */
    public boolean isComplete() {
        return !awaitsOrdered;
    }

    /** Those of ACME that are still needed, by their hosts' order. */
    List<Identity> renewed() {
        return renewedHosts.stream().sorted().map(choice.ordered()::get).filter(Objects::nonNull).toList();
    }

    public Map<String, Identity> ordered() {
        return choice.ordered();
    }

    /** Whether {@code lazuli.tls.certificates} has one for this host. Its owner renews that. */
    public boolean isConfigured(String host) {
        return choice.configured().stream().anyMatch(identity -> Certificates.covers(identity.certificate(), host));
    }

    /** The answer to an HTTP-01 challenge. It needs no state, so every edge has it, and it helps only the cloud's account. */
    public Optional<String> answerChallenge(String host, String token) {
        return acmeThumbprint.filter(known -> ACME_TOKEN.matcher(token).matches() && !isConfigured(host))
                .map(thumbprint -> token + "." + thumbprint);
    }

    /**
     * For one handshake. It may sign a certificate or load libraries, so it is not for event loops.
     *
     * @param asked the name that the client has asked for, or else the address that it has reached
     * @param protocols that ALPN may agree on, the preferred one first; empty for none
     */
    public SslContext contextFor(String asked, List<String> protocols) throws SSLException {
        String host;
        try {
            host = Certificates.normalized(asked);
        } catch (IllegalArgumentException malformed) {
            host = "";
        }
        return contextOf(choose(host).orElseThrow(() -> new SSLException("this node has no certificate")), protocols,
                nativeEngine);
    }

    /**
     * For a port whose bytes a deployment chooses. It never has a fallback or the node's own certificate. The JDK encrypts,
     * because Netty's native engine ends both directions at the first closing alert. Not for event loops.
     *
     * @param reservedHosts for none of which the certificate may be valid
     */
    public Optional<SslContext> contextOnlyFor(String host, Set<String> reservedHosts) throws SSLException {
        Instant now = Instant.ofEpochMilli(clock.epochMillis());
        CertificateChoice known = choice;
        Predicate<Identity> usable = identity -> !known.node().map(Identity::chain).equals(Optional.of(identity.chain()))
                && !(isCloudName.test(host) && identity.equals(known.ordered().get(host)))
                && reservedHosts.stream().noneMatch(reserved -> Certificates.covers(identity.certificate(), reserved));
        Optional<Identity> chosen = Certificates.isWildcard(host) ? Optional.empty()
                : known.givenOnlyFor(host, now, usable).or(() -> issue(host, now).filter(usable));
        return chosen.isEmpty() ? Optional.empty() : Optional.of(contextOf(chosen.get(), List.of(), false));
    }

    Optional<Identity> choose(String host) {
        Instant now = Instant.ofEpochMilli(clock.epochMillis());
        CertificateChoice known = choice;
        if (host.equals(PinnedTrust.NODE_SERVER_NAME)) {
            return known.node();
        }
        Set<String> routed = routedHosts.get();
        return known.given(host, now, routed)
                .or(() -> Certificates.isWildcard(host) ? Optional.empty() : issue(known.nameToIssue(host, routed), now))
                .or(() -> known.fallback(host));
    }

    private synchronized Optional<Identity> issue(String host, Instant now) {
        return choice.issuer().filter(issuer -> !host.isEmpty() && issuer.permits(host)).map(issuer -> {
            Identity kept = issued.get(host);
            boolean lasts = kept != null && kept.isValidAt(now) && kept.isValidAt(now.plus(REISSUE_BEFORE));
            return keep(issued, host, lasts ? kept : issuer.issueToServer(host, now));
        });
    }

    private synchronized SslContext contextOf(Identity identity, List<String> protocols, boolean natively) throws SSLException {
        ContextKey key = new ContextKey(identity.chain(), protocols, natively);
        SslContext context = contexts.get(key);
        if (context == null) {
            if (contexts.isEmpty() && natively && !OpenSsl.isAvailable()) {
                LOG.info("the JDK encrypts for clients, because BoringSSL cannot be loaded: {}",
                        OpenSsl.unavailabilityCause().toString());
            }
            // The garbage collector frees a native context, when its last connection has ended.
            context = SslContextBuilder.forServer(identity.key(), identity.chainArray())
                    .sslProvider(natively && OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                    .trustManager(Trust.PUBLIC_ROOTS).sessionCacheSize(MAX_SESSIONS)
                    .applicationProtocolConfig(protocols.isEmpty() ? null : new ApplicationProtocolConfig(
                            ApplicationProtocolConfig.Protocol.ALPN,
                            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT, protocols))
                    .protocols(PROTOCOLS).ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE).build();
        }
        return keep(contexts, key, context);
    }

    /** Forgets the one that was used longest ago. */
    private static <K, V> V keep(SequencedMap<K, V> cache, K key, V value) {
        cache.putLast(key, value);
        if (cache.size() > MAX_CACHED) {
            cache.pollFirstEntry();
        }
        return value;
    }
}
