package io.lazuli.gateway;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestTarget;
import io.lazuli.gateway.http.ScopedCookies;
import io.lazuli.gateway.policy.CanonicalHost;
import io.lazuli.gateway.routing.Access;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.routing.TrafficSplit;
import io.lazuli.gateway.signin.GuardedRequest;
import io.lazuli.gateway.signin.Origins;
import io.lazuli.net.listen.AddressShares;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Applies a role's exposure, gateway policy and traffic state to one request. Those of the live role hold on both sides. */
final class RequestPolicy {

    /** They describe the role's content, and would break a page of the gateway or have it cached. */
    private static final Pattern NOT_FOR_PAGES = Pattern.compile("(?i)content-.*|.*cache-control|surrogate-control|expires");

    private final SharedState shared;
    private final RoutedRequest request;
    private final WebRoleInfo role;
    /** Null unless the staged version has a share of such requests. */
    private final TrafficSplit split;
    private final boolean scopesCookies;

    RequestPolicy(SharedState shared, RoutedRequest request) {
        this.shared = shared;
        this.request = request;
        role = request.match().role().info();
        split = role.traffic().stagedPercent() == 0 || role.entities() || !isVisit() ? null
                : new TrafficSplit(role.deployment(), request.head().headers(), request.https(), ThreadLocalRandom.current());
        Access access = request.access();
        scopesCookies = access.byTunnel() ? !shared.table.isTunnelHostOf(role, request.head().target().host())
                : !request.match().strippedPrefix().isEmpty() && role.exposure().hasOwnNetwork() && access.project().isEmpty();
    }

    boolean mayReach(ServedRole current) {
        return request.access().reaches(current.info().exposure(), shared.table);
    }

    /** Returns the role as it is now, with the instances that the sender reaches. */
    ServedRole reachable(WebRoleInfo info) {
        RouteTable table = shared.table;
        return request.access().narrow(table.role(info), table);
    }

    /** Returns the request as the sign-in sees it. */
    GuardedRequest guarded() {
        RequestTarget target = request.head().target();
        Origins.Origin origin = request.access().byPrivateName() ? shared.origins.ofPrivateName(target)
                : shared.origins.of(target, shared.table, request.https(), request.local());
        return new GuardedRequest(request.head(), request.match(), origin);
    }

    void scopeRequestCookies() {
        if (scopesCookies) {
            ScopedCookies.keepOwn(request.head().headers(), role.deployment());
        }
    }

    void scopeAnswerCookies(HttpHeaders answer) {
        if (scopesCookies) {
            ScopedCookies.mark(answer, role.deployment());
        }
    }

    private boolean isVisit() {
        return !request.internal() && Pages.challengeToken(request.head()).isEmpty();
    }

    /** Counts the request against the rate limit, so it is called once. Returns the refusal if it is one too many. */
    Optional<Page> throttle(long nowNanos) {
        if (role.policy().limits().rateRequests() == 0 || request.internal()) {
            return Optional.empty();
        }
        String client = request.access().client().get().map(AddressShares::clientOf).orElse("");
        long waitNanos = shared.rateLimiter.tryAcquire(role, client, nowNanos);
        return waitNanos == 0 ? Optional.empty() : Optional.of(Pages.TOO_MANY_REQUESTS
                .with("Retry-After", Long.toString(Math.ceilDiv(waitNanos, TimeUnit.SECONDS.toNanos(1)))));
    }

    Optional<Page> redirect() {
        return CanonicalHost.redirect(request.head(), request.match(), shared.table, request.https()).filter(page -> isVisit());
    }

    boolean isInMaintenance(ServedRole current) {
        return current.info().traffic().maintenance() && isVisit();
    }

    /** Returns the role whose instances are tried before those of the live one. */
    Optional<ServedRole> stagedRole(ServedRole live) {
        RouteTable table = shared.table;
        return split == null ? Optional.empty()
                : split.stagedRole(live.info(), table).map(staged -> request.access().narrow(staged, table));
    }

    /** Follows a 404 of a static site on this side. Returns whether the next attempt goes to the other. */
    boolean turnFrom(WebRoleInfo side) {
        return split != null && split.turnTo(reachable(side.staged() ? role : role.asStaged()), request.head().target().path());
    }

    /** Must come before whatever keeps the answer out of shared caches. */
    void amend(HttpHeaders answer, boolean staged) {
        role.policy().responseHeaders().forEach((name, value) -> {
            answer.remove(name);
            if (!value.isEmpty()) {
                answer.add(name, value);
            }
        });
        if (split != null) {
            split.addTo(answer, staged);
        }
    }

    /** A page keeps the headers that it has. */
    Page amend(Page page) {
        Page amended = page;
        for (Map.Entry<String, String> header : role.policy().responseHeaders().entrySet()) {
            if (!header.getValue().isEmpty() && !NOT_FOR_PAGES.matcher(header.getKey()).matches()
                    && page.headers().keySet().stream().noneMatch(header.getKey()::equalsIgnoreCase)) {
                amended = amended.with(header.getKey(), header.getValue());
            }
        }
        return amended;
    }
}
