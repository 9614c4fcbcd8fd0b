package io.lazuli.identity.web;

import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.token.Keys;
import io.lazuli.identity.token.Session;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The cookies of one request, and those that its answer sets. It blocks. */
final class Browser {

    /** Gateways keep all cookies that begin so from applications. */
    private static final String PREFIX = "lazuli-auth-";
    private static final long YEAR_MILLIS = TimeUnit.DAYS.toMillis(365);

    /** The sign-in at the issuer, by which further applications need no password. */
    @StoredName("SessionCookie")
    record SessionCookie(Session session, long expiresAtMillis) implements Tickets.Ticket {}

    /** Says that this user has signed in here before. */
    @StoredName("KnownCookie")
    record KnownCookie(String userId, String browserId, long expiresAtMillis) implements Tickets.Ticket {}

    record SignedIn(Session session, Principal user) {}

    private final Issuer issuer;
    private final WebRequest request;
    private final boolean secure;
    private final List<String> setCookies = new ArrayList<>();
    private String secret;

    Browser(Issuer issuer, WebRequest request) {
        this.issuer = issuer;
        this.request = request;
        this.secure = request.origin().startsWith("https:");
        this.secret = cookie("browser").orElse(null);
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
        try {
            return cookie("session").flatMap(text -> issuer.seals().open(SessionCookie.class, text))
                    .map(cookie -> new SignedIn(cookie.session(), issuer.active(cookie.session())));
        } catch (IdentityException e) {
            if (e.reason() != IdentityException.Reason.REFUSED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    void signIn(Session session) {
        set("session", issuer.seals().seal(new SessionCookie(session, session.endMillis())), Session.LIFETIME_MILLIS);
        set("known", issuer.seals().seal(new KnownCookie(session.subjectId(), issuer.randoms().guid(),
                issuer.clock().epochMillis() + Keys.MAX_USE_MILLIS)), Keys.MAX_USE_MILLIS);
    }

    void signOut() {
        set("session", "", 0);
    }

    /** Empty unless the user has signed in here before. */
    String idFor(User user) {
        return cookie("known").flatMap(text -> issuer.seals().open(KnownCookie.class, text))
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
        return request.cookie(name(kind));
    }

    private void set(String kind, String value, long maxAgeMillis) {
        setCookies.add(name(kind) + "=" + value + "; Max-Age=" + TimeUnit.MILLISECONDS.toSeconds(maxAgeMillis)
                + "; Path=/; HttpOnly; SameSite=Lax" + (secure ? "; Secure" : ""));
    }

    /** No other host of the domain can set a cookie whose name begins with {@code __Host-}. */
    private String name(String kind) {
        return (secure ? "__Host-" : "") + PREFIX + "issuer-" + kind + "-" + issuer.cookieSuffix();
    }
}
