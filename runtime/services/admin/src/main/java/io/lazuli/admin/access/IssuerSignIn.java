package io.lazuli.admin.access;

import io.lazuli.admin.settings.AdminPort;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.tokens.SignedInCaller;
import io.lazuli.api.ApiException;
import io.lazuli.api.RequestReader;
import io.lazuli.api.server.ServerApi;
import io.lazuli.security.identity.BrowserSignIn;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Signs the console in at the cloud's issuer. The browser comes back to the console's page, which needs no cookie, and the page
 * hands in the code. So all cookies can be {@code SameSite=Strict}. These routes are open to clients without a token. For one
 * event loop.
 */
public final class IssuerSignIn {

    private static final int MAX_UNDER_WAY = 32;

    private final AdminAccess access;
    private final BrowserSignIn browsers;
    private final AdminPort port;
    private final ConsoleSetup console;
    private final TenantLimiter underWay =
            new TenantLimiter(MAX_UNDER_WAY, count -> "this node is already signing in " + count + " browsers");

    public IssuerSignIn(AdminAccess access, Identities identities, AdminPort port, ConsoleSetup console) {
        this.access = access;
        this.browsers = identities.browsers();
        this.port = port;
        this.console = console;
    }

    public Future<ServerApi.Address> begin(RoutingContext context) {
        ConsoleOrigin origin = ownOrigin(context.request());
        String view = text(context, "view");
        String returnTo = "/" + (view.startsWith("#") && view.length() < BrowserSignIn.MAX_RETURN_LENGTH ? view : "");
        String binding = UUID.randomUUID().toString();
        return limited(() -> Logins.answer(browsers.begin(
                new BrowserSignIn.Request(IssuerCookies.siteOf(origin), ServerApi.HOME.path(), binding, returnTo, "", false))))
                .map(url -> {
                    context.response().headers().add(HttpHeaders.SET_COOKIE, access.issuerCookies().bind(binding, origin));
                    return new ServerApi.Address(url);
                });
    }

    public Future<ServerApi.Address> finish(RoutingContext context) {
        ConsoleOrigin origin = ownOrigin(context.request());
        String code = text(context, "code");
        IssuerCookies cookies = access.issuerCookies();
        String binding = cookies.bindingOf(context.request()).orElseThrow(() -> ApiException.invalid(
                "this sign-in did not begin in this browser, or has taken too long; sign in again"));
        return limited(() -> Logins.answer(browsers.finish(IssuerCookies.siteOf(origin), code, binding))
                .compose(arrival -> Logins.answer(arrival.login().current()).map(who -> {
                    AdminRequestContext.of(context)
                            .identified(new Credential.IssuerCookie(IssuerCookies.siteOf(origin), arrival.cookie()),
                            SignedInCaller.of(arrival.login(), who));
                    SessionRoutes.record(context);
                    access.removeOtherCookies(context, Credential.IssuerCookie.class);
                    long millis = arrival.login().expiresAtMillis() - console.clock().epochMillis();
                    context.response().headers().add(HttpHeaders.SET_COOKIE, cookies.bind("", origin));
                    SessionSecrets.begin(context,
                            cookies.begin(arrival.cookie(), TimeUnit.MILLISECONDS.toSeconds(millis), origin));
                    return new ServerApi.Address(arrival.returnTo());
                })));
    }

    /** A client chooses its {@code Host}, and the issuer would send the code of whoever follows the link there. */
    private ConsoleOrigin ownOrigin(HttpServerRequest request) {
        ConsoleOrigin.require(request);
        ConsoleOrigin origin = ConsoleOrigin.of(request);
        boolean direct = origin.isAt(console.announcedHost(), request.localAddress().port()) && origin.https() == request.isSSL();
        if (!direct && !port.consoleOrigins().contains(origin.text())) {
            throw new ApiException(403, "UnknownOrigin", "this node cannot be sure that " + origin.text() + " is its console;"
                    + " add that address to lazuli.admin.console-origins of the nodes, or sign in with a token");
        }
        return origin;
    }

    private <T> Future<T> limited(Supplier<Future<T>> work) {
        Runnable release = underWay.take(Optional.empty());
        return Future.succeededFuture().compose(now -> work.get()).andThen(done -> release.run());
    }

    static String text(RoutingContext context, String field) {
        return context.body().isEmpty() ? "" : RequestReader.object(context.body().buffer().getBytes()).path(field).asText("");
    }
}
