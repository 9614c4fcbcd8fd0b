package io.lazuli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.admin.access.AdminAccess;
import io.lazuli.admin.access.SessionRoutes;
import io.lazuli.admin.live.LiveStreams;
import io.lazuli.admin.proxy.StorageProxy;
import io.lazuli.admin.proxy.StorageTarget;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.upload.PackageUploads;
import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Endpoint.Transport;
import io.lazuli.api.Feed;
import io.lazuli.api.Permission;
import io.lazuli.api.RouteTable;
import io.lazuli.api.gateway.GatewayApi;
import io.lazuli.api.openapi.OpenApi;
import io.lazuli.api.server.ServerApi;
import io.lazuli.console.ConsoleFiles;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Leads each request through the check of its permission and the limits to its handler. Every route is made by {@link #route},
 * which wants the permission. For one event loop.
 */
final class ApiRouter implements Handler<HttpServerRequest> {

    /** The key under which a route keeps its {@link Permission}. */
    static final String PERMISSION = "permission";
    static final String MALFORMED = "the request is malformed; check how its path and query are encoded";

    /** The key under which a request keeps the limit of its body. */
    private static final String BODY_LIMIT = "body-limit";
    /** The metrics have a setting of their own. */
    private static final Set<String> OPEN_IN_PLAIN = Set.of(GatewayApi.READY.path(), ServerApi.METRICS.path());

    /** The parts of the server that answer by themselves. None of them counts for {@code max-requests}. */
    record Parts(MetricsEndpoint metrics, StorageProxy storage, LiveStreams live) {}

    private final AdminSettings settings;
    private final AdminAccess access;
    private final Answers answers;
    private final Router router;
    private final List<Endpoint<?, ?>> endpoints = new ArrayList<>();
    private CompletionStage<Answer<JsonNode>> description;
    private int requests;

    ApiRouter(Vertx vertx, AdminSettings settings, ConsoleSetup console, RouteTable services, Parts parts) {
        this.settings = settings;
        this.access = new AdminAccess(settings.token(), settings.port(), console);
        this.answers = new Answers(services);
        this.router = Router.router(vertx);
        if (settings.port().security().requiresTls()) {
            router.route().putMetadata(PERMISSION, Permission.NONE).handler(step(this::requireHttps));
        }
        router.route().putMetadata(PERMISSION, Permission.NONE)
                .handler(step(context -> access.pace(context.request(), context::next)));
        addMetricsAndStorage(parts);
        addConsole(new SessionRoutes(access, console.clock()));
        endpoint(ServerApi.LIVE).handler(step(parts.live()::open));
        PackageUploads uploads = new PackageUploads(vertx, settings);
        List<Feed<?>> feeds = services.sources().stream().<Feed<?>>map(RouteTable.Source::feed).toList();
        addService(new RouteTable.Route<>(ServerApi.OPENAPI, (request, call) -> describe(vertx, feeds)), uploads, console);
        services.routes().forEach(service -> addService(service, uploads, console));
        addRefusals();
    }

    @Override
    public void handle(HttpServerRequest request) {
        router.handle(request);
    }

    List<Endpoint<?, ?>> endpoints() {
        return List.copyOf(endpoints);
    }

    List<Route> routes() {
        return router.getRoutes();
    }

    private void addMetricsAndStorage(Parts parts) {
        endpoints.addAll(List.of(ServerApi.METRICS, ServerApi.READ_STORAGE, ServerApi.WRITE_STORAGE));
        // It makes the check itself, because it knows a further token and has a port of its own too.
        router.route(ServerApi.METRICS.path()).putMetadata(PERMISSION, ServerApi.METRICS.permission())
                .handler(context -> parts.metrics().handle(context.request()));
        // It goes by the path as it was sent: the router would normalise the names of blobs.
        router.route().putMetadata(PERMISSION, ServerApi.READ_STORAGE.permission()).handler(step(context -> {
            HttpServerRequest request = context.request();
            if (request.path() instanceof String path && path.startsWith(StorageTarget.PREFIX)) {
                boolean reads = request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
                access.check(request, (reads ? ServerApi.READ_STORAGE : ServerApi.WRITE_STORAGE).permission());
                parts.storage().serve(context).onFailure(failure -> answers.fail(context, failure));
            } else {
                context.next();
            }
        }));
    }

    private void addConsole(SessionRoutes sessions) {
        ConsoleFiles files = new ConsoleFiles();
        endpoints.addAll(List.of(ServerApi.HOME, ServerApi.CONSOLE));
        route("/", ServerApi.HOME.permission()).handler(guard(access::checkHost)).handler(files);
        route("/console/*", ServerApi.CONSOLE.permission()).handler(guard(access::checkHost)).handler(files);
        route(ServerApi.SESSION.path(), ServerApi.SESSION.permission()).handler(guard(access::checkOrigin));
        BodyHandler tokens = BodyHandler.create(false).setBodyLimit(SessionRoutes.MAX_BODY_BYTES);
        endpoint(ServerApi.SESSION).handler(json(sessions::show));
        endpoint(ServerApi.SIGN_IN).handler(tokens::handle).handler(json(sessions::signIn));
        endpoint(ServerApi.SIGN_OUT).handler(json(sessions::signOut));
    }

    private <Q extends Record, R> void addService(RouteTable.Route<Q, R> service, PackageUploads uploads, ConsoleSetup console) {
        Endpoint<Q, R> endpoint = service.endpoint();
        long timeoutMillis = switch (endpoint.transport()) {
            case BUFFERED -> settings.requestTimeoutMillis();
            // Once for the package to arrive, and once to use it.
            case UPLOAD -> 2 * settings.uploadTimeoutMillis();
            // The stream limits its silence, and lasts as long as it moves.
            case STREAM -> Answers.NO_TIMEOUT;
            case EVENTS, OPAQUE -> throw new IllegalArgumentException("only the server itself can serve " + endpoint);
        };
        Route route = endpoint(endpoint);
        if (endpoint.permission() != Permission.NONE) {
            // Strangers must not use up the places, and a load balancer must get its answer.
            route.handler(step(this::admit));
        }
        route.handler(context -> {
            if (endpoint.transport() == Transport.BUFFERED && (endpoint.method().equals("POST") || endpoint.hasBody())) {
                long maxBytes = Math.max(settings.maxBodyBytes(), endpoint.maxBodyBytes());
                BodyHandler.create(false).setBodyLimit(maxBytes).handle(context.put(BODY_LIMIT, maxBytes));
            } else {
                context.next();
            }
        }).handler(context -> {
            HttpCall call = new HttpCall(context, timeoutMillis, uploads, console);
            answers.send(context, service.handle(call, call), timeoutMillis);
        });
    }

    /** What is not served is told only to those who may read, apart from the paths that are open to all. */
    private void addRefusals() {
        endpoints.stream()
                .filter(known -> known.path().startsWith(Endpoint.BASE) && known.transport() != Transport.OPAQUE)
                .collect(Collectors.groupingBy(Endpoint::path, LinkedHashMap::new, Collectors.toList()))
                .forEach(this::refuseOtherMethods);
        route(null, Permission.READ);
        router.errorHandler(400, context -> answers.fail(context, ApiException.invalid(MALFORMED)));
        router.errorHandler(404, context -> answers.fail(context, ApiException.nothingAt(context.request().path())));
        router.errorHandler(413, context -> answers.fail(context, new ApiException(413, "RequestBodyTooLarge",
                "the request body is too large: at most " + context.get(BODY_LIMIT, settings.maxBodyBytes())
                + " bytes are allowed")));
        router.errorHandler(500, context -> answers.fail(context, context.failure()));
    }

    private void refuseOtherMethods(String path, List<Endpoint<?, ?>> served) {
        String allow = served.stream().map(Endpoint::method).sorted().collect(Collectors.joining(", "));
        boolean open = served.stream().allMatch(known -> known.permission() == Permission.NONE);
        route(path, open ? Permission.NONE : Permission.READ).handler(context -> {
            context.response().putHeader(HttpHeaders.ALLOW, allow);
            if (served.getFirst().transport() == Transport.STREAM) {
                context.response().setStatusCode(405).end();
            } else {
                answers.fail(context, new ApiException(
                        405, "MethodNotAllowed", "only " + allow + " is possible at " + context.request().path()));
            }
        });
    }

    private Route endpoint(Endpoint<?, ?> endpoint) {
        endpoints.add(endpoint);
        return route(endpoint.path(), endpoint.permission()).method(HttpMethod.valueOf(endpoint.method()));
    }

    /**
     * A route whose further handlers get only the requests that have the permission.
     *
     * @param path null for all
     */
    private Route route(String path, Permission permission) {
        Route route = path == null ? router.route() : router.route(path.replace('{', ':').replace("}", ""));
        return route.putMetadata(PERMISSION, permission).handler(guard(request -> access.check(request, permission)));
    }

    /** Made at its first use and on a worker thread, so that neither a node's start nor other requests wait for it. */
    private CompletionStage<Answer<JsonNode>> describe(Vertx vertx, List<Feed<?>> feeds) {
        if (description == null) {
            description = vertx.executeBlocking(() -> new Answer<>(200, OpenApi.describe(endpoints(), feeds)), false)
                    .toCompletionStage();
        }
        return description;
    }

    /** A browser is sent on. A program is refused, so that its owner learns that its token has travelled in clear. */
    private void requireHttps(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (!settings.port().refuses(request) || OPEN_IN_PLAIN.contains(String.valueOf(request.path()))) {
            context.next();
        } else if (request.method().equals(HttpMethod.GET) && request.authority() != null && request.uri().startsWith("/")
                && !request.path().startsWith(Endpoint.BASE)) {
            context.response().setStatusCode(308)
                    .putHeader(HttpHeaders.LOCATION, "https://" + request.authority() + request.uri()).end();
        } else {
            throw new ApiException(403, "HttpsRequired", "this node requires HTTPS: begin its address with https://");
        }
    }

    private void admit(RoutingContext context) {
        if (requests >= settings.maxRequests()) {
            throw ApiException.busy("this node is already handling " + requests + " management requests");
        }
        requests++;
        context.addEndHandler(end -> requests--);
        context.next();
    }

    private Handler<RoutingContext> json(Function<RoutingContext, Record> reply) {
        return step(context -> Answers.send(context, new Answer<>(200, reply.apply(context))));
    }

    private Handler<RoutingContext> guard(Consumer<HttpServerRequest> check) {
        return step(context -> {
            check.accept(context.request());
            context.next();
        });
    }

    /** Answers the error that the handler throws. */
    private Handler<RoutingContext> step(Handler<RoutingContext> handler) {
        return context -> {
            try {
                handler.handle(context);
            } catch (ApiException e) {
                answers.fail(context, e);
            }
        };
    }
}
