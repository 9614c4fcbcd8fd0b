package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Settings;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;

/** Calls webhooks. Of an answer it reads only the head, and it passes on only the status. */
@Service
final class Webhooks {

    /** For a whole call: the lookup, the connection, the request and the head of the answer. */
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);
    private static final Http1Config BOUNDED_HEAD = Http1Config.custom().setMaxHeaderCount(100).setMaxLineLength(8_192).build();
    private static final String NOT_ALLOWED = "The webhook's address is not public. The operator can list it in the setting "
            + AddressGuard.SETTING + ".";

    enum Kind { DELIVERED, TRY_AGAIN, REFUSED }

    /** @param text a sentence that all members may read */
    record Result(Kind kind, String text) {}

    private static final class NotAllowed extends UnknownHostException {}

    private final AddressGuard guard;
    private final Clock clock;
    private final Duration timeout;

    @Autowired
    Webhooks(Settings settings, Clock clock) {
        this(new AddressGuard(settings.find(AddressGuard.SETTING).orElse("")), clock, TIMEOUT);
    }

    Webhooks(AddressGuard guard, Clock clock, Duration timeout) {
        this.guard = guard;
        this.clock = clock;
        this.timeout = timeout;
    }

    /** Tells an owner early what cannot work. What a name leads to is judged at each call. @throws Refusal */
    void check(String address) {
        URI uri = parse(address);
        Network.parse(uri.getHost().replaceAll("[\\[\\]]", "")).ifPresent(literal -> {
            if (!guard.allows(uri.getHost(), literal.base(), port(uri), ownAddresses())) {
                throw Refusal.invalid(NOT_ALLOWED);
            }
        });
    }

    private static URI parse(String address) {
        try {
            URI uri = new URI(new URI(address).toASCIIString());
            if (uri.getRawUserInfo() != null) {
                throw Refusal.invalid("A webhook's address cannot have a user or a password before its host.");
            }
            if (uri.getHost() == null || !Objects.toString(uri.getScheme()).matches("(?i)https?") || uri.getPort() == 0
                    || uri.getPort() > AddressGuard.MAX_PORT) {
                throw Refusal.invalid("A webhook needs an address such as https://example.org/hook.");
            }
            return uri;
        } catch (URISyntaxException e) {
            throw Refusal.invalid("The webhook's address cannot be read: " + e.getReason() + ".");
        }
    }

    private static int port(URI uri) {
        return uri.getPort() > 0 ? uri.getPort() : uri.getScheme().equalsIgnoreCase("https") ? 443 : 80;
    }

    /** @param id is the same for all attempts */
    Result post(String address, String id, String body, String secret) throws InterruptedException {
        URI uri = parse(address);
        long now = clock.instant().getEpochSecond();
        HttpPost request = new HttpPost(uri);
        request.setHeader("Idempotency-Key", id);
        request.setHeader("webhook-id", id);
        request.setHeader("webhook-timestamp", now);
        request.setHeader("webhook-signature", Signature.of(secret, id, now, body));
        request.setEntity(new StringEntity(body, ContentType.APPLICATION_JSON));
        CloseableHttpClient client = client(port(uri));
        // A lookup cannot be interrupted, so the call has a thread of its own.
        FutureTask<Integer> status = new FutureTask<>(() -> client.executeOpen(null, request, null).getCode());
        try {
            Thread.ofVirtual().start(status);
            return answered(status.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return new Result(Kind.TRY_AGAIN, "The webhook did not answer within " + timeout.toSeconds() + " seconds.");
        } catch (ExecutionException e) {
            LOG.warn("The webhook {} to {} has failed: {}", id, uri.getHost(), e.getCause().getClass().getName());
            return failed(e.getCause());
        } finally {
            // This cuts the connection. To close the answer would read all of its body.
            request.cancel();
            status.cancel(true);
            client.close(CloseMode.IMMEDIATE);
        }
    }

    private static Result answered(int status) {
        Kind kind = status / 100 == 2 ? Kind.DELIVERED
                : status == 408 || status == 429 || status >= 500 ? Kind.TRY_AGAIN : Kind.REFUSED;
        return new Result(kind, "The webhook answered " + status + (status / 100 == 3 ? ". Redirects are not followed." : "."));
    }

    /** The message of a failure can quote the address or the answer, so none is passed on. */
    private static Result failed(Throwable failure) {
        return switch (failure) {
            case NotAllowed e -> new Result(Kind.REFUSED, NOT_ALLOWED);
            case UnknownHostException e -> new Result(Kind.TRY_AGAIN, "The webhook's host was not found.");
            case SSLException e -> new Result(Kind.TRY_AGAIN, "No secure connection to the webhook could be made.");
            default -> new Result(Kind.TRY_AGAIN, "The webhook could not be reached, or its answer could not be read.");
        };
    }

    /** Each call has its own client, so no connection outlives the decision that allowed it. */
    private CloseableHttpClient client(int port) {
        return HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create().setDnsResolver(resolver(port))
                        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder().http1Config(BOUNDED_HEAD).build())
                        .build())
                .setRoutePlanner(new DefaultRoutePlanner(null)).setUserAgent("team-site").disableRedirectHandling()
                .disableCookieManagement().disableAutomaticRetries().disableContentCompression().build();
    }

    /** The client connects only to what this returns, also for a host that is written as an address. */
    private DnsResolver resolver(int port) {
        return new DnsResolver() {
            @Override
            public InetAddress[] resolve(String host) throws UnknownHostException {
                List<InetAddress> own = ownAddresses();
                InetAddress[] allowed = Stream.of(InetAddress.getAllByName(host))
                        .filter(address -> guard.allows(host, address, port, own)).toArray(InetAddress[]::new);
                if (allowed.length == 0) {
                    throw new NotAllowed();
                }
                return allowed;
            }

            @Override
            public String resolveCanonicalHostname(String host) {
                return host;
            }
        };
    }

    private static List<InetAddress> ownAddresses() {
        try {
            return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList();
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }
}
