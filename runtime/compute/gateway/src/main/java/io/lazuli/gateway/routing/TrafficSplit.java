package io.lazuli.gateway.routing;

import io.lazuli.gateway.http.PrivateAnswers;
import io.lazuli.host.WebRoleInfo;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Keeps the browser of one request with the live or the staged version. Its cookie holds a bucket and not a side, so a changed
 * share moves only the browsers in between, and gateways share no state.
 */
public final class TrafficSplit {

    private static final String NAME_PREFIX = "lazuli-traffic-";
    private static final int BUCKETS = 100;
    private static final Pattern BUCKET = Pattern.compile("[0-9]{1,2}");
    private static final long COOKIE_SECONDS = TimeUnit.DAYS.toSeconds(30);

    private final RoutingCookie cookie;
    private final int bucket;

    /** @param secure whether the browser speaks HTTPS */
    public TrafficSplit(String deployment, HttpHeaders request, boolean secure, RandomGenerator random) {
        cookie = RoutingCookie.read(request, NAME_PREFIX + deployment, secure, BUCKET);
        bucket = cookie.value().isEmpty() ? random.nextInt(BUCKETS) : Integer.parseInt(cookie.value());
    }

    /** Returns the staged role if the browser belongs there and an instance of it is Ready. */
    public Optional<ServedRole> stagedRole(WebRoleInfo live, RouteTable table) {
        return bucket >= live.traffic().stagedPercent() ? Optional.empty()
                : Optional.of(table.role(live.asStaged())).filter(staged -> !staged.ready().isEmpty());
    }

    /** A shared cache must hand neither the cookie nor a staged answer to others. */
    public void addTo(HttpHeaders answer, boolean staged) {
        if (!cookie.stored()) {
            answer.add("Set-Cookie", cookie.setCookieLine(Integer.toString(bucket)) + "; Max-Age=" + COOKIE_SECONDS);
        }
        List<String> directives = PrivateAnswers.directives(answer);
        if ((staged || !cookie.stored()) && !PrivateAnswers.isPrivate(directives)) {
            PrivateAnswers.makePrivate(answer, directives);
        }
    }
}
