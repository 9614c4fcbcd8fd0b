package io.lazuli.identity.web;

import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.token.Keys;
import io.lazuli.identity.token.Session;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Principal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cookies of one request, and those that its answer sets. It blocks.
 *
 * <p>A browser sends cookies to all ports of a host. Where a role can get them that way, a session also needs a proof, which a
 * script keeps in the storage of the issuer's origin and puts into its forms. Without scripts the proof is made here, and lasts
 * from one form to the next.
 */
final class Browser {

    /** Gateways keep all cookies that begin so from applications. */
    private static final String PREFIX = "lazuli-auth-";
    private static final long YEAR_MILLIS = TimeUnit.DAYS.toMillis(365);
    private static final Pattern PROOF = Pattern.compile("[A-Za-z0-9_-]{32,128}");

    /** The sign-in at the issuer, by which further applications need no password. */
    @StoredName("SessionCookie")
    record SessionCookie(Session session, long expiresAtMillis) implements Tickets.Ticket {}

    /** As {@link SessionCookie}, but it counts only together with its proof. */
    @StoredName("GuardedCookie")
    record GuardedCookie(Session session, String proofDigest, long expiresAtMillis) implements Tickets.Ticket {}

    /** Says that this user has signed in here before. */
    @StoredName("KnownCookie")
    record KnownCookie(String userId, String browserId, long expiresAtMillis) implements Tickets.Ticket {}

    record SignedIn(Session session, Principal user) {}

    private final Issuer issuer;
    private WebRequest request;
    private final boolean secure;
    private final List<String> setCookies = new ArrayList<>();
    /** The values that the answer sets, by the kinds of the cookies. They go before those of the request. */
    private final Map<String, String> changedCookies = new HashMap<>();
    private final String proof;
    private String secret;
    private String address = "";
    private String notice = "";

    Browser(Issuer issuer, WebRequest request) {
        this.issuer = issuer;
        this.request = request;
        this.secure = request.origin().startsWith("https:");
        this.secret = cookie("browser").orElse(null);
        this.proof = Optional.of(request.get("proof")).filter(any -> request.method().equals("POST"))
                .filter(PROOF.asMatchPredicate()).orElseGet(issuer.randoms()::secret);
    }

    /** Goes on with the GET that has needed the proof or a sign-in. */
    void resume(String path, String query) {
        request = new WebRequest("GET", path, WebRequest.parse(query), request.headers(), request.origin(), request.client());
        showAt(Urls.with(path, request.parameters()));
    }

    /** What the address bar shall show for the answer to a form, so that a reload asks for that. */
    void showAt(String pathAndQuery) {
        address = pathAndQuery;
    }

    /** It is empty to leave the address as it is. */
    String address() {
        return address;
    }

    /** Sets what the page that answers this request says first, whichever step of the sign-in that is. */
    void showNotice(String text) {
        notice = text;
    }

    /** It is empty if there is none. */
    String notice() {
        return notice;
    }

    String proof() {
        return proof;
    }

    /** Whether a session that begins now gets a proof. Nodes of earlier versions would not know such a cookie. */
    boolean guardsSessions() {
        return Urls.sharesCookies(request.origin()) && issuer.lease().rows().supportsIsolation();
    }

    boolean hasGuardedSession() {
        return guardedCookie().isPresent();
    }

    private Optional<GuardedCookie> guardedCookie() {
        return cookie("session").flatMap(text -> issuer.cipher().open(GuardedCookie.class, text));
    }

    WebRequest request() {
        return request;
    }

    /** Ties a form or a visit at a provider to this browser. */
    String binding() {
        if (secret == null) {
            secret = issuer.randoms().secret();
            set("browser", secret, YEAR_MILLIS);
        }
        return Randoms.digest(secret);
    }

    boolean isBoundTo(String binding) {
        return secret != null && Randoms.same(binding(), binding);
    }

    /** @throws OAuthException unless the form comes from a page of the issuer in this browser */
    void requireOwnForm() {
        // Pages on other ports and sibling hosts can set the cookie, and over plain HTTP browsers send only Origin.
        if (!List.of("", "same-origin", "none").contains(request.header("sec-fetch-site"))
                || Stream.of("", request.origin(), issuer.address().url()).noneMatch(request.header("origin")::equalsIgnoreCase)
                || !isBoundTo(request.get("binding"))) {
            throw new OAuthException(403, "access_denied",
                    "this form was not sent from the sign-in page, or your browser refuses cookies; begin again");
        }
    }

    Optional<SignedIn> signedIn() {
        return signedIn(guardedCookie().filter(cookie -> Randoms.same(cookie.proofDigest(), Randoms.digest(proof))));
    }

    /** Whom the cookie names, also without its proof. That is enough to end or replace a session, but opens nothing. */
    Optional<SignedIn> namedByCookie() {
        return signedIn(guardedCookie());
    }

    private Optional<SignedIn> signedIn(Optional<GuardedCookie> guarded) {
        try {
            return guarded.map(GuardedCookie::session)
                    .or(() -> cookie("session").flatMap(text -> issuer.cipher().open(SessionCookie.class, text))
                            .map(SessionCookie::session))
                    .map(session -> new SignedIn(session, issuer.active(session)));
        } catch (IdentityException e) {
            if (e.reason() != IdentityException.Reason.REFUSED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    void signIn(Session session) {
        Tickets.Ticket cookie = guardsSessions() ? new GuardedCookie(session, Randoms.digest(proof), session.endMillis())
                : new SessionCookie(session, session.endMillis());
        set("session", issuer.cipher().seal(cookie), Session.LIFETIME_MILLIS);
        set("known", issuer.cipher().seal(new KnownCookie(session.subjectId(), issuer.randoms().guid(),
                issuer.clock().epochMillis() + Keys.MAX_USE_MILLIS)), Keys.MAX_USE_MILLIS);
    }

    void signOut() {
        set("session", "", 0);
    }

    /** Empty unless the user has signed in here before. */
    String idFor(User user) {
        return cookie("known").flatMap(text -> issuer.cipher().open(KnownCookie.class, text))
                .filter(known -> known.userId().equals(user.id())).map(KnownCookie::browserId).orElse("");
    }

    WebReply withCookies(WebReply reply) {
        WebReply all = reply;
        for (String cookie : setCookies) {
            all = all.with("Set-Cookie", cookie);
        }
        return all;
    }

    private Optional<String> cookie(String kind) {
        return Optional.ofNullable(changedCookies.get(kind)).or(() -> request.cookie(name(kind)));
    }

    private void set(String kind, String value, long maxAgeMillis) {
        changedCookies.put(kind, value);
        setCookies.add(name(kind) + "=" + value + "; Max-Age=" + TimeUnit.MILLISECONDS.toSeconds(maxAgeMillis)
                + "; Path=/; HttpOnly; SameSite=Lax" + (secure ? "; Secure" : ""));
    }

    /** No other host of the domain can set a cookie whose name begins with {@code __Host-}. */
    private String name(String kind) {
        return (secure ? "__Host-" : "") + PREFIX + "issuer-" + kind + "-" + issuer.cookieSuffix();
    }
}
