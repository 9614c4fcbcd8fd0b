package io.lazuli.admin.access;

import io.lazuli.api.ApiException;
import io.lazuli.net.listen.TrustedProxies;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.Locale;

/**
 * The address at which a browser has reached the console: {@code Host}, or what a proxy says in {@code X-Forwarded-Host} and
 * {@code X-Forwarded-Proto}. These need no list of trusted proxies. A page of another origin cannot send them without a
 * preflight, which is never granted, and any other client could as well choose its {@code Origin}.
 *
 * @param host in lower case; an IPv6 address has its brackets
 */
public record ConsoleOrigin(boolean https, String host, int port, boolean proxied) {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /** @throws ApiException 400 if the request names no host */
    public static ConsoleOrigin of(HttpServerRequest request) {
        String scheme = first(request, "X-Forwarded-Proto");
        String forwardedHost = first(request, "X-Forwarded-Host");
        HostAndPort authority = forwardedHost.isEmpty() ? request.authority() : HostAndPort.parseAuthority(forwardedHost, -1);
        if (authority == null) {
            throw ApiException.invalid("the request has no valid Host or X-Forwarded-Host");
        }
        boolean https = scheme.isEmpty() ? request.isSSL() : scheme.equalsIgnoreCase("https");
        int port = authority.port() > 0 ? authority.port() : defaultPort(https);
        boolean proxied = !scheme.isEmpty() || !forwardedHost.isEmpty();
        return new ConsoleOrigin(https, authority.host().toLowerCase(Locale.ROOT), port, proxied);
    }

    /** Proxies append, so the first entry is what the browser asked for. */
    private static String first(HttpServerRequest request, String header) {
        return request.getHeader(header) instanceof String list ? list.split(",", -1)[0].strip() : "";
    }

    private static int defaultPort(boolean https) {
        return https ? HTTPS_PORT : HTTP_PORT;
    }

    ConsoleOrigin atPort(int other) {
        return new ConsoleOrigin(https, host, other, proxied);
    }

    /** Whether it leads to this port of a node's own host, or of the browser's machine. */
    boolean isAt(String ownHost, int ownPort) {
        String own = ownHost.toLowerCase(Locale.ROOT);
        return port == ownPort && List.of("localhost", "127.0.0.1", own, "[" + own + "]").contains(host);
    }

    /** Whether a role on another port can get this origin's cookies. On a real name with HTTPS it would need a certificate. */
    boolean sharesCookies() {
        return !https || isLocalName(host);
    }

    /** As browsers write it in {@code Origin}. */
    String text() {
        return (https ? "https://" : "http://") + host + (port == defaultPort(https) ? "" : ":" + port);
    }

    /** @throws ApiException 403 unless the request has exactly the console's own {@code Origin} */
    static void require(HttpServerRequest request) {
        String own = of(request).text();
        if (!own.equals(request.getHeader(HttpHeaders.ORIGIN))) {
            throw new ApiException(403, "Forbidden", "only the console at " + own + " may send this request; a proxy in front"
                    + " of it must pass on Host with its port, and set X-Forwarded-Proto");
        }
    }

    /** Whether the request is from this machine's own pages or programs, if it has come to a loopback address. */
    static boolean isLocal(HttpServerRequest request) {
        HostAndPort authority = request.authority();
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        return authority != null && isLocalName(authority.host()) && !TrustedProxies.isFromSandbox(request)
                && (origin == null || origin.equals(request.scheme() + "://" + authority));
    }

    private static boolean isLocalName(String host) {
        return host.equals("localhost") || host.endsWith(".localhost") || host.equals("[::1]") || host.equals("::1")
                || host.matches("127(\\.[0-9]{1,3}){3}");
    }

    /** @throws ApiException 403 if the browser says that a page of another origin has caused the request */
    static void refuseOtherSites(HttpServerRequest request) {
        if (isOfOtherSite(request)) {
            throw new ApiException(403, "Forbidden", "the management API does not answer pages of other origins");
        }
    }

    static boolean isOfOtherSite(HttpServerRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        return site != null && !site.equals("same-origin") && !site.equals("none");
    }
}
