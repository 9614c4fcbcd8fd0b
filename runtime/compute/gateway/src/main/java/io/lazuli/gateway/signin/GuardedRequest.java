package io.lazuli.gateway.signin;

import io.lazuli.gateway.http.OwnCookies;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.security.BearerToken;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.spec.role.Route;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import java.util.Locale;
import java.util.Optional;

/** A request to a role with sign-in, with accessors for its credentials, its origin and its purpose. */
public record GuardedRequest(RequestHead request, RouteTable.Match match, Origins.Origin origin) {

    private static final AsciiString FETCH_SITE = AsciiString.cached("sec-fetch-site");
    private static final AsciiString FETCH_MODE = AsciiString.cached("sec-fetch-mode");

    enum Cookie {
        /** Identifies the signed-in user. */
        SITE("site."),
        /** Ties a sign-in to the browser that has begun it. */
        FLOW("flow.");

        private final String prefix;

        Cookie(String word) {
            prefix = OwnCookies.SIGN_IN_PREFIX + word;
        }
    }

    String deployment() {
        return match.role().info().deployment();
    }

    String audience() {
        return Audiences.ofDeployment(deployment());
    }

    BrowserSignIn.Site site(Rules rules) {
        return new BrowserSignIn.Site(audience(), rules.deploymentCreatedAtMillis(), origin.text());
    }

    /** Returns the path as the role receives it. */
    String path() {
        return request.target().path().substring(match.strippedPrefix().length());
    }

    /** Where the role begins under this host; without a trailing slash. */
    String base() {
        return match.routePrefix().equals(Route.ALL_PATHS) ? match.strippedPrefix() : match.routePrefix();
    }

    /** What follows {@code /.auth}, if the request is for the gateway itself. */
    Optional<String> ownPath() {
        String path = request.target().path();
        int start = base().length();
        return path.startsWith(RouteTable.AUTH_PATH, start) && Rules.isBelow(path.substring(start), RouteTable.AUTH_PATH)
                ? Optional.of(path.substring(start + RouteTable.AUTH_PATH.length())) : Optional.empty();
    }

    /** The whole path of one of {@link #ownPath}. */
    String own(String path) {
        return base() + RouteTable.AUTH_PATH + path;
    }

    Optional<String> parameter(String name) {
        return Escapes.parameter(request.target().query(), name);
    }

    /** The page that was asked for, or the role's first page if that address is too long or odd. */
    String here() {
        return origin.pathOf(request.target().rawBelow("")).orElse(base() + "/");
    }

    Optional<String> bearerToken() {
        return Optional.ofNullable(BearerToken.of(request.headers().get(HttpHeaderNames.AUTHORIZATION)));
    }

    Optional<String> cookie(Cookie kind) {
        if (origin.takesBrowsers() && !request.ownCookies().isEmpty()) {
            String start = cookieStart(kind);
            for (String cookie : request.ownCookies()) {
                if (cookie.startsWith(start)) {
                    return Optional.of(cookie.substring(start.length()));
                }
            }
        }
        return Optional.empty();
    }

    /** A value of {@code Set-Cookie}. An empty value removes the cookie. */
    String setCookie(Cookie kind, String value) {
        return cookieStart(kind) + value + "; Path=/; HttpOnly; SameSite=Lax" + (origin.https() ? "; Secure" : "")
                + (value.isEmpty() ? "; Max-Age=0" : "");
    }

    /** Deployments can share a host, and cookies ignore ports. */
    private String cookieStart(Cookie kind) {
        return (origin.https() ? OwnCookies.HOST_ONLY : "") + kind.prefix + deployment() + "." + origin.port() + "=";
    }

    boolean reads() {
        return (request.method().equals(HttpMethod.GET) || request.isHead()) && !request.webSocket();
    }

    /** Whether a browser will show the answer as a page. Browsers send {@code Sec-Fetch-*} only by HTTPS and to localhost. */
    boolean showsPage() {
        String mode = request.headers().get(FETCH_MODE);
        return mode != null ? mode.equals("navigate")
                : request.headers().get(HttpHeaderNames.ACCEPT, "").toLowerCase(Locale.ROOT).contains("text/html");
    }

    /**
     * Whether a page of another origin may be acting with this browser's cookie. {@code SameSite} does not prevent that, since
     * all applications of a cloud are one site.
     */
    boolean mayBeForged() {
        if (reads() || request.method().equals(HttpMethod.OPTIONS)) {
            return false;
        }
        return !fetchedByOwnPage().orElseGet(() -> {
            String sender = request.headers().get(HttpHeaderNames.ORIGIN);
            return sender == null || sender.equals(origin.text());
        });
    }

    /** Whether the person has surely typed the address, or followed a link of this origin. */
    boolean isDeliberate() {
        return !request.headers().contains("Sec-Purpose") && fetchedByOwnPage()
                .orElseGet(() -> request.headers().get(HttpHeaderNames.REFERER, "").startsWith(origin.text() + "/"));
    }

    private Optional<Boolean> fetchedByOwnPage() {
        return Optional.ofNullable(request.headers().get(FETCH_SITE))
                .map(site -> site.equals("same-origin") || site.equals("none"));
    }
}
