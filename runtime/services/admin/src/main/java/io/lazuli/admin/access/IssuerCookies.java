package io.lazuli.admin.access;

import io.lazuli.admin.tokens.TokenText;
import io.lazuli.api.server.ServerApi;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.BrowserSignIn;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The console's cookies for a sign-in at the issuer: the binding while it is under way, and then the session. A browser sends a
 * cookie to all ports of a host, so the session names the port at which it began, and holds on the host's other nodes too.
 */
final class IssuerCookies {

    private static final long BINDING_SECONDS = TimeUnit.HOURS.toSeconds(1);
    private static final int NAME_CHARS = 12;
    private static final Pattern SESSION = Pattern.compile("([0-9]{1,5})\\.([^" + SessionSecrets.MARK + "]+)");

    private final String cloudName;
    private String prefix;

    /** For one event loop. */
    IssuerCookies(String cloudName) {
        this.cloudName = cloudName;
    }

    static BrowserSignIn.Site siteOf(ConsoleOrigin origin) {
        return new BrowserSignIn.Site(Audiences.MANAGEMENT, 0, origin.text());
    }

    /** @param cookies as {@link SessionSecrets#cookiesOf} gives them */
    Optional<Credential> sessionOf(HttpServerRequest request, List<String> cookies) {
        return valueOf(cookies, "user").map(SESSION::matcher).filter(Matcher::matches).map(parts -> new Credential.IssuerCookie(
                siteOf(ConsoleOrigin.of(request).atPort(Integer.parseInt(parts.group(1)))), parts.group(2)));
    }

    Optional<String> bindingOf(HttpServerRequest request) {
        return valueOf(request.headers().getAll(HttpHeaders.COOKIE), "binding");
    }

    /** The {@code Set-Cookie}, as of the next two. */
    String bind(String binding, ConsoleOrigin origin) {
        return Sessions.setCookie(name("binding"), binding, binding.isEmpty() ? 0 : BINDING_SECONDS, origin.https());
    }

    String begin(String value, long seconds, ConsoleOrigin origin) {
        return Sessions.setCookie(name("user"), origin.port() + "." + value, seconds, origin.https());
    }

    String end(boolean secure) {
        return Sessions.setCookie(name("user"), "", 0, secure);
    }

    private Optional<String> valueOf(List<String> cookies, String kind) {
        return cookies.isEmpty() ? Optional.empty() : Sessions.values(cookies, name(kind)).findFirst();
    }

    /** Clouds on one host keep their cookies apart. */
    private String name(String kind) {
        if (prefix == null) {
            prefix = ServerApi.COOKIE_PREFIX + TokenText.hash(cloudName).substring(0, NAME_CHARS) + "-";
        }
        return prefix + kind;
    }
}
