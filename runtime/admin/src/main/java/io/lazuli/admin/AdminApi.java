package io.lazuli.admin;

import io.lazuli.admin.access.AdminAccess;
import io.lazuli.admin.access.SecurityHeaders;
import io.lazuli.admin.access.SessionRoutes;
import io.lazuli.admin.live.LiveStreams;
import io.lazuli.admin.proxy.StorageProxy;
import io.lazuli.admin.proxy.StorageTarget;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.upload.PackageUploads;
import io.lazuli.backup.routes.TransferRoutes;
import io.lazuli.cluster.CloudView;
import io.lazuli.cluster.NodeRoutes;
import io.lazuli.console.ConsoleFiles;
import io.lazuli.entity.EntityRoutes;
import io.lazuli.fabric.routes.DeploymentRoutes;
import io.lazuli.fabric.routes.JobRoutes;
import io.lazuli.fabric.routes.PackageRoutes;
import io.lazuli.fabric.routes.UpdateRoutes;
import io.lazuli.gateway.routes.GatewayRoutes;
import io.lazuli.meter.routes.BillingRoutes;
import io.lazuli.meter.routes.QuotaRoutes;
import io.lazuli.monitor.diagnosis.DiagnosisRoutes;
import io.lazuli.monitor.events.EventRoutes;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.routes.AccountRoutes;
import io.lazuli.storage.service.routes.LinkRoutes;
import io.lazuli.storage.service.routes.PartitionRoutes;
import io.lazuli.storage.service.routes.QueueRoutes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The management REST API of a node, {@code /api/v1}; every node that serves it answers for the whole cloud. Owns its HTTP
 * servers on one event loop and keeps nothing over a restart. All limits are in {@link AdminSettings}; what is beyond one
 * is answered 413 or 503 at once.
 */
public final class AdminApi {

    private static final String BASE = "/api/v1";
    private static final int MAX_URI_BYTES = 64 << 10;
    private static final int MAX_HEADER_BYTES = 16 << 10;

    private interface Operation extends Function<RoutingContext, CompletionStage<Answer>> {}

    private final AdminSettings settings;
    private final ConsoleSetup console;
    private final StorageProxy storage;
    private final AdminAccess access;
    private final CloudView cloud;
    private final TransferRoutes transfers;
    private final LiveStreams live;
    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
    private IntFunction<Future<HttpServer>> bind;
    private Context serverLoop;
    private int requests;

    private AdminApi(AdminSettings settings, ManagedCloud cloud, ConsoleSetup console, StorageProxy storage) {
        this.settings = settings;
        this.console = console;
        this.storage = storage;
        this.access = new AdminAccess(settings.token(), console);
        this.cloud = cloud.view();
        this.transfers = new TransferRoutes(cloud.transfers());
        this.live = new LiveStreams(settings, cloud);
    }

    /**
     * Completes when requests are served.
     *
     * @param port 0 for any that is free
     * @throws io.lazuli.kernel.SettingsException if the API must not be bound to this host with these settings
     */
    public static CompletionStage<AdminApi> start(
            Vertx vertx, AdminSettings settings, String host, int port, ManagedCloud cloud, MetricsEndpoint metrics,
            ConsoleSetup console) {
        AdminAccess.checkBinding(settings, host);
        AdminApi api = new AdminApi(settings, cloud, console, new StorageProxy(vertx, console, host));
        Router router = api.router(vertx, cloud);
        router.route().order(-2).handler(SecurityHeaders::add);
        // Before all others: it has a token and a limit of its own.
        router.route(MetricsEndpoint.PATH).order(-1).handler(context -> metrics.handle(context.request()));
        HttpServerOptions options = new HttpServerOptions()
                .setMaxInitialLineLength(MAX_URI_BYTES)
                .setMaxHeaderSize(MAX_HEADER_BYTES)
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setIdleTimeout((int) settings.idleTimeoutMillis());
        api.bind = number -> vertx.createHttpServer(options).requestHandler(router).listen(number, host);
        return api.bind.apply(port)
                .map(server -> {
                    api.serverLoop = vertx.getOrCreateContext();
                    api.servers.add(server);
                    return api;
                })
                .toCompletionStage();
    }

    public int port() {
        return servers.getFirst().actualPort();
    }

    /** Serves the same at one more port, on the same event loop and within the same limits. Completes with the port. */
    public CompletionStage<Integer> listenAlso(int port) {
        return Future.<HttpServer>future(bound -> serverLoop.runOnContext(now -> bind.apply(port).onComplete(bound)))
                .map(server -> {
                    servers.add(server);
                    return server.actualPort();
                })
                .toCompletionStage();
    }

    /** Accepts nothing more, lets the requests that are under way end for at most {@code stop-timeout}, then closes. */
    public CompletionStage<Void> stop() {
        live.stop();
        long millis = settings.stopTimeoutMillis();
        return Future.join(servers.stream().map(server -> server.shutdown(millis, TimeUnit.MILLISECONDS)).toList())
                .<Void>mapEmpty()
                .onComplete(closed -> storage.stop())
                .onComplete(closed -> transfers.stop()).toCompletionStage();
    }

    private Router router(Vertx vertx, ManagedCloud managed) {
        PackageUploads uploads = new PackageUploads(vertx, settings);
        PackageRoutes packages = new PackageRoutes(managed.packages(), uploads);
        DeploymentRoutes deployments = new DeploymentRoutes(uploads, managed.fabric(), managed.gateways());
        UpdateRoutes updates = new UpdateRoutes(managed.fabric().updates(), managed.gateways(), packages);
        GatewayRoutes gateways = new GatewayRoutes(managed.gateways());
        JobRoutes jobs = new JobRoutes(managed.fabric().jobs());
        QueueRoutes queues = new QueueRoutes(managed.queues());
        AccountRoutes accounts = new AccountRoutes(managed.accounts(), managed.blobSettings());
        ChunkRoutes chunks = new ChunkRoutes(managed.chunks());
        NodeRoutes nodes = new NodeRoutes(managed.nodes(), cloud, managed.fabric());
        PartitionRoutes partitions = new PartitionRoutes(managed.partitions());
        Router router = Router.router(vertx);
        consoleRoutes(router);
        // Before the token is checked: load balancers have none.
        router.route("/ready").method(HttpMethod.GET).method(HttpMethod.HEAD).handler(context -> send(context, gateways.ready()));
        router.route().handler(this::admit);
        BodyHandler bodies = BodyHandler.create(false).setBodyLimit(settings.maxBodyBytes());
        router.route().handler(context -> {
            if (context.request().method() == HttpMethod.POST) {
                bodies.handle(context);
            } else {
                context.next();
            }
        });
        routes(router, "/ready", Map.of(HttpMethod.GET, this::ready));
        routes(router, "/status", Map.of(HttpMethod.GET, request -> cloud.status().thenApply(status -> Answer.ok(AdminJson.status(status)))));
        routes(router, "/deployments", Map.of(HttpMethod.GET, deployments::list));
        router.put(BASE + "/deployments/:name").handler(context -> serve(context,
                request -> UpdateRoutes.takesDeploy(request) ? updates.deploy(request) : deployments.deploy(request), 2 * settings.uploadTimeoutMillis()));
        routes(router, "/deployments/:name", Map.of(HttpMethod.GET, deployments::show, HttpMethod.DELETE, deployments::remove), "PUT");
        routes(router, "/deployments/:name/set", Map.of(HttpMethod.POST, updates::set));
        routes(router, "/deployments/:name/rollback", Map.of(HttpMethod.POST, updates::rollBack));
        routes(router, "/deployments/:name/swap", Map.of(HttpMethod.POST, updates::swap));
        routes(router, "/deployments/:name/resume", Map.of(HttpMethod.POST, updates::resume));
        routes(router, "/deployments/:name/staged", Map.of(HttpMethod.DELETE, updates::discardStaged));
        routes(router, "/deployments/:name/history", Map.of(HttpMethod.GET, updates::history));
        routes(router, "/deployments/:name/diff", Map.of(HttpMethod.GET, updates::diff));
        routes(router, "/packages/:digest/name", Map.of(HttpMethod.GET, updates::packageName));
        routes(router, "/deployments/:name/start", Map.of(HttpMethod.POST, deployments::start));
        routes(router, "/deployments/:name/stop", Map.of(HttpMethod.POST, deployments::stop));
        routes(router, "/deployments/:name/scale", Map.of(HttpMethod.POST, deployments::scale));
        routes(router, "/deployments/:name/instances/:role/:index/restart", Map.of(HttpMethod.POST, deployments::restart));
        routes(router, "/deployments/:name/logs", Map.of(HttpMethod.GET, deployments::log));
        routes(router, "/deployments/:name/requests", Map.of(HttpMethod.GET, gateways::requests));
        routes(router, "/deployments/:name/jobs", Map.of(HttpMethod.GET, jobs::list));
        routes(router, "/deployments/:name/jobs/:role/runs", Map.of(HttpMethod.POST, jobs::start));
        routes(router, "/deployments/:name/jobs/:role/runs/:number", Map.of(HttpMethod.GET, jobs::read));
        routes(router, "/deployments/:name/jobs/:role/runs/:number/stop", Map.of(HttpMethod.POST, jobs::stop));
        EntityRoutes entities = new EntityRoutes(managed.entities(), settings.requestTimeoutMillis());
        routes(router, "/deployments/:name/entities/:role", Map.of(HttpMethod.GET, entities::list, HttpMethod.POST, entities::ask));
        routes(router, "/instances", Map.of(HttpMethod.GET, deployments::instances));
        router.put(BASE + "/packages/:digest").handler(context -> serve(context, packages::put, 2 * settings.uploadTimeoutMillis()));
        routes(router, "/packages/:digest", Map.of(HttpMethod.GET, packages::find), "PUT");
        routes(router, "/packages/:digest/settings", Map.of(HttpMethod.GET, packages::settings));
        routes(router, "/own-account", Map.of(HttpMethod.GET, queues::account));
        for (String path : List.of("/queues", "/accounts/:account/queues")) {
            AccountOperations known = managed.accounts();
            routes(router, path, Map.of(HttpMethod.GET, queues.inAccount(known, QueueRoutes::list)::apply));
            routes(router, path + "/:queue", Map.of(HttpMethod.PUT, queues.inAccount(known, QueueRoutes::create)::apply,
                    HttpMethod.DELETE, queues.inAccount(known, QueueRoutes::delete)::apply));
            routes(router, path + "/:queue/messages", Map.of(HttpMethod.POST, queues.inAccount(known, QueueRoutes::put)::apply));
            routes(router, path + "/:queue/receive", Map.of(HttpMethod.POST, queues.inAccount(known, QueueRoutes::receive)::apply));
            routes(router, path + "/:queue/peek", Map.of(HttpMethod.GET, queues.inAccount(known, QueueRoutes::peek)::apply));
            routes(router, path + "/:queue/requeue", Map.of(HttpMethod.POST, queues.inAccount(known, QueueRoutes::requeue)::apply));
        }
        routes(router, "/accounts", Map.of(HttpMethod.GET, accounts::list));
        routes(router, "/accounts/:account", Map.of(HttpMethod.PUT, accounts::create, HttpMethod.DELETE, accounts::delete));
        routes(router, "/accounts/:account/blob-settings", Map.of(
                HttpMethod.GET, accounts::blobSettings, HttpMethod.PUT, accounts::setBlobSettings));
        router.put(BASE + "/accounts/:account/lifecycle").handler(bodies);
        routes(router, "/accounts/:account/lifecycle", Map.of(
                HttpMethod.GET, accounts::lifecycle, HttpMethod.PUT, accounts::setLifecycle, HttpMethod.DELETE, accounts::clearLifecycle));
        QuotaRoutes quotas = new QuotaRoutes(managed.quotas(), managed.accounts());
        routes(router, "/accounts/:account/quota", Map.of(HttpMethod.GET, quotas::show, HttpMethod.PUT, quotas::set));
        LinkRoutes links = new LinkRoutes(managed.accounts(), console);
        routes(router, "/accounts/:account/links", Map.of(HttpMethod.POST, links::link));
        routes(router, "/accounts/:account/connection-string", Map.of(HttpMethod.GET, links::connectionString));
        routes(router, "/accounts/:account/keys", Map.of(HttpMethod.GET, accounts::keys));
        routes(router, "/accounts/:account/keys/:key/roll", Map.of(HttpMethod.POST, accounts::rollKey));
        routes(router, "/nodes/:node/remove", Map.of(HttpMethod.POST, nodes::remove));
        routes(router, "/nodes/:node/replace", Map.of(HttpMethod.POST, nodes::replace));
        routes(router, "/nodes/:node/drain", Map.of(HttpMethod.POST, nodes::drain));
        routes(router, "/nodes/:node/resume", Map.of(HttpMethod.POST, nodes::resume));
        DiagnosisRoutes diagnosis = new DiagnosisRoutes(managed.diagnosis());
        routes(router, "/diagnosis", Map.of(HttpMethod.GET, diagnosis::members));
        routes(router, "/diagnosis/:node/:topic", Map.of(HttpMethod.GET, diagnosis::ask));
        routes(router, "/stopping", Map.of(HttpMethod.POST, nodes::stopping));
        billingRoutes(router, new BillingRoutes(managed.billing(), managed.fabric(), managed.accounts()));
        router.put(BASE + "/transfer/:operation").handler(context -> transfers.serve(context)
                .onSuccess(bytes -> send(context, bytes)).onFailure(failure -> fail(context, failure)));
        routes(router, "/events", Map.of(HttpMethod.GET, new EventRoutes(managed.events())::list));
        routes(router, "/live", Map.of(), "GET");
        routes(router, "/chunks", Map.of(HttpMethod.GET, chunks::list));
        routes(router, "/partitions", Map.of(HttpMethod.GET, partitions::list));
        router.errorHandler(400, context -> fail(context, AdminErrors.invalid("the request is malformed; check how its path and query are encoded")));
        router.errorHandler(404, context -> fail(context, new AdminException(404, "NotFound", "there is nothing at " + context.request().path())));
        router.errorHandler(413, context -> fail(context,
                new AdminException(413, "RequestBodyTooLarge", "the request body is too large: at most " + settings.maxBodyBytes() + " bytes are allowed")));
        router.errorHandler(500, context -> fail(context, context.failure()));
        return router;
    }

    /** None of these counts for {@code max-requests}. Pages and sign-in need no token. */
    private void consoleRoutes(Router router) {
        router.route().handler(this::passToStorage);
        ConsoleFiles files = new ConsoleFiles();
        router.route("/").handler(guard(access::checkHost)).handler(files);
        router.route("/console/*").handler(guard(access::checkHost));
        router.route("/console/*").handler(files);
        SessionRoutes sessions = new SessionRoutes(access, console.clock());
        router.route(BASE + "/session").handler(guard(access::checkOrigin));
        router.post(BASE + "/session").handler(BodyHandler.create(false).setBodyLimit(SessionRoutes.MAX_BODY_BYTES));
        routes(router, "/session", Map.of(
                HttpMethod.GET, sessions::show, HttpMethod.POST, sessions::signIn, HttpMethod.DELETE, sessions::signOut));
    }

    /** Goes by the path as it was sent: the router would normalise the names of blobs. */
    private void passToStorage(RoutingContext context) {
        if (!(context.request().path() instanceof String path && path.startsWith(StorageTarget.PREFIX))) {
            context.next();
            return;
        }
        try {
            access.check(context.request());
            storage.serve(context).onFailure(failure -> fail(context, failure));
        } catch (AdminException e) {
            fail(context, e);
        }
    }

    private static Handler<RoutingContext> guard(Consumer<HttpServerRequest> check) {
        return context -> {
            try {
                check.accept(context.request());
            } catch (AdminException e) {
                fail(context, e);
                return;
            }
            context.next();
        };
    }

    private void billingRoutes(Router router, BillingRoutes billing) {
        routes(router, "/usage", Map.of(HttpMethod.GET, billing::usage));
        routes(router, "/bill", Map.of(HttpMethod.GET, billing::bill));
        routes(router, "/prices", Map.of(HttpMethod.GET, billing::prices, HttpMethod.POST, billing::setPrices));
        routes(router, "/prices/:from", Map.of(HttpMethod.DELETE, billing::removePrices));
        routes(router, "/tags", Map.of(HttpMethod.GET, billing::tags, HttpMethod.POST, billing::tags));
        routes(router, "/budgets", Map.of(HttpMethod.GET, request -> billing.budgets()));
        routes(router, "/budgets/:name", Map.of(HttpMethod.POST, billing::setBudget, HttpMethod.DELETE, billing::removeBudget));
        routes(router, "/budgets/:name/resume", Map.of(HttpMethod.POST, billing::resumeBudget));
    }

    private void routes(Router router, String path, Map<HttpMethod, Operation> operations, String... otherMethods) {
        operations.forEach((method, operation) ->
                router.route(method, BASE + path).handler(context -> serve(context, operation, settings.requestTimeoutMillis())));
        String allow = Stream.concat(operations.keySet().stream().map(HttpMethod::name), Stream.of(otherMethods))
                .sorted().collect(Collectors.joining(", "));
        router.route(BASE + path).handler(context -> {
            context.response().putHeader(HttpHeaders.ALLOW, allow);
            fail(context, new AdminException(405, "MethodNotAllowed", "only " + allow + " is possible at " + context.request().path()));
        });
    }

    private void admit(RoutingContext context) {
        try {
            access.check(context.request());
            if (context.request().method() == HttpMethod.GET && context.normalizedPath().equals(BASE + "/live")) {
                live.open(context);
                return;
            }
            if (requests >= settings.maxRequests()) {
                throw AdminErrors.busy("this node is already handling " + requests + " management requests");
            }
        } catch (AdminException e) {
            fail(context, e);
            return;
        }
        requests++;
        context.addEndHandler(end -> requests--);
        context.next();
    }

    private CompletionStage<Answer> ready(RoutingContext context) {
        return cloud.readiness().thenApply(readiness -> new Answer(readiness.ready() ? 200 : 503, AdminJson.readiness(readiness)));
    }

    /** Runs an operation and answers on the request's own event loop, whatever thread the result comes from. */
    private void serve(RoutingContext context, Operation operation, long timeoutMillis) {
        Context loop = context.vertx().getOrCreateContext();
        CompletionStage<Answer> stage;
        try {
            stage = operation.apply(context);
        } catch (RuntimeException e) {
            stage = CompletableFuture.failedStage(e);
        }
        CompletionStage<Answer> bounded = stage.toCompletableFuture().copy().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
        Future.fromCompletionStage(bounded, loop)
                .onSuccess(answer -> send(context, answer))
                .onFailure(failure -> fail(context, failure));
    }

    private static void fail(RoutingContext context, Throwable failure) {
        send(context, AdminErrors.answer(failure));
    }

    private static void send(RoutingContext context, Buffer bytes) {
        if (!context.response().closed()) {
            context.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/octet-stream")
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store").end(bytes);
        }
    }

    private static void send(RoutingContext context, Answer answer) {
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed()) {
            return;
        }
        if (answer.status() == 401) {
            response.putHeader("WWW-Authenticate", "Bearer");
        }
        if (answer.status() == 408) {
            response.putHeader(HttpHeaders.CONNECTION, "close");
        }
        response.setStatusCode(answer.status())
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json; charset=utf-8")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(answer.body().toBuffer());
    }
}
