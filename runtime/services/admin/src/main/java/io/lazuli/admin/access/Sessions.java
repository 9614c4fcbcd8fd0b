package io.lazuli.admin.access;

import io.lazuli.admin.tokens.AccessCopy;
import io.lazuli.admin.tokens.AccessTable;
import io.lazuli.admin.tokens.StoredToken;
import io.lazuli.admin.tokens.TokenText;
import io.lazuli.api.server.ServerApi;
import io.lazuli.kernel.Clock;
import io.lazuli.security.SigningKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The console's session cookie: its end and the name of a named token, signed with a key that is derived from the admin token and
 * the cloud's name. A sign-in stores nothing, so it is valid on every node and after a restart, and void once the admin token
 * changes. The name of the admin's cookie is derived in the same way, so clouds on one host keep their cookies apart.
 *
 * <p>The holder of a named token must get nothing against which to try guesses of the admin token. So the signature covers the
 * token's id, which only the store has, and the cookie's name is derived from the cloud's name alone.
 */
public final class Sessions {

    public static final long LIFETIME_MILLIS = TimeUnit.HOURS.toMillis(12);

    private static final long MAX_SKEW_MILLIS = TimeUnit.MINUTES.toMillis(15);
    private static final int NAME_BYTES = 6;
    private static final int MAX_BEGUN_HERE = 256;
    private static final Pattern VALUE = Pattern.compile("([0-9]{1,18})(?:\\.([a-z0-9._-]{1,63}))?\\.([0-9a-f]{64})");

    /** @param tokenName null for the admin token */
    record Cookie(long endMillis, String tokenName, String signature) {}

    private record Derived(String token, SigningKey key, String adminCookie, String namedCookie) {}

    private final Supplier<String> token;
    private final String cloudName;
    private final Clock clock;
    private final SequencedSet<Credential.Session> begunHere = new LinkedHashSet<>();
    private Derived derived;
    private long lastEndMillis;

    /** For one event loop. */
    Sessions(Supplier<String> token, String cloudName, Clock clock) {
        this.token = token;
        this.cloudName = cloudName;
        this.clock = clock;
    }

    /**
     * The {@code Set-Cookie} that begins a session. A session is known by its end, so each gets one of its own.
     *
     * @param named empty for the admin token
     */
    String begin(Optional<StoredToken> named, boolean secure) {
        long endMillis = clock.epochMillis() + LIFETIME_MILLIS;
        lastEndMillis = endMillis <= lastEndMillis && lastEndMillis < latestEndMillis() ? lastEndMillis + 1 : endMillis;
        Credential.Session session = new Credential.Session(named.map(StoredToken::id).orElse(AccessTable.ADMIN), lastEndMillis);
        if (named.isEmpty() && begunHere.add(session) && begunHere.size() > MAX_BEGUN_HERE) {
            begunHere.removeFirst();
        }
        String value = lastEndMillis + named.map(holder -> "." + holder.name()).orElse("") + "."
                + HexFormat.of().formatHex(derived().key().sign(signedText(session)));
        return setCookie(name(named.isPresent()), value, TimeUnit.MILLISECONDS.toSeconds(LIFETIME_MILLIS), secure);
    }

    /** The {@code Set-Cookie} that makes a browser forget what {@link #find} has found. */
    String end(Credential found, boolean secure) {
        return setCookie(name(found instanceof Credential.NamedCookies), "", 0, secure);
    }

    /** One valid cookie is enough: pages on other ports of the host can add more of the same name. The admin's goes first. */
    Optional<Credential> find(List<String> cookieHeaders) {
        List<Cookie> named = cookies(cookieHeaders, true).toList();
        return cookies(cookieHeaders, false).<Credential>flatMap(cookie -> signed(cookie, AccessTable.ADMIN).stream()).findFirst()
                .or(() -> named.isEmpty() ? Optional.empty() : Optional.of(new Credential.NamedCookies(named)));
    }

    /** The first that is signed for a token of this copy. */
    Optional<Credential.Session> signed(Credential.NamedCookies presented, AccessCopy copy) {
        return presented.cookies().stream().flatMap(cookie ->
                copy.withName(cookie.tokenName()).flatMap(holder -> signed(cookie, holder.token().id())).stream()).findFirst();
    }

    boolean isCurrent(long endMillis) {
        return endMillis > clock.epochMillis() && endMillis <= latestEndMillis();
    }

    /** Whether it is among the latest sessions of the admin token that this life of the node has begun. */
    boolean hasBegunHere(Credential.Session session) {
        return begunHere.contains(session);
    }

    /** That a session can have now. */
    long latestEndMillis() {
        return clock.epochMillis() + LIFETIME_MILLIS + MAX_SKEW_MILLIS;
    }

    private Stream<Cookie> cookies(List<String> cookieHeaders, boolean named) {
        return (cookieHeaders.isEmpty() ? Stream.<String>empty() : values(cookieHeaders, name(named)))
                .map(VALUE::matcher).filter(Matcher::matches)
                .map(parts -> new Cookie(Long.parseLong(parts.group(1)), parts.group(2), parts.group(3)))
                .filter(cookie -> named == (cookie.tokenName() != null) && isCurrent(cookie.endMillis()));
    }

    private Optional<Credential.Session> signed(Cookie cookie, String tokenId) {
        return Optional.of(new Credential.Session(tokenId, cookie.endMillis()))
                .filter(session -> derived().key().matches(signedText(session), HexFormat.of().parseHex(cookie.signature())));
    }

    private static String signedText(Credential.Session session) {
        return "session " + session.endMillis() + (session.tokenId().equals(AccessTable.ADMIN) ? "" : "." + session.tokenId());
    }

    static Stream<String> values(List<String> cookieHeaders, String name) {
        return cookieHeaders.stream().flatMap(header -> Arrays.stream(header.split(";"))).map(String::strip)
                .filter(cookie -> cookie.startsWith(name + "=")).map(cookie -> cookie.substring(name.length() + 1));
    }

    static String setCookie(String name, String value, long maxAgeSeconds, boolean secure) {
        return name + "=" + value + "; Max-Age=" + maxAgeSeconds + "; Path=/api/v1; HttpOnly; SameSite=Strict"
                + (secure ? "; Secure" : "");
    }

    private String name(boolean named) {
        return named ? derived().namedCookie() : derived().adminCookie();
    }

    /** Made at its first use, so that a node's start does not wait for it. */
    private Derived derived() {
        String present = token.get();
        if (derived == null || !derived.token().equals(present)) {
            derived = new Derived(present, keyOf(present), cookieName(keyOf(present)), cookieName(keyOf("")));
        }
        return derived;
    }

    private static String cookieName(SigningKey key) {
        return ServerApi.COOKIE_PREFIX + HexFormat.of().formatHex(key.sign("name"), 0, NAME_BYTES);
    }

    private SigningKey keyOf(String secret) {
        return new SigningKey(HexFormat.of().parseHex(TokenText.hash("console of " + cloudName + "\n" + secret)));
    }
}
