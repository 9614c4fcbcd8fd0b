package io.lazuli.admin.access;

import io.lazuli.admin.tokens.AccessTable;
import io.lazuli.api.server.ServerApi;
import io.lazuli.kernel.Clock;
import io.lazuli.security.SigningKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The console's session cookie: its end and the id of a named token, signed with a key that is derived from the admin token and
 * the cloud's name. A sign-in stores nothing, so it is valid on every node and after a restart, and void once the admin token
 * changes. The cookie's name is derived in the same way, so clouds on one host keep their cookies apart.
 */
public final class Sessions {

    public static final long LIFETIME_MILLIS = TimeUnit.HOURS.toMillis(12);

    private static final long MAX_SKEW_MILLIS = TimeUnit.MINUTES.toMillis(15);
    private static final int NAME_BYTES = 6;
    private static final Pattern VALUE = Pattern.compile("(([0-9]{1,18})(?:\\.([0-9a-f]{16}))?)\\.([0-9a-f]{64})");

    private final String token;
    private final String cloudName;
    private final Clock clock;
    private SigningKey key;
    private String name;
    private long lastEndMillis;

    /** For one event loop. */
    Sessions(String token, String cloudName, Clock clock) {
        this.token = token;
        this.cloudName = cloudName;
        this.clock = clock;
    }

    /** The {@code Set-Cookie} that begins a session. A session is known by its end, so each gets one of its own. */
    String begin(String tokenId, boolean secure) {
        long endMillis = clock.epochMillis() + LIFETIME_MILLIS;
        lastEndMillis = endMillis <= lastEndMillis && lastEndMillis < latestEndMillis() ? lastEndMillis + 1 : endMillis;
        String signed = lastEndMillis + (tokenId.equals(AccessTable.ADMIN) ? "" : "." + tokenId);
        String signature = HexFormat.of().formatHex(key().sign("session " + signed));
        return setCookie(signed + "." + signature, TimeUnit.MILLISECONDS.toSeconds(LIFETIME_MILLIS), secure);
    }

    /** The {@code Set-Cookie} that makes a browser forget its session. */
    String end(boolean secure) {
        return setCookie("", 0, secure);
    }

    /** One valid cookie is enough: pages on other ports of the host can add more of the same name. */
    Optional<Credential.Session> find(List<String> cookieHeaders) {
        return values(cookieHeaders).flatMap(value -> read(value).stream()).filter(this::isCurrent).findFirst();
    }

    boolean isCurrent(Credential.Session session) {
        return session.endMillis() > clock.epochMillis() && session.endMillis() <= latestEndMillis();
    }

    /** That a session can have now. */
    long latestEndMillis() {
        return clock.epochMillis() + LIFETIME_MILLIS + MAX_SKEW_MILLIS;
    }

    private Stream<String> values(List<String> cookieHeaders) {
        return cookieHeaders.stream().flatMap(header -> Arrays.stream(header.split(";"))).map(String::strip)
                .filter(cookie -> cookie.startsWith(name() + "=")).map(cookie -> cookie.substring(name().length() + 1));
    }

    private Optional<Credential.Session> read(String value) {
        Matcher parts = VALUE.matcher(value);
        if (!parts.matches() || !key().matches("session " + parts.group(1), HexFormat.of().parseHex(parts.group(4)))) {
            return Optional.empty();
        }
        return Optional.of(new Credential.Session(
                Objects.requireNonNullElse(parts.group(3), AccessTable.ADMIN), Long.parseLong(parts.group(2))));
    }

    private String setCookie(String value, long maxAgeSeconds, boolean secure) {
        return name() + "=" + value + "; Max-Age=" + maxAgeSeconds + "; Path=/api/v1; HttpOnly; SameSite=Strict"
                + (secure ? "; Secure" : "");
    }

    private String name() {
        if (name == null) {
            name = ServerApi.COOKIE_PREFIX + HexFormat.of().formatHex(key().sign("name"), 0, NAME_BYTES);
        }
        return name;
    }

    /** Made at its first use, so that a node's start does not wait for it. */
    private SigningKey key() {
        if (key == null) {
            byte[] secret = ("console of " + cloudName + "\n" + token).getBytes(StandardCharsets.UTF_8);
            try {
                key = new SigningKey(MessageDigest.getInstance("SHA-256").digest(secret));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("SHA-256 belongs to every JDK", e);
            }
        }
        return key;
    }
}
