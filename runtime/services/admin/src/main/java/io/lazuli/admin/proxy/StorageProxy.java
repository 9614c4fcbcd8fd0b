package io.lazuli.admin.proxy;

import io.lazuli.admin.access.Recorder;
import io.lazuli.admin.access.TenantLimiter;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.api.ApiException;
import io.lazuli.net.client.HttpClients;
import io.lazuli.net.client.Trust;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.KeysUnknownException;
import io.lazuli.security.SharedKeyScheme;
import io.lazuli.security.SharedKeySigner;
import io.lazuli.security.SigningKey;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Signs requests with the node's own key and passes them to the front ends of this node, whose ports are other origins to a
 * browser. At most {@value #MAX_TRANSFERS} are under way, apart from the API's other requests. The time limits are those of
 * the front ends, so a transfer may last as long as it moves. For one event loop.
 */
public final class StorageProxy {

    public static final int MAX_TRANSFERS = 64;
    /** Requests that wait for changes of a container. They are not among the transfers. */
    private static final int MAX_WATCHERS = 256;

    private static final String LOOPBACK = "127.0.0.1";
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    /** Far below the time after which a front end closes an unused connection. */
    private static final int KEEP_ALIVE_SECONDS = 5;
    private static final int MAX_ANSWER_HEADER_BYTES = 128 << 10;
    private static final int MAX_PART_BYTES = 64 << 10;
    /** Values of {@code Sec-Fetch-Dest}. A stored file must never become a script or a style of the console. */
    private static final Set<String> DESTINATIONS = Set.of("empty", "document", "image");

    private final Vertx vertx;
    private final ConsoleSetup setup;
    private final String host;
    private final TenantLimiter transfers =
            new TenantLimiter(MAX_TRANSFERS, count -> "this node is already passing on " + count + " requests to storage");
    private final TenantLimiter watchers =
            new TenantLimiter(MAX_WATCHERS, count -> count + " requests are already waiting for changes at this node");
    private HttpClient client;

    public StorageProxy(Vertx vertx, ConsoleSetup setup, String bindHost) {
        this.vertx = vertx;
        this.setup = setup;
        this.host = !setup.loopbackPorts().isEmpty() || bindHost.matches("0\\.0\\.0\\.0|\\[?[0:]+]?") ? LOOPBACK : bindHost;
    }

    /**
     * Fails with {@link ApiException} if the front end cannot be reached; nothing has been answered then.
     *
     * @param target whose account the caller may use
     * @throws ApiException if the request is refused
     */
    public Future<Void> serve(RoutingContext context, StorageTarget target, Recorder recorder) {
        HttpServerRequest request = context.request();
        if (request.getHeader("Sec-Fetch-Dest") instanceof String destination && !DESTINATIONS.contains(destination)) {
            throw new ApiException(403, "Forbidden", "stored files cannot be loaded as '" + destination + "'");
        }
        if (request.method().equals(HttpMethod.GET) && target.receivesMessages()) {
            throw ApiException.invalid("a GET changes nothing here: peek with peekonly=true, or receive with POST"
                    + " /api/v1/accounts/ACCOUNT/queues/QUEUE/receive");
        }
        RequestOptions signed = sign(request, target);
        (target.waitsForChanges() ? watchers : transfers).hold(context);
        StorageTransfer transfer = new StorageTransfer(request, target);
        context.addEndHandler(end -> transfer.close());
        return transfer.run(client().request(signed), answer -> recorder.record(
                context, answer.statusCode(), Objects.requireNonNullElse(answer.getHeader("x-ms-error-code"), "")));
    }

    /** {@code Host} is always an address, because a name may stand for an account. */
    private RequestOptions sign(HttpServerRequest request, StorageTarget target) {
        int port = setup.loopbackPorts().getOrDefault(target.service(), setup.ports().get(target.service()));
        String frontEnd = "http://" + LOOPBACK + ":" + port;
        Map<String, String> headers = StorageHeaders.ofRequest(request.headers(), target, frontEnd);
        SigningKey accountKey = key(target.account());
        Optional<SigningKey> nodeKey = setup.keys().nodeKey();
        nodeKey.ifPresent(own -> headers.put(AccountKeys.NODE_KEY_HEADER, "true"));
        SharedKeySigner signer =
                new SharedKeySigner(target.account(), nodeKey.orElse(accountKey), SharedKeyScheme.SHARED_KEY, setup.clock());
        URI uri = URI.create(frontEnd + target.uri());
        return new RequestOptions().setServer(SocketAddress.inetSocketAddress(port, host)).setHost(LOOPBACK).setPort(port)
                .setMethod(request.method()).setURI(target.uri()).setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                .setHeaders(MultiMap.caseInsensitiveMultiMap()
                        .addAll(signer.sign(target.service(), request.method().name(), uri, headers)));
    }

    private SigningKey key(String account) {
        List<SigningKey> keys;
        try {
            keys = setup.keys().keysOf(account);
        } catch (KeysUnknownException e) {
            throw new ApiException(503, "Unavailable", "this node does not know the cloud's accounts now; try again");
        }
        if (keys.isEmpty()) {
            throw new ApiException(404, "AccountNotFound", "there is no account '" + account + "'");
        }
        return keys.getFirst();
    }

    /** Made at its first use, so that a node's start does not wait for it. */
    private HttpClient client() {
        if (client == null) {
            client = HttpClients.OnEventLoops.of(vertx,
                    new HttpClientOptions().setKeepAliveTimeout(KEEP_ALIVE_SECONDS).setMaxHeaderSize(MAX_ANSWER_HEADER_BYTES)
                            .setMaxChunkSize(MAX_PART_BYTES),
                    new PoolOptions().setHttp1MaxSize(MAX_TRANSFERS + MAX_WATCHERS), Trust.PUBLIC_ROOTS);
        }
        return client;
    }

    /** After the last request. */
    public void stop() {
        if (client != null) {
            client.close();
        }
    }
}
