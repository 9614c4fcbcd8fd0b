package io.lazuli.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Attempt;
import io.lazuli.api.Download;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.ErrorReply;
import io.lazuli.api.QuickJson;
import io.lazuli.api.Resource;
import io.lazuli.api.StreamedDownload;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.net.client.HttpClients;
import io.lazuli.net.client.Trust;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.WebSocketHandshakeException;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;

/**
 * Speaks the management API of a cloud through whichever node answers first: a node that is down or not ready is passed
 * over. A request that may not be repeated (POST) goes to another node only if the first surely did not begin it.
 */
public final class AdminClient {

    /** A node on this machine or network that is up accepts a connection much faster. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    /** With TLS the time for a connection includes the handshake. */
    public static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
    /** Longer than a cloud that is getting over the death of a node lets its clients wait. */
    private static final Duration QUICK_TIMEOUT = Duration.ofSeconds(15);
    /** Longer than the default of {@code lazuli.admin.request-timeout}. */
    private static final Duration SLOW_TIMEOUT = Duration.ofSeconds(35);
    /** For the largest package on a slow line. {@link FileBody} ends an upload that stands still. */
    public static final Duration UPLOAD_TIMEOUT = Duration.ofHours(2);
    /** For a stream of any length. {@link FileBody} ends one that stands still. */
    private static final Duration STREAM_TIMEOUT = Duration.ofDays(1);
    /** A node holds a connection while its role wakes. */
    private static final Duration TUNNEL_TIMEOUT = Duration.ofMinutes(2);
    private static final Pattern NAMES_PROJECT = Pattern.compile("[?&](project|deployment)=");
    private static final int NOT_FOUND = 404;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int SERVICE_UNAVAILABLE = 503;
    private static final String TIMED_OUT = "OperationTimedOut";
    private static final String JSON = "application/json";
    private static final String JWT_PREFIX = "eyJ";
    /** Those of this process that are in use. Guarded by itself. */
    private static final Set<HttpClient> OPEN = Collections.newSetFromMap(new WeakHashMap<>());

    private final HttpClient http;
    private final List<String> endpoints;
    private final Optional<RenewedToken> token;
    private final Trust trust;
    private final String whoseCloud;
    private final Duration quickTimeout;
    private final Optional<String> project;
    private final Optional<ProjectGuard> guard;
    /** The endpoints whose nodes have shown that they know projects. */
    private final Set<String> withProjects = ConcurrentHashMap.newKeySet();

    /** Numbers the sendings of one request. */
    private static final class Attempts {

        private String id;
        private int sent;

        String next() {
            // Most commands need no id, and the first one takes time.
            id = sent == 0 ? UUID.randomUUID().toString() : id;
            sent++;
            return id + "/" + sent;
        }
    }

    /** @param contentType empty if there is no body */
    private record Outgoing(String method, String path, BodyPublisher body, String contentType, Attempts attempts) {}

    /** Opens a WebSocket at one node, as {@link WebSockets#open} does. */
    public interface Handshake<T> {
        T open(HttpClient http, HttpRequest request) throws IOException, InterruptedException;
    }

    private record Fixed(String text) implements RenewedToken {

        @Override
        public boolean renew(String refused) {
            return false;
        }
    }

    /**
     * @param endpoints base URLs, e.g. {@code http://127.0.0.1:10080}
     * @param token what {@code lazuli.admin.token} of the nodes says, if it is set
     * @param whoseCloud for messages: a directory, endpoints, or the configuration file of an installed node
     */
    public AdminClient(List<String> endpoints, Optional<String> token, String whoseCloud) {
        this(endpoints, token, Trust.PUBLIC_ROOTS, whoseCloud);
    }

    /** The same for a cloud that may have a CA of its own. */
    public AdminClient(List<String> endpoints, Optional<String> token, Trust trust, String whoseCloud) {
        this(endpoints, token.map(Fixed::new), trust, whoseCloud, QUICK_TIMEOUT, Optional.empty(), Optional.empty(),
                HttpClients.blocking(endpoints, trust).connectTimeout(
                        endpoints.stream().anyMatch(url -> url.startsWith("https:"))
                                ? HANDSHAKE_TIMEOUT : CONNECT_TIMEOUT).build());
        synchronized (OPEN) {
            OPEN.add(http);
        }
    }

    private AdminClient(List<String> endpoints, Optional<RenewedToken> token, Trust trust, String whoseCloud,
            Duration quickTimeout, Optional<String> project, Optional<ProjectGuard> guard, HttpClient http) {
        this.guard = guard;
        this.project = project;
        this.trust = trust;
        this.http = http;
        this.endpoints = List.copyOf(endpoints);
        this.token = token;
        this.whoseCloud = whoseCloud;
        this.quickTimeout = quickTimeout;
    }

    /** The same client, which waits only so long for each answer (uploads excepted). */
    public AdminClient impatient(Duration timeout) {
        return new AdminClient(endpoints, token, trust, whoseCloud, timeout, project, guard, http);
    }

    /** The same client for a request that may take all the time that a node gives it. */
    public AdminClient patient() {
        return impatient(SLOW_TIMEOUT);
    }

    /** The same client with another token. */
    public AdminClient withToken(String other) {
        return withToken(new Fixed(other));
    }

    public AdminClient withToken(RenewedToken other) {
        return new AdminClient(endpoints, Optional.of(other), trust, whoseCloud, quickTimeout, project, guard, http);
    }

    /** A client for one node only, with the token as it is now, and without a project. */
    public AdminClient onlyAt(String endpoint) {
        return new AdminClient(List.of(endpoint), tokenText(), trust, endpoint);
    }

    /** The same client without a token and without a project. */
    AdminClient asStranger() {
        return new AdminClient(endpoints, Optional.empty(), trust, whoseCloud, QUICK_TIMEOUT, Optional.empty(), Optional.empty(),
                http);
    }

    /** The same client, whose requests name that project, or none. */
    public AdminClient inProject(Optional<String> other) {
        return new AdminClient(endpoints, token, trust, whoseCloud, quickTimeout, other, Optional.empty(), http);
    }

    /** As {@link #inProject}. It also refuses requests on a deployment or an account of another project. */
    public AdminClient onlyInProject(String name) {
        return new AdminClient(endpoints, token, trust, whoseCloud, quickTimeout, Optional.of(name),
                Optional.of(new ProjectGuard(name, inProject(Optional.empty()))), http);
    }

    /** Does on another core what the first request would wait for, while the caller reads its arguments. */
    public static void preload() {
        Thread.ofPlatform().daemon().name("preload").start(() -> {
            // The JDK's searches for providers open every jar, and so does this.
            SelectorProvider.provider();
            System.getLogger("jdk.httpclient");
            QuickJson.tree("{}");
        });
    }

    /** Before the process exits. The JVM would wait 300 ms for the threads that watch the connections. */
    public static void closeAll() {
        synchronized (OPEN) {
            OPEN.forEach(HttpClient::shutdownNow);
        }
    }

    /**
     * What the first node says of the cloud.
     *
     * @param serves true also where only copies of the data are missing
     * @param reasons what is missing, for people; empty if ready
     */
    public record Readiness(boolean ready, boolean serves, String reasons) {}

    /** @throws AdminException if the node refuses to say; @throws CliException if it does not answer */
    public Readiness readiness() {
        try {
            HttpResponse<String> response = http.send(
                    request(endpoints.getFirst(), StatusApi.READY.path(), quickTimeout).build(), BodyHandlers.ofString());
            JsonNode json = parse(response.body());
            // A node that is not ready says why, with the status 503.
            StatusApi.Readiness told = Reply.read(json.has("ready") ? json : result(response), StatusApi.READY.reply()).value();
            return new Readiness(told.ready(), told.ready() || Boolean.TRUE.equals(told.serves()), reasons(told));
        } catch (IOException e) {
            throw new CliException(endpoints.getFirst() + " does not answer: " + reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("interrupted");
        }
    }

    /**
     * Sends a request and waits for its reply.
     *
     * @throws AdminException if the cloud refuses
     * @throws CliException if no node answers
     */
    public <Q extends Record, R> R call(Endpoint<Q, R> endpoint, Q request) {
        return ask(endpoint, request).value();
    }

    public <R> R call(Endpoint<Empty, R> endpoint) {
        return ask(endpoint).value();
    }

    /** As {@link #call}, and again while no node answers. The cloud can tell that all attempts are one request. */
    public <Q extends Record, R> R callPatiently(Endpoint<Q, R> endpoint, Q request) {
        Attempts attempts = new Attempts();
        return Patience.patiently(() -> ask(endpoint, request, attempts).value());
    }

    /** As {@link #call}, for a command that may print the reply as it came. */
    public <Q extends Record, R> Reply<R> ask(Endpoint<Q, R> endpoint, Q request) {
        return ask(endpoint, request, new Attempts());
    }

    private <Q extends Record, R> Reply<R> ask(Endpoint<Q, R> endpoint, Q request, Attempts attempts) {
        Optional<byte[]> body = endpoint.body(request)
                .or(() -> endpoint.method().equals("POST") ? Optional.of(ApiJson.write(Empty.INSTANCE)) : Optional.empty());
        return Reply.read(send(new Outgoing(endpoint.method(), endpoint.uri(request),
                body.map(BodyPublishers::ofByteArray).orElseGet(BodyPublishers::noBody), body.isPresent() ? JSON : "",
                attempts), quickTimeout, BodyHandlers.ofString()), endpoint.reply());
    }

    public <R> Reply<R> ask(Endpoint<Empty, R> endpoint) {
        return ask(endpoint, Empty.INSTANCE);
    }

    /**
     * Asks for all pages of a list.
     *
     * @param request for the page at a marker, which is null for the first
     */
    public <Q extends Record, R> List<Reply<R>> pages(
            Endpoint<Q, R> endpoint, Function<String, Q> request, Function<R, String> nextMarker) {
        List<Reply<R>> pages = new ArrayList<>();
        String marker = null;
        do {
            pages.add(ask(endpoint, request.apply(marker)));
            marker = nextMarker.apply(pages.getLast().value());
        } while (marker != null && !marker.isEmpty());
        return pages;
    }

    /** As {@link #call}, with a file as the body: a package if the endpoint takes one, or else JSON. */
    public <Q extends Record, R> R upload(Endpoint<Q, R> endpoint, Q request, Path file) {
        return upload(endpoint, request, file, sentBytes -> { });
    }

    /** {@code progress} is told the bytes sent so far, from 0 again if another node is tried; on any thread. */
    public <Q extends Record, R> R upload(Endpoint<Q, R> endpoint, Q request, Path file, LongConsumer progress) {
        String contentType = endpoint.transport() == Endpoint.Transport.UPLOAD ? "application/java-archive" : JSON;
        try {
            JsonNode answer =
                    send(endpoint.method(), endpoint.uri(request), new FileBody(file, progress), contentType, UPLOAD_TIMEOUT);
            return Reply.read(answer, endpoint.reply()).value();
        } catch (FileNotFoundException e) {
            throw new CliException(file + " does not exist or cannot be read");
        }
    }

    /** As {@link #call}, into an empty file. Returns {@link Download#cutOff}. */
    public <Q extends Record> String download(Endpoint<Q, Download> endpoint, Q request, Path file) {
        AtomicReference<String> cutOff = new AtomicReference<>("");
        send(endpoint.method(), endpoint.uri(request), BodyPublishers.ofByteArray(endpoint.body(request).orElseThrow()), JSON,
                quickTimeout, head -> {
                    if (head.statusCode() != HttpURLConnection.HTTP_OK) {
                        return BodyHandlers.ofString().apply(head);
                    }
                    head.headers().firstValue(Download.CUT_OFF_HEADER).ifPresent(cutOff::set);
                    return BodySubscribers.mapping(BodySubscribers.ofFile(file), written -> "");
                });
        return cutOff.get();
    }

    /**
     * As {@link #ask}, with a stream as the body.
     *
     * @param body is opened for each node that is tried. A {@link CliException} of it ends the request
     */
    public <Q extends Record, R> Reply<R> upload(
            Endpoint<Q, R> endpoint, Q request, Supplier<InputStream> body, LongConsumer progress) {
        FileBody watched = new FileBody(BodyPublishers.ofInputStream(body), progress);
        return Reply.read(send(endpoint.method(), endpoint.uri(request), watched, "application/octet-stream", STREAM_TIMEOUT),
                endpoint.reply());
    }

    /** As {@link #call}. A read fails if the download breaks off or stands still; no other node is tried then. */
    public <Q extends Record> InputStream open(Endpoint<Q, StreamedDownload> endpoint, Q request) {
        AtomicReference<InputStream> content = new AtomicReference<>();
        send(endpoint.method(), endpoint.uri(request), BodyPublishers.noBody(), "", SLOW_TIMEOUT,
                head -> head.statusCode() != HttpURLConnection.HTTP_OK ? BodyHandlers.ofString().apply(head)
                        : BodySubscribers.mapping(BodySubscribers.ofInputStream(), in -> {
                            content.set(in);
                            return "";
                        }));
        return WatchedDownload.of(content.get());
    }

    /** Opens a WebSocket at the first node that takes it. It fails as {@link #call} does. */
    public <Q extends Record, T> T connect(Endpoint<Q, byte[]> endpoint, Q request, Handshake<T> handshake) {
        String path = endpoint.uri(request);
        guard.ifPresent(present -> present.check(endpoint.method(), path));
        return renewingToken(() -> connectOnce(naming(path), handshake));
    }

    private <T> T connectOnce(String path, Handshake<T> handshake) {
        List<String> failures = new ArrayList<>();
        for (String endpoint : endpoints) {
            try {
                return handshake.open(http, request(endpoint, path, TUNNEL_TIMEOUT).build());
            } catch (WebSocketHandshakeException e) {
                AdminException refusal = refusal(e.getResponse().statusCode(), Objects.toString(e.getResponse().body(), ""));
                if (!mayPass("GET", refusal)) {
                    throw refusal;
                }
                failures.add(endpoint + ": " + refusal.getMessage());
            } catch (ConnectException | HttpConnectTimeoutException e) {
                failures.add(endpoint + " does not answer");
            } catch (IOException e) {
                failures.add(endpoint + ": " + handshakeFailure(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliException("interrupted");
            }
        }
        throw new CliException(String.join(", ", failures));
    }

    /** For tests, which read the API as other clients do. The path is below {@link Endpoint#BASE}. */
    public JsonNode get(String path) {
        return send("GET", Endpoint.BASE + path, BodyPublishers.noBody(), "", quickTimeout);
    }

    /** For tests, as {@link #get}. */
    public JsonNode post(String path, Object body) {
        return send("POST", Endpoint.BASE + path, BodyPublishers.ofByteArray(ApiJson.write(body)), JSON, quickTimeout);
    }

    /** Sends a request to one node only, and does not wait. The caller judges the status; see {@link #refusal}. */
    public <Q extends Record> CompletableFuture<HttpResponse<byte[]>> sendTo(
            String node, Endpoint<Q, ?> endpoint, Q request, BodyPublisher body) {
        HttpRequest.Builder outgoing = request(node, naming(endpoint.uri(request)), quickTimeout).method(endpoint.method(), body);
        return http.sendAsync(outgoing.build(), BodyHandlers.ofByteArray());
    }

    /** False if a request that names no deployment or account surely acts in {@code default}. */
    public boolean mayBeInOtherProject() {
        return project.map(name -> !name.equals(Resource.DEFAULT_PROJECT)).orElseGet(this::hasLimitedToken);
    }

    /** Whether the token may have less than all rights: it is of {@code lazuli token create}, or a JWT. */
    public boolean hasLimitedToken() {
        return tokenText().filter(text -> text.startsWith(AccessApi.TOKEN_PREFIX) || text.startsWith(JWT_PREFIX)).isPresent();
    }

    /** That of a request which is sent now. */
    public Optional<String> tokenText() {
        return token.map(present -> present.text().strip());
    }

    /** Also for the cloud's other ports. */
    public Trust trust() {
        return trust;
    }

    public List<String> endpoints() {
        return endpoints;
    }

    /** The metrics of the node at that endpoint, in the text format of Prometheus; empty if it does not give them in time. */
    public CompletableFuture<Optional<String>> metrics(String endpoint) {
        return http.sendAsync(request(endpoint, naming("/metrics"), quickTimeout).build(), BodyHandlers.ofString())
                .orTimeout(quickTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .handle((response, failure) -> Optional.ofNullable(response)
                        .filter(answer -> answer.statusCode() == 200).map(HttpResponse::body));
    }

    private JsonNode send(String method, String path, BodyPublisher body, String contentType, Duration timeout) {
        return send(method, path, body, contentType, timeout, BodyHandlers.ofString());
    }

    private JsonNode send(
            String method, String path, BodyPublisher body, String contentType, Duration timeout, BodyHandler<String> answer) {
        return send(new Outgoing(method, path, body, contentType, new Attempts()), timeout, answer);
    }

    private JsonNode send(Outgoing outgoing, Duration timeout, BodyHandler<String> answer) {
        return renewingToken(() -> sendOnce(outgoing, timeout, answer));
    }

    /** A token may end sooner than this machine thinks: the clocks differ, or the issuer's keys were revoked. */
    private <R> R renewingToken(Supplier<R> request) {
        Optional<String> sent = tokenText();
        try {
            return request.get();
        } catch (AdminException e) {
            if (e.status() != HttpURLConnection.HTTP_UNAUTHORIZED || sent.filter(text -> token.get().renew(text)).isEmpty()) {
                throw e;
            }
            return request.get();
        }
    }

    private JsonNode sendOnce(Outgoing outgoing, Duration timeout, BodyHandler<String> answer) {
        String method = outgoing.method();
        if (endpoints.isEmpty()) {
            throw new CliException("there is no cloud in " + whoseCloud + "; start one with 'lazuli up'");
        }
        List<String> failures = new ArrayList<>();
        guard.ifPresent(present -> present.check(method, outgoing.path()));
        AdminException unavailable = null;
        for (String endpoint : endpoints) {
            HttpRequest.Builder request = request(endpoint, naming(outgoing.path()), timeout).method(method, outgoing.body());
            if (method.equals("PUT")) {
                request.header(Attempt.HEADER, outgoing.attempts().next());
            }
            if (!outgoing.contentType().isEmpty()) {
                request.header("Content-Type", outgoing.contentType());
            }
            try {
                if (!understandsProject(endpoint)) {
                    unavailable = Objects.requireNonNullElseGet(unavailable,
                            () -> new AdminException(NOT_IMPLEMENTED, "NoProjects",
                            "nothing was done: " + endpoint + " runs a version of Lazuli without projects; upgrade it first"));
                    continue;
                }
                return result(outgoing.body() instanceof FileBody file
                        ? file.await(http.sendAsync(request.build(), answer)) : http.send(request.build(), answer));
            } catch (AdminException e) {
                if (!mayPass(method, e)) {
                    throw e;
                }
                unavailable = e;
            } catch (ConnectException | HttpConnectTimeoutException e) {
                failures.add(endpoint + " does not answer");
            } catch (SSLHandshakeException e) {
                failures.add(endpoint + ": " + handshakeFailure(e));
            } catch (IOException e) {
                if (method.equals("POST")) {
                    throw new CliException("the connection to " + endpoint + " was lost: " + reason(e)
                            + "; the request may have been carried out, so look before you repeat it");
                }
                failures.add(endpoint + ": " + reason(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliException("interrupted");
            }
        }
        if (unavailable != null) {
            throw unavailable;
        }
        throw new CliException("no node of the cloud at " + whoseCloud + " answers (" + String.join(", ", failures)
                + (whoseCloud.endsWith(".conf") ? "); 'lazuli doctor' examines the node of this machine"
                        : "); 'lazuli up' starts the nodes of this machine; for others, check --endpoint"));
    }

    /** Adds the project to the query, unless that names one, or a deployment, which is in one. */
    private String naming(String path) {
        return project.filter(name -> !NAMES_PROJECT.matcher(path).find())
                .map(name -> path + (path.contains("?") ? "&" : "?") + "project=" + name).orElse(path);
    }

    /** A node of an earlier release would ignore the parameter, and act in {@code default}. */
    private boolean understandsProject(String endpoint) throws IOException, InterruptedException {
        if (project.filter(name -> !name.equals(Resource.DEFAULT_PROJECT)).isEmpty() || withProjects.contains(endpoint)) {
            return true;
        }
        HttpResponse<String> response;
        try {
            response = http.send(request(endpoint, AccessApi.WHOAMI.path(), quickTimeout).build(), BodyHandlers.ofString());
        } catch (SSLHandshakeException e) {
            throw e;
        } catch (IOException e) {
            // The request itself has not begun, so another node may get it.
            throw (ConnectException) new ConnectException(reason(e)).initCause(e);
        }
        if (response.statusCode() == NOT_FOUND) {
            return false;
        }
        result(response);
        withProjects.add(endpoint);
        return true;
    }

    private HttpRequest.Builder request(String endpoint, String path, Duration timeout) {
        HttpRequest.Builder request;
        try {
            request = HttpRequest.newBuilder(URI.create(endpoint + path)).timeout(timeout)
                    .header(UpgradeApi.LEVEL_HEADER, Integer.toString(FormatLevel.UNDERSTOOD.highest()));
        } catch (IllegalArgumentException e) {
            throw AdminUrl.invalid(endpoint);
        }
        try {
            tokenText().ifPresent(value -> request.header("Authorization", "Bearer " + value));
        } catch (IllegalArgumentException e) {
            throw new CliException("the token has characters that HTTP cannot carry, such as a line break");
        }
        return request;
    }

    /** Whether another node, or the same a little later, may answer: one has just died, and its partitions are on their way. */
    private static boolean mayPass(String method, AdminException refusal) {
        return refusal.status() == SERVICE_UNAVAILABLE || method.equals("GET") && refusal.code().equals(TIMED_OUT);
    }

    private JsonNode result(HttpResponse<String> response) {
        response.headers().firstValue(UpgradeApi.LEVEL_HEADER).ifPresent(NewerCloud::heard);
        if (response.statusCode() >= 200 && response.statusCode() < 300) {
            return parse(response.body());
        }
        throw refusal(response.statusCode(), response.body());
    }

    /** What a node means by an answer whose status tells of no success. */
    public AdminException refusal(int status, String text) {
        JsonNode body = parse(text);
        // Whatever answers in place of a node may have JSON of any form.
        ErrorReply.Problem error = body.path("error").isObject()
                ? Reply.read(body, ErrorReply.class).value().error() : new ErrorReply.Problem("", "");
        String message = error.message();
        if (message.isEmpty()) {
            message = body.path("reasons").isArray() ? "not ready: " + reasons(Reply.read(body, StatusApi.READY.reply()).value())
                    : status == HttpURLConnection.HTTP_REQ_TOO_LONG
                    ? "the options are too long for one request; put long lists of routes or settings into service.conf"
                    : "the cloud answered with HTTP status " + status;
        }
        return new AdminException(status, error.code().isEmpty() ? "HTTP" + status : error.code(), message);
    }

    private static String reasons(StatusApi.Readiness readiness) {
        return readiness.reasons() == null ? "" : String.join("; ", readiness.reasons());
    }

    static JsonNode parse(String text) {
        try {
            return text.isBlank() ? MissingNode.getInstance() : QuickJson.tree(text);
        } catch (UncheckedIOException noJson) {
            return MissingNode.getInstance();
        }
    }

    static String handshakeFailure(IOException failure) {
        return reason(failure).contains("PKIX path building failed")
                ? "its certificate is of a CA that is not trusted here; --ca names the cloud's ca.pem" : reason(failure);
    }

    private static String reason(IOException e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }
}
