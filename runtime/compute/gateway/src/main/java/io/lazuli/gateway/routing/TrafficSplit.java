package io.lazuli.gateway.routing;

import io.lazuli.gateway.http.PrivateAnswers;
import io.lazuli.spec.web.WebRoleInfo;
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
    /** A path with an extension other than that of a page. */
    private static final Pattern ASSET = Pattern.compile("(?i)\\.(?!html?$)[a-z0-9]++$");
    private static final long COOKIE_SECONDS = TimeUnit.DAYS.toSeconds(30);

    private final RoutingCookie cookie;
    private final int bucket;
    /** Null while the bucket decides. */
    private ServedRole otherSide;

    /** @param secure whether the browser speaks HTTPS */
    public TrafficSplit(String deployment, HttpHeaders request, boolean secure, RandomGenerator random) {
        cookie = RoutingCookie.read(request, NAME_PREFIX + deployment, secure, BUCKET);
        bucket = cookie.value().isEmpty() ? random.nextInt(BUCKETS) : Integer.parseInt(cookie.value());
    }

    /** Returns the staged role if the browser belongs there and an instance of it is Ready. */
    public Optional<ServedRole> stagedRole(WebRoleInfo live, RouteTable table) {
        boolean staged = otherSide == null ? bucket < live.traffic().stagedPercent() : otherSide.info().staged();
        return !staged ? Optional.empty()
                : Optional.of(table.role(live.asStaged())).filter(role -> !role.ready().isEmpty() && !role.info().entities());
    }

    /**
     * Lets the other side serve an asset that a static site lacks, and returns whether it can. The page that names the asset may
     * come from there: through a cache, without a cookie, or before the share has changed.
     */
    public boolean turnTo(ServedRole other, String path) {
        if (other.ready().isEmpty() || !other.ready().stream().allMatch(each -> each.listed().site())
                || !ASSET.matcher(path).find()) {
            return false;
        }
        otherSide = other;
        return true;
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
