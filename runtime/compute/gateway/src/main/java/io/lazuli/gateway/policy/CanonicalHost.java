package io.lazuli.gateway.policy;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.http.RequestTarget;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Optional;

/** Decides whether a request is redirected to its role's canonical host. */
public final class CanonicalHost {

    private static final String LOCAL_SUFFIX = "." + WebRoleInfo.LOCAL_DOMAIN;

    private CanonicalHost() {}

    public static Optional<Page> redirect(RequestHead request, RouteTable.Match match, RouteTable table, boolean https) {
        WebRoleInfo role = match.role().info();
        String canonical = role.policy().canonicalHost();
        RequestTarget target = request.target();
        if (canonical.isEmpty() || canonical.equals(target.host()) || role.staged() || !match.strippedPrefix().isEmpty()
                || !isAlias(target.host(), canonical, table) || !canFollow(request)) {
            return Optional.empty();
        }
        RouteTable.Match there = table.match(canonical, target.path());
        if (there == null || !there.role().info().equals(role) || !there.endpoint().equals(match.endpoint())) {
            return Optional.empty();
        }
        String location = (https ? "https://" : "http://") + canonical + (target.port().isEmpty() ? "" : ":" + target.port())
                + target.rawBelow("");
        return Optional.of(new Page(HttpResponseStatus.PERMANENT_REDIRECT, "This site is at " + canonical + ".\n")
                .with("Location", location));
    }

    /** The hosts of a wildcard are sites of their own, and a developer's local name must not lead to production. */
    private static boolean isAlias(String host, String canonical, RouteTable table) {
        return table.hasExactRoute(host) && (!host.endsWith(LOCAL_SUFFIX) || canonical.endsWith(LOCAL_SUFFIX));
    }

    /** A sign-in is bound to the host at which it began. */
    private static boolean canFollow(RequestHead request) {
        String path = request.target().path();
        return !request.webSocket() && path.startsWith("/") && !path.contains(RouteTable.AUTH_PATH + "/");
    }
}
