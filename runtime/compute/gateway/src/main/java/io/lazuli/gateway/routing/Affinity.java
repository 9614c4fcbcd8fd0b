package io.lazuli.gateway.routing;

import io.lazuli.gateway.http.PrivateAnswers;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;

/**
 * Keeps the browser of one request with its instance. The cookie holds a hash of the instance's name, which all gateways compute
 * alike and which outlives an update. It ends with one random byte, which chooses the substitute of a lost instance. So the
 * parallel requests of one browser move to the same instance, and the browsers of one instance move to many.
 */
public final class Affinity {

    private static final String NAME_PREFIX = "lazuli-affinity-";
    private static final int TAG_CHARS = 12;
    private static final Pattern VALUE = Pattern.compile("[0-9a-f]{" + (TAG_CHARS + 2) + "}");
    private static final Pattern LIFETIME = Pattern.compile("(max-age|s-maxage)=\"?0*[1-9].*");
    /** Two copies of an instance may be Ready while it moves. */
    private static final Comparator<Upstream> COPIES =
            Comparator.comparing((Upstream copy) -> copy.id().host()).thenComparingInt(copy -> copy.id().port());

    private final RoutingCookie cookie;
    /** Empty if the request has no cookie. */
    private final String tag;
    private final String spread;

    /** @param secure whether the browser speaks HTTPS */
    public Affinity(String cookieName, HttpHeaders request, boolean secure, IntSupplier random) {
        cookie = RoutingCookie.read(request, cookieName, secure, VALUE);
        String presented = cookie.value();
        tag = presented.isEmpty() ? "" : presented.substring(0, TAG_CHARS);
        spread = presented.isEmpty() ? HexFormat.of().toHexDigits((byte) random.getAsInt()) : presented.substring(TAG_CHARS);
    }

    /** Roles share a host by their prefixes, so each has a cookie of its own. */
    public static String cookieName(WebRoleInfo role) {
        return NAME_PREFIX + tagOf(role.deployment() + "/" + role.role() + (role.staged() ? "/staged" : ""));
    }

    static String tagOf(String text) {
        return HexFormat.of().toHexDigits(hash(text), TAG_CHARS);
    }

    private static long hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    /** The browser's instance or its substitute. Null if the browser has none, or none is left. */
    Upstream choose(ServedRole role, Collection<Upstream> excluded) {
        if (tag.isEmpty()) {
            return null;
        }
        List<Upstream> usable = role.ready().stream().filter(each -> each.ready() && !excluded.contains(each)).toList();
        return usable.stream().filter(each -> each.tag().equals(tag)).min(COPIES)
                .or(() -> usable.stream().min(
                        Comparator.comparingLong((Upstream each) -> hash(tag + spread + each.tag())).thenComparing(COPIES)))
                .orElse(null);
    }

    /**
     * Adds the cookie to an answer unless the browser has it. A shared cache must not hand the cookie to others. So an answer
     * that is made for such caches gets none, unless it begins a session, and an answer with the cookie becomes private.
     */
    public void addTo(HttpHeaders answer, Upstream answering) {
        if (cookie.stored() && answering.tag().equals(tag)) {
            return;
        }
        List<String> directives = PrivateAnswers.directives(answer);
        if (!PrivateAnswers.isPrivate(directives)) {
            if (!answer.contains(HttpHeaderNames.SET_COOKIE) && !directives.contains("no-cache")
                    && directives.stream().anyMatch(LIFETIME.asMatchPredicate())) {
                return;
            }
            PrivateAnswers.makePrivate(answer, directives);
        }
        answer.add("Set-Cookie", cookie.setCookieLine(answering.tag() + spread));
    }
}
