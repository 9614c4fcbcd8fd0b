package io.lazuli.admin.access;

import io.lazuli.admin.tokens.SignOuts;
import io.lazuli.admin.tokens.StoredToken;
import io.lazuli.admin.tokens.TokenCaller;
import io.lazuli.api.ApiException;
import io.lazuli.api.Caller;
import io.lazuli.api.RequestReader;
import io.lazuli.api.Resource;
import io.lazuli.api.server.ServerApi;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.ConsolePort;
import io.lazuli.service.audit.AuditEntry;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Signing in to the console and out of it. These routes are open to clients without a token. For one event loop. */
public final class SessionRoutes {

    public static final int MAX_BODY_BYTES = 16 << 10;

    private static final int MAX_SIGN_OUTS = 32;
    private static final Duration LINK_LIFETIME = Duration.ofMinutes(2);

    private final AdminAccess access;
    private final SignOuts signOuts;
    private final Recorder recorder;
    private final Clock clock;
    /** Each counts while the admin token lasts that has made it. */
    private final ShortLivedCodes<BooleanSupplier> links;
    private final SignInAttempts attempts = new SignInAttempts();
    private final TenantLimiter signingOut =
            new TenantLimiter(MAX_SIGN_OUTS, count -> "this node is already ending " + count + " sessions");

    public SessionRoutes(AdminAccess access, SignOuts signOuts, Recorder recorder, Clock clock) {
        this.access = access;
        this.signOuts = signOuts;
        this.recorder = recorder;
        this.clock = clock;
        this.links = new ShortLivedCodes<>(LINK_LIFETIME, clock);
    }

    /** Where no sign-in is required, it removes the cookie of a session that has ended, which would keep the browser out. */
    public Future<ServerApi.Session> show(RoutingContext context) {
        HttpServerRequest request = context.request();
        return isValid(() -> access.credentialOf(request), context).map(valid -> {
            if (!valid && BearerTokens.presentedBy(request).isPresent()) {
                access.refused(request);
                recorder.record(context, 401, "Unauthorized");
            }
            if (!valid && !access.hasAdminToken() && access.sessionOf(request).orElse(null) instanceof Credential ended) {
                access.removeCookie(context, ended);
                return state(true);
            }
            return state(valid);
        });
    }

    public Future<ServerApi.Session> signIn(RoutingContext context) {
        HttpServerRequest request = context.request();
        byte[] body = context.body().isEmpty() ? new byte[0] : context.body().buffer().getBytes();
        if (body.length == 0 && !access.hasAdminToken()) {
            return Future.succeededFuture(state(true));
        }
        String token = ServerApi.Token.read(RequestReader.object(body)).token();
        String client = access.clientOf(request);
        if (!attempts.allows(client, clock.nanos())) {
            context.response().putHeader(HttpHeaders.RETRY_AFTER, Integer.toString(SignInAttempts.INTERVAL_SECONDS));
            throw new ApiException(429, "TooManySignIns",
                    "too many sign-ins have failed; try again in " + SignInAttempts.INTERVAL_SECONDS + " seconds");
        }
        return Future.succeededFuture().map(now -> links.take(token).filter(BooleanSupplier::getAsBoolean)
                        .<Credential>map(valid -> Credential.Owner.TOKEN).orElseGet(() -> access.credentialOf(token)))
                .compose(credential -> access.callerOf(credential, AdminRequestContext.of(context))
                        .map(caller -> begin(context, credential, caller)))
                .onFailure(failure -> {
                    if (isUnauthorized(failure)) {
                        attempts.failed(client, clock.nanos());
                    }
                });
    }

    private ServerApi.Session begin(RoutingContext context, Credential credential, Caller caller) {
        if (credential != Credential.Owner.LOOPBACK) {
            Optional<StoredToken> named = caller instanceof TokenCaller holder ? Optional.of(holder.token()) : Optional.empty();
            access.removeOtherCookies(context, named.isPresent() ? Credential.NamedCookies.class : Credential.Session.class);
            SessionSecrets.begin(context, access.sessions().begin(named, ConsoleOrigin.of(context.request()).https()));
            record(context);
        }
        return state(true);
    }

    /** Only the admin token gets a code. With a link of anybody else, a victim would work in a stranger's session. */
    public Future<ServerApi.Address> link(RoutingContext context) {
        HttpServerRequest request = context.request();
        ConsoleOrigin asked = ConsoleOrigin.of(request);
        // The command line speaks HTTPS where it can, but a browser may not trust the cloud's CA.
        boolean https = access.port().security().requiresTls() || asked.https() && !ConsoleOrigin.isLocal(request);
        String url =
                (asked.proxied() ? asked : new ConsoleOrigin(https, asked.host(), ConsolePort.of(asked.port()), false)).text();
        if (!access.hasAdminTokenIn(request)) {
            return Future.succeededFuture(new ServerApi.Address(url + "/"));
        }
        return access.callerOf(Credential.Owner.TOKEN, AdminRequestContext.of(context)).map(owner -> {
            record(context);
            return new ServerApi.Address(url + "/#link=" + links.add(access.adminTokenLasts()));
        });
    }

    /** A ticket opens nothing without the cookie. It is given only to a session, so that strangers cannot push out others. */
    public Future<ServerApi.Ticket> ticket(RoutingContext context) {
        HttpServerRequest request = context.request();
        String path = IssuerSignIn.text(context, "path");
        Credential session = access.sessionOf(request).orElseThrow(() -> ApiException.invalid("a ticket needs a session"));
        ConsoleOrigin.require(request);
        return access.callerOf(session, AdminRequestContext.of(context))
                .map(caller -> new ServerApi.Ticket(access.secrets().ticketFor(request, path)));
    }

    /** The cookie's name is derived from the token, so only who has a session is told it. */
    public Future<ServerApi.Session> signOut(RoutingContext context) {
        ServerApi.Session out = state(!access.hasAdminToken());
        if (!(access.sessionOf(context.request()).orElse(null) instanceof Credential found)) {
            return Future.succeededFuture(out);
        }
        ConsoleOrigin.require(context.request());
        Runnable release = signingOut.take(Optional.empty());
        access.removeCookie(context, found);
        Future<Void> ended = found instanceof Credential.IssuerCookie cookie ? endAtIssuer(context, cookie)
                : access.verified(found)
                        .compose(session -> session.isEmpty() ? Future.succeededFuture() : end(context, session.get()));
        return ended.andThen(done -> release.run()).map(out);
    }

    private Future<Void> endAtIssuer(RoutingContext context, Credential.IssuerCookie cookie) {
        return isValid(() -> cookie, context).compose(valid -> {
            if (!valid) {
                return Future.<Void>succeededFuture();
            }
            record(context);
            return access.logins().signOut(AdminRequestContext.of(context).login().orElseThrow());
        }).recover(failure -> Future.failedFuture(new ApiException(503, "SignOutNotStored",
                "the issuer could not end your session, so it may sign this browser in again: " + failure.getMessage())));
    }

    private Future<Void> end(RoutingContext context, Credential.Session session) {
        // Only the audit log needs this check. A session that fails it here may be valid on other nodes.
        return isValid(() -> session, context).otherwise(true).compose(valid -> {
            if (valid) {
                record(context);
            }
            return OnLoop.of(signOuts.end(session.tokenId(), session.endMillis()))
                    .recover(failure -> Future.failedFuture(new ApiException(503, "SignOutNotStored",
                            "the session has ended on this node; the others learn it when the cloud has a majority again")));
        });
    }

    private Future<Boolean> isValid(Supplier<Credential> presented, RoutingContext context) {
        return Future.succeededFuture().compose(now -> access.callerOf(presented.get(), AdminRequestContext.of(context)))
                .map(true)
                .recover(failure -> isUnauthorized(failure) ? Future.succeededFuture(false) : Future.failedFuture(failure));
    }

    private static boolean isUnauthorized(Throwable failure) {
        return failure instanceof ApiException refused && refused.status() == 401;
    }

    static void record(RoutingContext context) {
        AdminRequestContext requestContext = AdminRequestContext.of(context);
        requestContext.recordAs(AuditEntry.Kind.CHANGE);
        requestContext.onlyProject().ifPresent(own -> requestContext.actsOn(Resource.project(own), own));
    }

    private ServerApi.Session state(boolean signedIn) {
        return new ServerApi.Session(access.hasAdminToken(), signedIn);
    }
}
