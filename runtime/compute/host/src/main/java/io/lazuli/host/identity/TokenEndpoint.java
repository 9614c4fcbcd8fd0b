package io.lazuli.host.identity;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.host.JdkServers;
import io.lazuli.host.ProjectResources;
import io.lazuli.kernel.Failures;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.security.QueryString;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.ManagedIdentities;
import io.lazuli.spec.instance.InstanceSpec;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the processes of a node's roles get their deployments' tokens, by the protocol of Azure App Service. It listens on
 * loopback from the first admission on. A secret names the process, and that alone decides whose token it gets. Any thread.
 */
public final class TokenEndpoint implements AutoCloseable {

    private static final String PATH = "/msi/token";
    private static final String HEADER = "X-IDENTITY-HEADER";
    private static final int MAX_RESOURCE_CHARS = 256;
    /** For each process, so that none keeps another waiting. */
    private static final int MAX_WAITING_REQUESTS = 256;
    private static final long TIMEOUT_SECONDS = 15;
    private static final int BUSY = 429;
    private static final Logger LOG = LoggerFactory.getLogger(TokenEndpoint.class);

    private record Admitted(InstanceSpec instance, Semaphore waiting) {}

    private record Answer(int status, Map<String, Object> json) {

        static Answer error(int status, String message) {
            return new Answer(status, Map.of("statusCode", status, "message", message));
        }
    }

    private final ProjectResources projectResources;
    private final Map<String, Admitted> bySecret = new ConcurrentHashMap<>();
    /** Null until the first admission, as the next. Guarded by this object. */
    private HttpServer server;
    private ExecutorService threads;
    private boolean closed;

    public TokenEndpoint(ProjectResources projectResources) {
        this.projectResources = projectResources;
    }

    /** Returns the URL at which the secret holds until it is revoked. Blocks. */
    synchronized String admit(String secret, InstanceSpec instance) throws IOException {
        if (closed) {
            throw new IOException("the node is stopping");
        }
        if (server == null) {
            server = JdkServers.bind(new InetSocketAddress(LoopbackPort.HOST, 0));
            threads = JdkServers.threads("token-endpoint");
            server.createContext(PATH, this::serve);
            server.setExecutor(threads);
            server.start();
        }
        bySecret.put(secret, new Admitted(instance, new Semaphore(MAX_WAITING_REQUESTS)));
        return "http://" + LoopbackPort.HOST + ":" + server.getAddress().getPort() + PATH;
    }

    void revoke(String secret) {
        bySecret.remove(secret);
    }

    @Override
    public synchronized void close() {
        closed = true;
        bySecret.clear();
        if (server != null) {
            server.stop(0);
            threads.shutdownNow();
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer = answer(exchange);
            byte[] body = ConfigValueFactory.fromMap(answer.json()).render(ConfigRenderOptions.concise())
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(answer.status(), head ? -1 : body.length);
            exchange.getResponseBody().write(body, 0, head ? 0 : body.length);
        }
    }

    private Answer answer(HttpExchange exchange) {
        Admitted caller = bySecret.get(Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(HEADER), ""));
        if (caller == null) {
            return Answer.error(HttpURLConnection.HTTP_UNAUTHORIZED, HEADER + " must have the IDENTITY_HEADER of this process");
        }
        if (!exchange.getRequestMethod().equals("GET")) {
            return Answer.error(HttpURLConnection.HTTP_BAD_METHOD, "a token is asked for with GET");
        }
        try {
            return answer(caller, QueryString.parse(exchange.getRequestURI().getRawQuery()));
        } catch (IllegalArgumentException e) {
            return Answer.error(HttpURLConnection.HTTP_BAD_REQUEST, "the query cannot be read: " + e.getMessage());
        }
    }

    private Answer answer(Admitted caller, QueryString query) {
        String resource = Objects.requireNonNullElse(query.first("resource"), "");
        if (resource.isBlank() || resource.length() > MAX_RESOURCE_CHARS) {
            return Answer.error(HttpURLConnection.HTTP_BAD_REQUEST,
                    "the parameter resource must have 1 to " + MAX_RESOURCE_CHARS + " characters, as in " + Audiences.STORAGE);
        }
        if (!caller.instance().options().identity().managed() && !resource.equals(Audiences.STORAGE)) {
            return Answer.error(HttpURLConnection.HTTP_FORBIDDEN, "this role needs identity = on for that token");
        }
        if (!caller.waiting().tryAcquire()) {
            return Answer.error(BUSY, "too many requests of this process wait for a token");
        }
        try {
            return granted(query, projectResources.identities().token(caller.instance(), resource).toCompletableFuture()
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            return failed(caller, Failures.cause(e.getCause()));
        } catch (TimeoutException | RuntimeException e) {
            return failed(caller, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(caller, e);
        } finally {
            caller.waiting().release();
        }
    }

    private static Answer granted(QueryString query, ManagedIdentities.Token token) {
        Optional<String> other = Stream.of("client_id", "object_id", "principal_id", "mi_res_id")
                .filter(name -> !Objects.requireNonNullElse(query.first(name), "").isEmpty())
                .filter(name -> !query.first(name).equalsIgnoreCase(token.principalId())).findFirst();
        if (other.isPresent()) {
            return Answer.error(HttpURLConnection.HTTP_BAD_REQUEST, other.get() + " names another identity than this"
                    + " deployment's, which is " + token.principalId() + "; name none");
        }
        return new Answer(HttpURLConnection.HTTP_OK, Map.of("access_token", token.text(), "token_type", "Bearer",
                "expires_on", Long.toString(TimeUnit.MILLISECONDS.toSeconds(token.expiresAtMillis())),
                "resource", query.first("resource"), "client_id", token.principalId()));
    }

    private static Answer failed(Admitted caller, Throwable cause) {
        if (cause instanceof IdentityException known) {
            return Answer.error(switch (known.reason()) {
                case REFUSED -> HttpURLConnection.HTTP_FORBIDDEN;
                case UNAVAILABLE -> HttpURLConnection.HTTP_UNAVAILABLE;
            }, known.getMessage());
        }
        LOG.warn("No token for {}: {}", caller.instance().key(), cause.toString());
        return Answer.error(HttpURLConnection.HTTP_UNAVAILABLE, "the node cannot give a token now; try again");
    }
}
