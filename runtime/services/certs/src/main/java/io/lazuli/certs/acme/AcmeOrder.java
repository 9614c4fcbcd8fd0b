package io.lazuli.certs.acme;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.PrivateKeys;
import io.lazuli.net.client.HttpClients;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Challenge;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.shredzone.acme4j.toolbox.JoseUtils;

/**
 * Orders one certificate (RFC 8555). The gateways answer its HTTP-01 challenge without being told of it. A wildcard takes the
 * DNS-01 challenge. Blocks.
 */
final class AcmeOrder {

    /** Of a whole order, beside the time of the DNS hook. The library's own limit does not cover the body of an answer. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration MIN_POLL_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_POLL_PAUSE = Duration.ofSeconds(10);

    private AcmeOrder() {}

    static AcmeState.Account newAccount(long nowMillis) {
        KeyPair keys = PrivateKeys.generate();
        return new AcmeState.Account(Base64.getEncoder().encodeToString(keys.getPublic().getEncoded()),
                Base64.getEncoder().encodeToString(keys.getPrivate().getEncoded()),
                Base64.getUrlEncoder().withoutPadding().encodeToString(JoseUtils.thumbprint(keys.getPublic())), nowMillis);
    }

    static Identity place(AcmeSettings settings, Trust trust, AcmeState.Account account, String host)
            throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
        Optional<DnsHook> hook = settings.dnsHook().filter(any -> Certificates.isWildcard(host));
        Duration timeout = TIMEOUT.plus(hook.map(DnsHook::maxDuration).orElse(Duration.ZERO));
        HttpClient http = HttpClients.blocking(List.of(settings.directory().toString()), trust).build();
        CompletableFuture<Void> over = new CompletableFuture<Void>()
                .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS);
        over.thenRun(http::shutdownNow);
        try {
            Session session = new Session(settings.directory(), new GenericAcmeProvider() {
                @Override
                public HttpClient createHttpClient(NetworkSettings ignored) {
                    return http;
                }
            });
            Order order = AcmeLogin.of(session, settings, keysOf(account)).newOrder().domain(host).create();
            for (Authorization authorization : order.getAuthorizations()) {
                authorize(authorization, host, hook);
            }
            awaitChange(order, Status.PENDING);
            KeyPair keys = PrivateKeys.generate();
            order.execute(keys);
            if (awaitChange(order, Status.PROCESSING) != Status.VALID) {
                throw refusal("the order", order.getStatus(), order.getError());
            }
            Identity identity = Identity.of(order.getCertificate().getCertificateChain(), keys.getPrivate());
            if (!Certificates.covers(identity.certificate(), host)) {
                throw new AcmeException("the server has sent a certificate for another name");
            }
            return identity;
        } catch (AcmeException | RuntimeException e) {
            if (over.isDone()) {
                throw new AcmeException("the order has not ended within " + timeout.toSeconds() + " s", e);
            }
            throw e;
        } finally {
            over.complete(null);
        }
    }

    private static void authorize(Authorization authorization, String host, Optional<DnsHook> hook)
            throws AcmeException, IOException, InterruptedException {
        if (authorization.getStatus() == Status.VALID) {
            return;
        }
        if (hook.isEmpty()) {
            validate(authorization, authorization.findChallenge(Http01Challenge.class)
                    .orElseThrow(() -> new AcmeException("the server offers no HTTP-01 challenge")));
            return;
        }
        Dns01Challenge challenge = authorization.findChallenge(Dns01Challenge.class)
                .orElseThrow(() -> new AcmeException("the server offers no DNS-01 challenge"));
        // The name comes from the route and the value is a hash, so the server chooses no argument of the hook.
        String name = challenge.getRRName(host.substring("*.".length()));
        String value = challenge.getDigest();
        try {
            hook.get().present(name, value);
            validate(authorization, challenge);
        } finally {
            hook.get().cleanUp(name, value);
        }
    }

    private static void validate(Authorization authorization, Challenge challenge) throws AcmeException, InterruptedException {
        challenge.trigger();
        if (awaitChange(authorization, Status.PENDING) != Status.VALID) {
            throw refusal("the challenge", authorization.getStatus(),
                    authorization.findChallenge(challenge.getClass()).flatMap(Challenge::getError));
        }
    }

    /** The library's own waiting fails on a {@code Retry-After} that is past by this machine's clock. */
    private static Status awaitChange(PollableResource resource, Status from) throws AcmeException, InterruptedException {
        for (Duration pause = MIN_POLL_PAUSE; ; pause = Collections.min(List.of(pause.multipliedBy(2), MAX_POLL_PAUSE))) {
            Duration asked = resource.fetch().map(time -> Duration.between(Instant.now(), time)).orElse(Duration.ZERO);
            if (resource.getStatus() != from) {
                return resource.getStatus();
            }
            Thread.sleep(Math.clamp(asked.toMillis(), pause.toMillis(), MAX_POLL_PAUSE.toMillis()));
        }
    }

    private static AcmeException refusal(String what, Status status, Optional<Problem> problem) {
        return new AcmeException(what + " is " + status.name().toLowerCase(Locale.ROOT)
                + problem.map(told -> ": " + told).orElse(""));
    }

    private static KeyPair keysOf(AcmeState.Account account) throws GeneralSecurityException {
        KeyFactory factory = KeyFactory.getInstance("EC");
        return new KeyPair(factory.generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(account.publicKey()))),
                factory.generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(account.privateKey()))));
    }
}
