package io.lazuli.host.queue;

import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.StorageAccess;
import io.lazuli.host.log.CurrentRequest;
import io.lazuli.kernel.Clock;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.security.HttpDates;
import io.lazuli.security.SharedKeyScheme;
import io.lazuli.security.SharedKeySigner;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.storage.client.BoundedBody;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * Sends requests of roles to the queue service, signed with the account's key; one per process, shared by its instances.
 * What is busy, cannot be reached or does not answer is tried again with a growing back-off for {@code retry-for},
 * at the next endpoint where there are several. Bounded by its callers: one request per role thread, which waits for it.
 */
public final class QueueClient {

    /** 32 messages of 64 KiB, every byte escaped, and then some. */
    static final int MAX_RESPONSE_BYTES = 16 << 20;

    private static final String VERSION = "2021-12-02";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Set<Integer> RETRIED = Set.of(408, 429, 500, 502, 503, 504);
    private static final int FORBIDDEN = 403;
    /** Of a date with seconds, which was on its way. A service forgives 15 minutes. */
    private static final long CLOCKS_AGREE_MILLIS = 60_000;

    private static final CompletableFuture<Void> NEVER = new CompletableFuture<>();

    private final StorageAccess access;
    private final QueueSettings settings;
    private final SharedKeySigner signer;
    private final Clock machine;
    private volatile int preferred;
    /** By how much the service's clock is ahead of this machine's, which may be wrong; learned when a signature was refused. */
    private volatile long serviceAheadMillis;

    /** Made when the first role asks for a queue: many never do. */
    private static final class Http {
        static final HttpClient CLIENT = builder().sslContext(trustingNobody()).sslParameters(new SSLParameters()).build();

        /** A client wants a context also for plain HTTP, and the default one reads every root certificate. */
        private static SSLContext trustingNobody() {
            try {
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(new KeyManager[0], new TrustManager[0], null);
                return context;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every JDK has TLS", e);
            }
        }
    }

    private static final class Https {
        static final HttpClient CLIENT = builder().build();
    }

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .executor(Executors.newVirtualThreadPerTaskExecutor());
    }

    public QueueClient(StorageAccess access, QueueSettings settings) {
        this(access, settings, Clock.system());
    }

    QueueClient(StorageAccess access, QueueSettings settings, Clock machine) {
        this.access = access;
        this.settings = settings;
        this.machine = machine;
        this.signer = new SharedKeySigner(access.account(), SigningKey.ofBase64(access.accountKey()), SharedKeyScheme.SHARED_KEY, new Clock() {
            @Override
            public long epochMillis() {
                return machine.epochMillis() + serviceAheadMillis;
            }

            @Override
            public long nanos() {
                return machine.nanos();
            }
        });
    }

    public StorageAccess access() {
        return access;
    }

    /**
     * @param stopped ends what waits for messages
     * @throws IllegalArgumentException if no queue can have this name
     */
    public RoleQueue queue(String name, CompletableFuture<Void> stopped) {
        QueueOptions.checkName(name, "");
        return new HttpRoleQueue(name, this, stopped);
    }

    /**
     * Blocks until there is an answer that is final, whatever its status, or none within {@code retry-for}.
     *
     * @param resource what follows the account in the path, with its query
     * @param body empty for none
     */
    HttpResponse<byte[]> send(String method, String resource, byte[] body) {
        return send(method, resource, body, Duration.ZERO, NEVER).orElseThrow();
    }

    /**
     * Gets what the service may take its time for.
     *
     * @param maxWait what each try may last longer than others
     * @return empty if {@code givenUp} was completed before there was an answer
     */
    Optional<HttpResponse<byte[]>> sendPatiently(String resource, Duration maxWait, CompletableFuture<Void> givenUp) {
        return send("GET", resource, new byte[0], maxWait, givenUp);
    }

    private Optional<HttpResponse<byte[]>> send(
            String method, String resource, byte[] body, Duration maxWait, CompletableFuture<Void> givenUp) {
        long giveUpAt = System.nanoTime() + maxWait.toNanos() + TimeUnit.MILLISECONDS.toNanos(settings.retryForMillis());
        long backoffMillis = settings.minBackoffMillis();
        while (!givenUp.isDone()) {
            boolean lastTry = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoffMillis) >= giveUpAt;
            int endpoint = preferred;
            try {
                URI uri = URI.create(access.queueEndpoints().get(endpoint) + "/" + resource);
                Optional<HttpResponse<byte[]>> response = sendOnce(uri, method, body, maxWait, givenUp);
                if (lastTry || response.isEmpty() || !again(response.get())) {
                    return response;
                }
            } catch (IOException e) {
                preferred = (endpoint + 1) % access.queueEndpoints().size();
                if (lastTry) {
                    throw new RoleStorageException(0, "", "the queue service cannot be reached: " + e, e);
                }
            }
            pause(Duration.ofMillis(backoffMillis), givenUp);
            backoffMillis = Math.min(2 * backoffMillis, settings.maxBackoffMillis());
        }
        return Optional.empty();
    }

    private boolean again(HttpResponse<byte[]> response) {
        return RETRIED.contains(response.statusCode()) || response.statusCode() == FORBIDDEN && learnedTime(response);
    }

    /** Whether the service has another time than it was told, so that the same request may be taken with the right one. */
    private boolean learnedTime(HttpResponse<byte[]> refusal) {
        OptionalLong date = HttpDates.parse(refusal.headers().firstValue("Date").orElse(""));
        long aheadMillis = date.orElse(machine.epochMillis() + serviceAheadMillis) - machine.epochMillis();
        if (Math.abs(aheadMillis - serviceAheadMillis) <= CLOCKS_AGREE_MILLIS) {
            return false;
        }
        serviceAheadMillis = aheadMillis;
        return true;
    }

    private Optional<HttpResponse<byte[]>> sendOnce(
            URI uri, String method, byte[] body, Duration maxWait, CompletableFuture<Void> givenUp) throws IOException {
        Map<String, String> headers = new LinkedHashMap<>(CurrentRequest.traceHeaders());
        headers.put("x-ms-version", VERSION);
        if (body.length > 0) {
            headers.put("Content-Type", "application/xml");
            headers.put("Content-Length", Integer.toString(body.length));
        }
        Duration timeout = Duration.ofMillis(settings.requestTimeoutMillis()).plus(maxWait);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .timeout(timeout)
                .method(method, body.length > 0 ? BodyPublishers.ofByteArray(body) : BodyPublishers.noBody());
        signer.sign(StorageService.QUEUE, method, uri, headers).forEach((name, value) -> {
            if (!name.equalsIgnoreCase("Content-Length")) {
                request.header(name, value);
            }
        });
        HttpClient client = uri.getScheme().equalsIgnoreCase("https") ? Https.CLIENT : Http.CLIENT;
        return await(client.sendAsync(request.build(), info -> new BoundedBody(MAX_RESPONSE_BYTES)), timeout, givenUp);
    }

    /** The client's own timeout ends with the headers; this one covers the body. */
    private static Optional<HttpResponse<byte[]>> await(
            CompletableFuture<HttpResponse<byte[]>> response, Duration timeout, CompletableFuture<Void> givenUp) throws IOException {
        try {
            CompletableFuture.anyOf(response, givenUp).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return response.isDone() ? Optional.of(response.get()) : Optional.empty();
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }

    /** Returns early when {@code givenUp} is completed. */
    void pause(Duration duration, CompletableFuture<Void> givenUp) {
        try {
            givenUp.get(duration.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The usual end.
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private static RoleStorageException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new RoleStorageException(0, "", "interrupted while waiting for the queue service", e);
    }
}
