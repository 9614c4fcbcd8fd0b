package io.lazuli.admin.access;

import io.lazuli.admin.tokens.Role;
import io.lazuli.admin.tokens.SignedInCaller;
import io.lazuli.api.ApiException;
import io.lazuli.api.Caller;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Name;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.service.audit.AuditEntry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one decision of every route, made before the body is read. It is made again each second while a request of anybody but
 * the holder of the admin token lasts. For one event loop.
 */
public final class Gate {

    private static final long WATCH_MILLIS = 1_000;
    /** Of the requests that wait for the table of access, and as many of those that wait for a resource's project. */
    private static final int MAX_WAITING = 4_096;
    private static final long LOOKUP_TIMEOUT_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(Gate.class);

    /**
     * What a route demands.
     *
     * @param permission {@link Permission#NONE} admits every valid token, also one without grants
     * @param resource gets {@link Call#project}; an empty result admits a grant of any scope
     * @param creates whether a name that nobody has counts as one of the call's project
     * @param otherRole admits a request that names no resource, in place of the permission
     */
    public record Demand(Permission permission, Function<Optional<String>, Optional<Resource>> resource, boolean creates,
            Optional<String> otherRole) {

        public static final Demand ANY_TOKEN = new Demand(Permission.NONE, project -> Optional.empty(), false);

        public Demand(Permission permission, Function<Optional<String>, Optional<Resource>> resource, boolean creates) {
            this(permission, resource, creates, Optional.empty());
        }

        boolean admitsAnywhere(Caller caller) {
            return permission == Permission.NONE || caller.mayAnywhere(permission)
                    || caller instanceof SignedInCaller signedIn && otherRole.stream().flatMap(signedIn::scopesOf).count() > 0;
        }
    }

    private final AdminAccess access;
    private final Authority authority;
    private final Recorder recorder;
    private final TenantLimiter identifying =
            new TenantLimiter(MAX_WAITING, count -> count + " requests wait for the check of their tokens");
    private final TenantLimiter lookingUp =
            new TenantLimiter(MAX_WAITING, count -> count + " requests wait for the check of their projects");

    public Gate(AdminAccess access, Authority authority, Recorder recorder) {
        this.access = access;
        this.authority = authority;
        this.recorder = recorder;
    }

    /**
     * Fails with the {@link ApiException} to answer. The body waits while the decision does.
     *
     * @param cut answers a request whose caller has lost the right to it before its answer has begun
     */
    public Future<Void> admit(RoutingContext context, Demand demand, Handler<Throwable> cut) {
        AdminRequestContext requestContext = AdminRequestContext.of(context);
        Future<Void> decided = Future.succeededFuture().map(now -> access.credentialOf(context.request()))
                .compose(credential -> identify(credential, requestContext)
                        .compose(caller -> decide(context, demand, caller)
                                .recover(failure -> decideAgain(context, demand, credential, failure)))
                        .map(allowed -> {
                            if (credential != Credential.Owner.LOOPBACK && !context.response().closed()) {
                                new Watch(context, credential, allowed, cut).begin();
                            }
                            return null;
                        }));
        decided.onFailure(failure -> {
            if (failure instanceof ApiException refused && refused.status() == 401) {
                access.refused(context.request());
            }
        });
        HttpServerRequest request = context.request();
        if (decided.isComplete() || request.isEnded()) {
            return decided;
        }
        request.pause();
        return decided.andThen(done -> {
            if (!request.isEnded()) {
                request.resume();
            }
        });
    }

    private Future<Caller> identify(Credential credential, AdminRequestContext requestContext) {
        if (credential instanceof Credential.Owner) {
            return access.callerOf(credential, requestContext);
        }
        Runnable release = identifying.take(Optional.empty());
        return access.callerOf(credential, requestContext).andThen(done -> release.run());
    }

    /** Another node may have given a grant within the lease. */
    private Future<Predicate<Caller>> decideAgain(
            RoutingContext context, Demand demand, Credential credential, Throwable failure) {
        if (!(failure instanceof ApiException refused) || refused.status() != 403) {
            return Future.failedFuture(failure);
        }
        AdminRequestContext requestContext = AdminRequestContext.of(context);
        Caller before = requestContext.caller();
        Runnable release = lookingUp.take(requestContext.tenant());
        return access.catchUp(requestContext).andThen(done -> release.run())
                .compose(done -> identify(credential, requestContext))
                .compose(caller -> caller.equals(before) ? Future.failedFuture(failure) : decide(context, demand, caller));
    }

    /** Completes with the condition by which the caller was admitted. */
    private Future<Predicate<Caller>> decide(RoutingContext context, Demand demand, Caller caller) {
        AdminRequestContext requestContext = AdminRequestContext.of(context);
        Permission needed = demand.permission();
        Optional<String> project = namedProject(context).or(requestContext::onlyProject);
        requestContext.inProject(project);
        Optional<Resource> named = demand.resource().apply(project);
        if (named.isEmpty()) {
            requestContext.onlyProject().ifPresent(own -> requestContext.actsOn(Resource.project(own), own));
            return require(caller, demand::admitsAnywhere, needed, named);
        }
        Resource resource = named.get();
        boolean owned = isOwned(resource);
        requestContext.actsOn(resource, owned ? "" : resource.name());
        if (caller.mayInCloud(needed)) {
            if (owned && requestContext.endpoint().flatMap(Recorder::kindOf).equals(Optional.of(AuditEntry.Kind.CHANGE))) {
                noteOwner(requestContext, resource);
            }
            return Future.succeededFuture(any -> any.mayInCloud(needed));
        }
        if (!owned) {
            return admitIn(requestContext, needed, resource, resource.name());
        }
        if (!caller.mayAnywhere(needed)) {
            return Future.failedFuture(Role.lacking(needed, named));
        }
        return ownerOf(resource, requestContext).compose(owner -> {
            if (owner.isPresent()) {
                requestContext.actsOn(resource, owner.get());
                return admitIn(requestContext, needed, resource, owner.get());
            }
            if (!demand.creates()) {
                // The handler must not run: another project may take the name at any moment.
                return Future.failedFuture(resource.notFound());
            }
            String home = project.orElse(Resource.DEFAULT_PROJECT);
            requestContext.actsOn(resource, home);
            return admitIn(requestContext, needed, Resource.project(home), home);
        });
    }

    private static boolean isOwned(Resource resource) {
        return resource.kind() != Resource.Kind.CLOUD && resource.kind() != Resource.Kind.PROJECT;
    }

    private static Future<Predicate<Caller>> admitIn(
            AdminRequestContext requestContext, Permission needed, Resource resource, String project) {
        return require(requestContext.caller(), any -> any.may(needed, resource, project), needed, Optional.of(resource))
                .andThen(decided -> requestContext.admitIn(Optional.of(project).filter(admitted -> decided.succeeded())));
    }

    private static Future<Predicate<Caller>> require(
            Caller caller, Predicate<Caller> allowed, Permission needed, Optional<Resource> resource) {
        return allowed.test(caller) ? Future.succeededFuture(allowed) : Future.failedFuture(Role.lacking(needed, resource));
    }

    private Future<Optional<String>> ownerOf(Resource resource, AdminRequestContext requestContext) {
        Runnable release = lookingUp.take(requestContext.tenant());
        return OnLoop.of(lookUp(resource)).andThen(done -> release.run()).recover(failure -> {
            LOG.debug("the project of {} is not known", resource, failure);
            return Future.failedFuture(
                    new ApiException(503, "Unavailable", "this node cannot tell the project of " + resource + " now; try again"));
        });
    }

    /** The audit log would look too late for the project of what is deleted or moved. The request does not wait for this. */
    private void noteOwner(AdminRequestContext requestContext, Resource resource) {
        lookUp(resource).whenComplete((owner, failure) -> {
            if (failure != null) {
                LOG.debug("the project of {} is not known", resource, failure);
            } else if (requestContext.subject().equals(Optional.of(new AdminRequestContext.Subject(resource, "")))) {
                owner.ifPresent(project -> requestContext.actsOn(resource, project));
            }
        });
    }

    private CompletionStage<Optional<String>> lookUp(Resource resource) {
        return CompletableFuture.completedStage(resource).thenCompose(authority.projects()::of).toCompletableFuture()
                .orTimeout(LOOKUP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static Optional<String> namedProject(RoutingContext context) {
        if (context.request().query() == null) {
            return Optional.empty();
        }
        List<String> names = Query.values(context, "project");
        if (names.size() > 1) {
            throw ApiException.invalid("'project' is given more than once");
        }
        return names.stream().filter(name -> !name.isEmpty()).findFirst().map(Name.PROJECT::checked);
    }

    /** Ends one request when its token or session ends, when it loses its grant, or when its resource leaves the project. */
    private final class Watch {

        private final RoutingContext context;
        private final Credential credential;
        private final Predicate<Caller> allowed;
        private final Handler<Throwable> cut;
        /** The deployment or account, if a grant in its project has admitted the request. */
        private final Optional<AdminRequestContext.Subject> owned;
        private final BooleanSupplier adminTokenLasts = access.adminTokenLasts();
        private long timer;
        private boolean over;

        Watch(RoutingContext context, Credential credential, Predicate<Caller> allowed, Handler<Throwable> cut) {
            this.context = context;
            this.credential = credential;
            this.allowed = allowed;
            this.cut = cut;
            AdminRequestContext requestContext = AdminRequestContext.of(context);
            this.owned = requestContext.subject()
                    .filter(subject -> requestContext.admittedIn().isPresent() && isOwned(subject.resource()));
        }

        void begin() {
            context.addEndHandler(end -> stop());
            AdminRequestContext.of(context).onEndWatch(this::stop);
            schedule();
        }

        private void stop() {
            over = true;
            context.vertx().cancelTimer(timer);
        }

        private void schedule() {
            timer = context.vertx().setTimer(WATCH_MILLIS, fired -> check());
        }

        private void check() {
            owned.ifPresent(this::checkOwner);
            access.callerOf(credential, AdminRequestContext.of(context)).onComplete(now -> {
                if (over || isPastStopping()) {
                    return;
                }
                if (now.failed()) {
                    end(now.cause());
                } else if (restsOnAdminToken() && !adminTokenLasts.getAsBoolean()) {
                    end(new ApiException(401, "Unauthorized", "the admin token was replaced"));
                } else if (!allowed.test(now.result())) {
                    end(new ApiException(403, "Forbidden", "the grant that has admitted this request was taken away"));
                } else {
                    schedule();
                }
            });
        }

        private boolean restsOnAdminToken() {
            return !(credential instanceof Credential.NamedToken || credential instanceof Credential.OfIssuer);
        }

        /** Otherwise a body that is held back would act on whoever has the name next. */
        private void checkOwner(AdminRequestContext.Subject admitted) {
            OnLoop.of(lookUp(admitted.resource())).onComplete(owner -> {
                if (owner.failed()) {
                    LOG.debug("the project of {} is not known", admitted.resource(), owner.cause());
                } else if (!over && !isPastStopping() && !owner.result().orElse(admitted.project()).equals(admitted.project())) {
                    end(new ApiException(403, "Forbidden", admitted.resource() + " has left the project of this request"));
                }
            });
        }

        /** A change that has arrived whole goes on in any case, so its caller gets the true outcome. */
        private boolean isPastStopping() {
            HttpServerRequest request = context.request();
            boolean passedOn = AdminRequestContext.of(context).endpoint().map(Endpoint::transport)
                    .orElse(null) == Endpoint.Transport.OPAQUE;
            return !passedOn && request.isEnded() && !request.method().equals(HttpMethod.GET);
        }

        private void end(Throwable why) {
            over = true;
            HttpServerResponse response = context.response();
            if (context.request().isEnded() && !response.headWritten()) {
                cut.handle(why);
                return;
            }
            if (why instanceof ApiException refused) {
                recorder.record(context, refused.status(), refused.code());
            }
            AdminRequestContext.of(context).orderlyEnd().ifPresentOrElse(Runnable::run, response::reset);
        }
    }
}
