package io.lazuli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.admin.access.AdminAccess;
import io.lazuli.admin.access.AdminRequestContext;
import io.lazuli.admin.access.Authority;
import io.lazuli.admin.access.Gate;
import io.lazuli.admin.access.IssuerSignIn;
import io.lazuli.admin.access.Query;
import io.lazuli.admin.access.Recorder;
import io.lazuli.admin.access.SessionRoutes;
import io.lazuli.admin.access.TenantLimiter;
import io.lazuli.admin.live.LiveStreams;
import io.lazuli.admin.proxy.StorageProxy;
import io.lazuli.admin.proxy.StorageTarget;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.tunnel.Tunnels;
import io.lazuli.admin.upload.PackageUploads;
import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Endpoint.Transport;
import io.lazuli.api.Feed;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.RouteTable;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.gateway.GatewayApi;
import io.lazuli.api.identity.DeviceApi;
import io.lazuli.api.identity.InvitationApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.api.monitor.VisibleMetrics;
import io.lazuli.api.openapi.OpenApi;
import io.lazuli.api.server.ServerApi;
import io.lazuli.api.server.TunnelApi;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.console.ConsoleFiles;
import io.lazuli.security.identity.RoleGrant;
import io.lazuli.service.audit.AuditEntry;
import io.vertx.core.Future;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Leads each request through the {@link Gate} and the limits to its handler. Every route names its permission. For one event
 * loop.
 */
final class ApiRouter implements Handler<HttpServerRequest> {

    /** The key under which a route keeps its {@link Permission}. */
    static final String PERMISSION = "permission";

    /** The key under which a request keeps the limit of its body. */
    private static final String BODY_LIMIT = "body-limit";
    /** The metrics have a setting of their own. */
    private static final Set<String> OPEN_IN_PLAIN = Set.of(GatewayApi.READY.path(), ServerApi.METRICS.path());
    /** The roles that admit a caller in place of an endpoint's permission. */
    private static final Map<Endpoint<?, ?>, String> OTHER_ROLES = Map.of(UserApi.LOOK_UP, RoleGrant.DIRECTORY_READER,
            AccessApi.GRANTS, RoleGrant.DATA_GRANTER, AccessApi.ADD_GRANT, RoleGrant.DATA_GRANTER,
            AccessApi.REMOVE_GRANT, RoleGrant.DATA_GRANTER);

    /** The parts of the server that answer by themselves. None of them counts for {@code max-requests}. */
    record Parts(MetricsEndpoint metrics, StorageProxy storage, LiveStreams live, Tunnels tunnels) {}

    private final AdminSettings settings;
    private final AdminAccess access;
    private final Recorder recorder;
    private final Gate gate;
    private final Answers answers;
    private final TenantLimiter requests;
    private final PackageUploads uploads;
    private final ConsoleSetup console;
    private final Router router;
    private final List<Endpoint<?, ?>> endpoints = new ArrayList<>();
    private CompletionStage<Answer<JsonNode>> description;

    ApiRouter(
            Vertx vertx, AdminSettings settings, ConsoleSetup console, RouteTable services, Parts parts, Authority authority) {
        this.settings = settings;
        this.access = new AdminAccess(settings::token, settings.port(), console, authority);
        this.recorder = new Recorder(authority, settings);
        this.gate = new Gate(access, authority, recorder);
        this.answers = new Answers(services, recorder);
        this.requests = new TenantLimiter(settings.maxRequests(),
                count -> "this node is already handling " + count + " management requests");
        this.uploads = new PackageUploads(vertx, settings);
        this.console = console;
        this.router = Router.router(vertx);
        if (settings.port().security().requiresTls()) {
            router.route().putMetadata(PERMISSION, Permission.NONE).handler(step(this::requireHttps));
        }
        router.route().putMetadata(PERMISSION, Permission.NONE)
                .handler(step(context -> access.pace(context.request(), context::next)));
        addMetrics(parts.metrics(), services);
        addStorage(parts.storage());
        addConsole(new SessionRoutes(access, authority.signOuts(), recorder, console.clock()),
                new IssuerSignIn(access, authority.identities(), settings.port(), console));
        endpoint(ServerApi.LIVE).handler(step(parts.live()::open));
        List<Feed<?>> feeds = services.sources().stream().<Feed<?>>map(RouteTable.Source::feed).toList();
        addService(new RouteTable.Route<>(ServerApi.OPENAPI, (request, call) -> describe(vertx, feeds)));
        addService(new RouteTable.Route<>(AccessApi.WHOAMI, (request, call) ->
                CompletableFuture.completedStage(new Answer<>(200, ((HttpCall) call).requestContext().identity()))));
        addTunnels(parts.tunnels());
        services.webSockets().forEach(route -> addWebSocket(route, parts.tunnels()));
        services.routes().forEach(this::addService);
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

    /** The endpoint checks the configured tokens itself, because it knows a further one and has a port of its own too. */
    private void addMetrics(MetricsEndpoint metrics, RouteTable services) {
        endpoints.add(ServerApi.METRICS);
        TenantLimiter scrapes =
                new TenantLimiter(MetricsEndpoint.MAX_SCRAPES, count -> "this node is already answering " + count + " scrapes");
        router.route(ServerApi.METRICS.path()).putMetadata(PERMISSION, ServerApi.METRICS.permission()).handler(context -> {
            AdminRequestContext requestContext = AdminRequestContext.of(context);
            requestContext.aimsAt(ServerApi.METRICS);
            if (!metrics.isNamed(context.request())) {
                metrics.handle(context.request(), refused -> recorder.record(context, refused.status(), refused.code()));
                return;
            }
            admit(context, demandOf(ServerApi.METRICS, context), admitted -> {
                scrapes.hold(context);
                requestContext.worksUntil(metrics.scrape(context.request(), text ->
                        services.view(requestContext.caller(), requestContext.project())
                                .thenApply(view -> VisibleMetrics.visibleIn(view, text))));
            });
        });
    }

    /** It goes by the path as it was sent: the router would normalise the names of blobs. */
    private void addStorage(StorageProxy storage) {
        endpoints.addAll(List.of(ServerApi.READ_STORAGE, ServerApi.WRITE_STORAGE));
        router.route().putMetadata(PERMISSION, ServerApi.READ_STORAGE.permission()).handler(context -> {
            HttpServerRequest request = context.request();
            if (!(request.path() instanceof String path && path.startsWith(StorageTarget.PREFIX))) {
                context.next();
                return;
            }
            boolean reads = request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
            Endpoint<?, ?> endpoint = reads ? ServerApi.READ_STORAGE : ServerApi.WRITE_STORAGE;
            Supplier<StorageTarget> parsed = () -> StorageTarget.parse(path, request.query());
            AdminRequestContext.of(context).aimsAt(endpoint);
            Gate.Demand demand = new Gate.Demand(
                    endpoint.permission(), project -> Optional.of(Resource.account(parsed.get().account())), false);
            admit(context, demand, admitted -> {
                StorageTarget target = parsed.get();
                if (!reads) {
                    AdminRequestContext.of(context).recordAs(target.isOfWhole() ? AuditEntry.Kind.CHANGE : AuditEntry.Kind.DATA);
                }
                storage.serve(context, target, recorder).onFailure(failure -> answers.fail(context, failure));
            });
        });
    }

    private void addTunnels(Tunnels tunnels) {
        addService(new RouteTable.Route<>(TunnelApi.CHECK, tunnels::check));
        endpoint(TunnelApi.OPEN).handler(step(context -> {
            HttpCall call = callOf(context, Answers.NO_TIMEOUT);
            tunnels.open(context, TunnelApi.OPEN.read(call), call, recorder).onFailure(failure -> answers.fail(context, failure));
        }));
    }

    private void addWebSocket(RouteTable.WebSocketRoute<?> route, Tunnels tunnels) {
        endpoint(route.endpoint()).handler(step(context -> {
            HttpCall call = callOf(context, Answers.NO_TIMEOUT);
            tunnels.open(context, () -> route.open(call, call), recorder).onFailure(failure -> answers.fail(context, failure));
        }));
    }

    private void addConsole(SessionRoutes sessions, IssuerSignIn issuer) {
        ConsoleFiles files = new ConsoleFiles();
        endpoints.addAll(List.of(ServerApi.HOME, ServerApi.CONSOLE));
        open("/").handler(guard(access::checkHost)).handler(files);
        open("/console/*").handler(guard(access::checkHost)).handler(files);
        open(ServerApi.SESSION.path()).handler(guard(access::checkOrigin));
        BodyHandler tokens = BodyHandler.create(false).setBodyLimit(SessionRoutes.MAX_BODY_BYTES);
        endpoint(ServerApi.SESSION).handler(json(sessions::show));
        endpoint(ServerApi.SIGN_IN).handler(tokens::handle).handler(json(sessions::signIn));
        endpoint(ServerApi.SIGN_OUT).handler(json(sessions::signOut));
        open(ServerApi.CONSOLE_LINK.path()).handler(guard(access::checkOrigin));
        endpoint(ServerApi.CONSOLE_LINK).handler(tokens::handle).handler(json(sessions::link));
        open(ServerApi.TICKET.path()).handler(guard(access::checkOrigin));
        endpoint(ServerApi.TICKET).handler(tokens::handle).handler(json(sessions::ticket));
        open(ServerApi.BEGIN_SIGN_IN.path()).handler(guard(access::checkOrigin));
        endpoint(ServerApi.BEGIN_SIGN_IN).handler(tokens::handle).handler(json(issuer::begin));
        endpoint(ServerApi.FINISH_SIGN_IN).handler(tokens::handle).handler(json(issuer::finish));
    }

    private <Q extends Record, R> void addService(RouteTable.Route<Q, R> service) {
        Endpoint<Q, R> endpoint = service.endpoint();
        long timeoutMillis = switch (endpoint.transport()) {
            case BUFFERED -> settings.requestTimeoutMillis();
            // Once for the package to arrive, and once to use it.
            case UPLOAD -> 2 * settings.uploadTimeoutMillis();
            // The stream limits its silence, and lasts as long as it moves.
            case STREAM -> Answers.NO_TIMEOUT;
            case DOWNLOAD -> Answers.NO_TIMEOUT;
            case EVENTS, OPAQUE -> throw new IllegalArgumentException("only the server itself can serve " + endpoint);
        };
        Route route = endpoint(endpoint);
        if (endpoint.permission() != Permission.NONE) {
            // Strangers must not use up the places, and a load balancer must get its answer.
            route.handler(step(context -> {
                requests.hold(context);
                Recorder.kindOf(endpoint).ifPresent(AdminRequestContext.of(context)::recordAs);
                context.next();
            }));
        }
        route.handler(context -> {
            boolean small = endpoint.transport() == Transport.BUFFERED || endpoint.transport() == Transport.DOWNLOAD;
            if (small && (endpoint.method().equals("POST") || endpoint.hasBody())) {
                long maxBytes = Math.max(settings.maxBodyBytes(), endpoint.maxBodyBytes());
                BodyHandler.create(false).setBodyLimit(maxBytes).handle(context.put(BODY_LIMIT, maxBytes));
            } else {
                context.next();
            }
        }).handler(context -> {
            HttpCall call = callOf(context, timeoutMillis);
            answers.send(context, service.handle(call, call), timeoutMillis);
        });
    }

    /** What is not served is told only to those who have a token, apart from the paths that are open to all. */
    private void addRefusals() {
        endpoints.stream()
                .filter(known -> known.path().startsWith(Endpoint.BASE) && known.transport() != Transport.OPAQUE)
                .collect(Collectors.groupingBy(Endpoint::path, LinkedHashMap::new, Collectors.toList()))
                .forEach(this::refuseOtherMethods);
        forAnyToken(null);
        router.errorHandler(400, context -> answers.fail(context, ApiException.invalid(Query.MALFORMED)));
        router.errorHandler(404, context -> answers.fail(context, ApiException.nothingAt(context.request().path())));
        router.errorHandler(413, context -> answers.fail(context, new ApiException(413, "RequestBodyTooLarge",
                "the request body is too large: at most " + context.get(BODY_LIMIT, settings.maxBodyBytes())
                + " bytes are allowed")));
        router.errorHandler(500, context -> answers.fail(context, context.failure()));
    }

    private void refuseOtherMethods(String path, List<Endpoint<?, ?>> served) {
        String allow = served.stream().map(Endpoint::method).sorted().collect(Collectors.joining(", "));
        boolean open = served.stream().allMatch(known -> known.permission() == Permission.NONE);
        (open ? open(path) : forAnyToken(path)).handler(context -> {
            context.response().putHeader(HttpHeaders.ALLOW, allow);
            if (served.getFirst().transport() == Transport.STREAM) {
                context.response().setStatusCode(405).end();
            } else {
                answers.fail(context, new ApiException(
                        405, "MethodNotAllowed", "only " + allow + " is possible at " + context.request().path()));
            }
        });
    }

    /** A route whose further handlers get only the requests that the endpoint's declaration admits. */
    private Route endpoint(Endpoint<?, ?> endpoint) {
        endpoints.add(endpoint);
        return route(endpoint.path(), endpoint.permission()).method(HttpMethod.valueOf(endpoint.method())).handler(context -> {
            AdminRequestContext.of(context).aimsAt(endpoint);
            if (endpoint.permission() == Permission.NONE) {
                context.next();
            } else {
                admit(context, demandOf(endpoint, context), RoutingContext::next);
            }
        });
    }

    private Route open(String path) {
        return route(path, Permission.NONE);
    }

    private Route forAnyToken(String path) {
        return route(path, Permission.READ).handler(context -> admit(context, Gate.Demand.ANY_TOKEN, RoutingContext::next));
    }

    /** @param path null for all */
    private Route route(String path, Permission permission) {
        Route route = path == null ? router.route() : router.route(path.replace('{', ':').replace("}", ""));
        return route.putMetadata(PERMISSION, permission);
    }

    private Gate.Demand demandOf(Endpoint<?, ?> endpoint, RoutingContext context) {
        boolean needsNoGrant = endpoint.equals(AccessApi.WHOAMI) || DeviceApi.OF_THE_CALLER.contains(endpoint)
                || endpoint.equals(AccountApi.BLOB_ADDRESS) || endpoint.equals(InvitationApi.OUTCOME);
        return needsNoGrant ? Gate.Demand.ANY_TOKEN : new Gate.Demand(endpoint.permission(),
                project -> endpoint.resourceOf(callOf(context, Answers.NO_TIMEOUT), project), endpoint.target().creates(),
                Optional.ofNullable(OTHER_ROLES.get(endpoint)));
    }

    /** A client may have gone while the decision waited. Nothing would give back the places of its request. */
    private void admit(RoutingContext context, Gate.Demand demand, Handler<RoutingContext> admitted) {
        Handler<Throwable> refuse = failure -> answers.fail(context, failure);
        gate.admit(context, demand, refuse).map(decided -> {
            if (!context.response().closed()) {
                admitted.handle(context);
            }
            return decided;
        }).onFailure(refuse);
    }

    private HttpCall callOf(RoutingContext context, long timeoutMillis) {
        return new HttpCall(context, AdminRequestContext.of(context), timeoutMillis, uploads, console);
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

    private <R> Handler<RoutingContext> json(Function<RoutingContext, Future<R>> reply) {
        return step(context -> answers.send(context, reply.apply(context).map(state -> new Answer<>(200, state))));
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
