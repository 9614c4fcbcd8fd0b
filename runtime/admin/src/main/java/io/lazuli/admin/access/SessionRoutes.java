package io.lazuli.admin.access;

import io.lazuli.api.ApiException;
import io.lazuli.api.RequestReader;
import io.lazuli.api.server.ServerApi;
import io.lazuli.kernel.Clock;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;

/** Signing in to the console and out of it. These routes are open to clients without a token. For one event loop. */
public final class SessionRoutes {

    public static final int MAX_BODY_BYTES = 16 << 10;

    private final AdminAccess access;
    private final Clock clock;
    private final SignInAttempts attempts = new SignInAttempts();

    public SessionRoutes(AdminAccess access, Clock clock) {
        this.access = access;
        this.clock = clock;
    }

    public ServerApi.Session show(RoutingContext context) {
        return state(access.sessions().isEmpty() || access.hasToken(context.request()) || access.hasSession(context.request()));
    }

    public ServerApi.Session signIn(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (access.sessions().isEmpty()) {
            return state(true);
        }
        byte[] body = context.body().isEmpty() ? new byte[0] : context.body().buffer().getBytes();
        String token = ServerApi.Token.read(RequestReader.object(body)).token();
        String client = access.clientOf(request);
        if (!attempts.allows(client, clock.nanos())) {
            context.response().putHeader(HttpHeaders.RETRY_AFTER, Integer.toString(SignInAttempts.INTERVAL_SECONDS));
            throw new ApiException(429, "TooManySignIns",
                    "too many sign-ins have failed; try again in " + SignInAttempts.INTERVAL_SECONDS + " seconds");
        }
        if (!access.isToken(token)) {
            attempts.failed(client, clock.nanos());
            throw new ApiException(401, "Unauthorized", "this is not the token that lazuli.admin.token of the nodes names");
        }
        boolean https = ConsoleOrigin.of(request).https();
        context.response().putHeader(HttpHeaders.SET_COOKIE, access.sessions().orElseThrow().begin(https));
        return state(true);
    }

    /** The cookie's name is derived from the token, so only who has a session is told it. */
    public ServerApi.Session signOut(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (access.hasSession(request)) {
            ConsoleOrigin.require(request);
            boolean https = ConsoleOrigin.of(request).https();
            context.response().putHeader(HttpHeaders.SET_COOKIE, access.sessions().orElseThrow().end(https));
        }
        return state(access.sessions().isEmpty());
    }

    private ServerApi.Session state(boolean signedIn) {
        return new ServerApi.Session(access.sessions().isPresent(), signedIn);
    }
}
