package io.lazuli.admin.access;

import io.lazuli.admin.tokens.TokenText;
import io.lazuli.api.ApiException;
import io.lazuli.api.server.ServerApi;
import io.lazuli.kernel.Clock;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the end of a session's cookie out of the cookie. A browser sends cookies to every port of a host, and so to a role that
 * redirects it to its own. The end has 128 bits of the signature or more. The console keeps it in the storage of its origin, and
 * sends it as a header. Where it cannot set a header, it sends a ticket. For one event loop.
 *
 * <pre>
 * Set-Cookie: NAME=BEGINNING~TAG      Lazuli-Session-Secret: END      TAG is of END's hash
 * </pre>
 */
final class SessionSecrets {

    /** No whole value has it. */
    static final String MARK = "~";

    private static final int SECRET_CHARS = 32;
    private static final int TAG_CHARS = 8;
    private static final int MAX_PATH_CHARS = 16 << 10;
    private static final Duration TICKET_LIFETIME = Duration.ofMinutes(1);
    private static final Pattern SECRET = Pattern.compile("[A-Za-z0-9._-]{1," + SECRET_CHARS + "}");
    private static final Pattern TICKET = Pattern.compile("(?:^|&)" + ServerApi.TICKET_PARAMETER + "=([0-9a-f]+)");

    private record Ticket(String secret, String pathHash) {}

    private final ShortLivedCodes<Ticket> tickets;

    SessionSecrets(Clock clock) {
        this.tickets = new ShortLivedCodes<>(TICKET_LIFETIME, clock);
    }

    /** Sets the cookie of a new session. A program sends no {@code Origin} and visits no role, so it gets the whole cookie. */
    static void begin(RoutingContext context, String setCookie) {
        HttpServerRequest request = context.request();
        if (!request.headers().contains(HttpHeaders.ORIGIN) || !ConsoleOrigin.of(request).sharesCookies()) {
            context.response().headers().add(HttpHeaders.SET_COOKIE, setCookie);
            return;
        }
        int end = setCookie.indexOf(';');
        int cut = Math.max(setCookie.indexOf('=') + 1, end - SECRET_CHARS);
        String secret = setCookie.substring(cut, end);
        context.response().putHeader(ServerApi.SECRET_HEADER, secret).headers()
                .add(HttpHeaders.SET_COOKIE, setCookie.substring(0, cut) + placeholderOf(secret) + setCookie.substring(end));
    }

    /** The request's {@code Cookie} headers, with its secret in the cookie that it belongs to. */
    List<String> cookiesOf(HttpServerRequest request) {
        List<String> headers = request.headers().getAll(HttpHeaders.COOKIE);
        return headers.isEmpty() ? headers : secretIn(request).or(() -> secretOfTicket(request))
                .map(secret -> headers.stream().map(header -> header.replace(placeholderOf(secret), secret)).toList())
                .orElse(headers);
    }

    /** @throws ApiException 400 if the request has no secret, or the path is too long */
    String ticketFor(HttpServerRequest request, String path) {
        String secret = secretIn(request).filter(any -> path.length() <= MAX_PATH_CHARS).orElseThrow(
                () -> ApiException.invalid("a ticket needs the header " + ServerApi.SECRET_HEADER + ", and a path"));
        return tickets.add(new Ticket(secret, TokenText.hash(path)));
    }

    private static Optional<String> secretIn(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader(ServerApi.SECRET_HEADER)).filter(SECRET.asMatchPredicate());
    }

    private Optional<String> secretOfTicket(HttpServerRequest request) {
        return Optional.ofNullable(request.query()).filter(any -> request.method().equals(HttpMethod.GET)).map(TICKET::matcher)
                .filter(Matcher::find).flatMap(found -> tickets.get(found.group(1)))
                .filter(ticket -> ticket.pathHash().equals(TokenText.hash(request.path()))).map(Ticket::secret);
    }

    private static String placeholderOf(String secret) {
        return MARK + TokenText.hash(secret).substring(0, TAG_CHARS);
    }
}
