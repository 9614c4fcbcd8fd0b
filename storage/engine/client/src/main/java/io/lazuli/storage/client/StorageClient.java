package io.lazuli.storage.client;

import io.lazuli.net.client.DirectHttpClient;
import io.lazuli.net.client.HttpClients;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Signs requests and sends them to a service that speaks Azure's storage protocol. Each new try goes to the next endpoint, and
 * later requests pass over one that could not be reached. Its callers bound it: each waits for its request. Any thread.
 */
public final class StorageClient implements AutoCloseable {

    /** The version of the protocol, for requests and signatures. */
    static final String VERSION = "2021-12-02";

    private static final String CONTENT_LENGTH = "Content-Length";

    /** One try. It is empty if it was given up. */
    private interface Attempt {
        Optional<StorageAnswer> at(String endpoint) throws IOException, InterruptedException;
    }

    private final List<String> endpoints;
    private final Credential credential;
    private final Duration connectTimeout;
    private final int maxAnswerBytes;
    private final Executor executor;
    private Trust trust = Trust.PUBLIC_ROOTS;
    private final ReentrantLock making = new ReentrantLock();
    /** Made for the first request, because many role hosts never send one. */
    private volatile HttpClient http;
    /** Null unless it is {@link #onCallingThreads}. */
    private DirectHttpClient direct;
    private volatile int preferred;
    /** Whose connections it uses. */
    private StorageClient owner = this;

    /** Each endpoint is a URL without a slash at its end, such as {@code http://host:10001/account}. */
    public StorageClient(List<String> endpoints, Credential credential, Duration connectTimeout, int maxAnswerBytes) {
        this(endpoints, credential, connectTimeout, maxAnswerBytes, Executors.newVirtualThreadPerTaskExecutor());
    }

    /** @param executor runs the steps of each exchange, among them the reading of a request's body */
    public StorageClient(
            List<String> endpoints, Credential credential, Duration connectTimeout, int maxAnswerBytes, Executor executor) {
        this.executor = executor;
        this.endpoints = List.copyOf(endpoints);
        this.credential = credential;
        this.connectTimeout = connectTimeout;
        this.maxAnswerBytes = maxAnswerBytes;
    }

    /** Whom it believes besides the JVM's roots. To be called before the first request. */
    public StorageClient trusting(Trust servers) {
        trust = servers;
        return this;
    }

    /**
     * Makes each request cheaper, but for those that pass a proxy, stream their body or can be given up. To be called after
     * {@link #trusting} and before the first request. It needs HttpCore on the class path.
     */
    public StorageClient onCallingThreads() {
        if (endpoints.stream().map(URI::create).allMatch(DirectHttpClient::reaches)) {
            direct = new DirectHttpClient(trust, connectTimeout, maxAnswerBytes);
        }
        return this;
    }

    /** A client with another credential, which shares the connections of this one and needs no closing. */
    public StorageClient signedBy(Credential other) {
        StorageClient client = new StorageClient(endpoints, other, connectTimeout, maxAnswerBytes, executor);
        client.owner = owner;
        return client;
    }

    /**
     * Returns the last answer, whatever its status.
     *
     * @param timeout for each try, until its answer begins. The body must not stand still for so long either.
     * @throws IOException if the last try got no answer
     */
    public StorageAnswer send(StorageRequest request, Duration timeout, Retries retries)
            throws IOException, InterruptedException {
        return send(endpoint -> request, timeout, retries);
    }

    /** The same, but empty if {@code givenUp} is completed before there is an answer. */
    public Optional<StorageAnswer> send(
            StorageRequest request, Duration timeout, Retries retries, CompletableFuture<?> givenUp)
            throws IOException, InterruptedException {
        return tryInTurn(endpoint -> exchange(httpRequest(endpoint, request, timeout), timeout, givenUp), retries, givenUp);
    }

    /** As the first, for a request that names the endpoint to which it goes, as a copy within the service does. */
    public StorageAnswer send(Function<String, StorageRequest> requestAt, Duration timeout, Retries retries)
            throws IOException, InterruptedException {
        return tryInTurn(endpoint -> exchange(endpoint, requestAt.apply(endpoint), timeout), retries, new CompletableFuture<>())
                .orElseThrow();
    }

    private Optional<StorageAnswer> tryInTurn(Attempt attempt, Retries retries, CompletableFuture<?> givenUp)
            throws IOException, InterruptedException {
        long firstNanos = System.nanoTime();
        int endpoint = preferred;
        for (int tries = 1; !givenUp.isDone(); tries++) {
            boolean last = !retries.allowsAnother(tries, Duration.ofNanos(System.nanoTime() - firstNanos));
            int next = (endpoint + 1) % endpoints.size();
            try {
                Optional<StorageAnswer> answer = attempt.at(endpoints.get(endpoint));
                if (last || answer.filter(retries.repeated().or(credential::learnsFrom)).isEmpty()) {
                    return answer;
                }
            } catch (IOException e) {
                preferred = next;
                if (last) {
                    throw e;
                }
            } catch (UncheckedIOException unsigned) {
                if (last) {
                    throw unsigned.getCause();
                }
            }
            endpoint = next;
            pause(retries.backoff().delay(tries), givenUp);
        }
        return Optional.empty();
    }

    /** Waits so long, or until {@code givenUp} is completed. */
    public static void pause(Duration duration, CompletableFuture<?> givenUp) throws InterruptedException {
        try {
            isDoneWithin(duration, givenUp);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private Credential.Signed signed(String endpoint, StorageRequest request) {
        Map<String, String> headers = new HashMap<>(request.headers());
        headers.put("x-ms-version", VERSION);
        if (request.body().contentLength() > 0) {
            headers.put(CONTENT_LENGTH, Long.toString(request.body().contentLength()));
        }
        return credential.sign(request.method(), URI.create(endpoint + request.resource()), headers);
    }

    private HttpRequest httpRequest(String endpoint, StorageRequest request, Duration timeout) {
        Credential.Signed signed = signed(endpoint, request);
        HttpRequest.Builder builder =
                HttpRequest.newBuilder(signed.uri()).timeout(timeout).method(request.method(), request.body());
        signed.headers().forEach((name, value) -> {
            // The JDK writes this one itself, and refuses to be given it.
            if (!name.equals(CONTENT_LENGTH)) {
                builder.header(name, value);
            }
        });
        return builder.build();
    }

    private Optional<StorageAnswer> exchange(String endpoint, StorageRequest request, Duration timeout)
            throws IOException, InterruptedException {
        if (owner.direct == null || !(request.body() instanceof ArrayBody(byte[] bytes, int lengthBytes))) {
            return exchange(httpRequest(endpoint, request, timeout), timeout, new CompletableFuture<>());
        }
        Credential.Signed signed = signed(endpoint, request);
        return Optional.of(new StorageAnswer(owner.direct.send(
                new DirectHttpClient.Request(request.method(), signed.uri(), signed.headers(), bytes, lengthBytes), timeout)));
    }

    /** The request's own timeout ends with the headers of the answer, so the body is watched here. */
    private Optional<StorageAnswer> exchange(HttpRequest request, Duration timeout, CompletableFuture<?> givenUp)
            throws IOException, InterruptedException {
        BoundedBody body = new BoundedBody(maxAnswerBytes);
        CompletableFuture<HttpResponse<byte[]>> response = owner.http().sendAsync(request, head -> body);
        try {
            CompletableFuture<?> ended = CompletableFuture.anyOf(response, givenUp);
            for (long seenBytes = 0; !isDoneWithin(timeout, ended); seenBytes = body.receivedBytes()) {
                if (body.receivedBytes() == seenBytes) {
                    throw new IOException("no answer within " + timeout.toMillis() + " ms");
                }
            }
            return response.isDone() ? Optional.of(new StorageAnswer(response.get())) : Optional.empty();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }

    private static boolean isDoneWithin(Duration time, CompletableFuture<?> event)
            throws ExecutionException, InterruptedException {
        try {
            event.get(time.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private HttpClient http() {
        if (http == null) {
            making.lock();
            try {
                if (http == null) {
                    http = newHttpClient();
                }
            } finally {
                making.unlock();
            }
        }
        return http;
    }

    private HttpClient newHttpClient() {
        return HttpClients.blocking(endpoints, trust).connectTimeout(connectTimeout).executor(executor).build();
    }

    /** Ends the connections, and the requests under way. */
    @Override
    public void close() {
        if (direct != null) {
            direct.close();
        }
        if (http != null) {
            http.shutdownNow();
        }
    }
}
