package io.lazuli.gateway.signin;

import io.lazuli.gateway.http.Page;
import io.lazuli.spec.role.SignInRule;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Optional;

/**
 * CORS for the origins that a role's sign-in names. A preflight has no credentials, and many programs answer {@code OPTIONS} like
 * {@code GET}. So the gateway answers it. It allows no cookies, so those pages need a bearer token. Pure.
 */
public final class CrossOrigin {

    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String PREFLIGHT_SECONDS = "600";

    private CrossOrigin() {}

    static boolean isPreflight(GuardedRequest guarded) {
        HttpHeaders headers = guarded.request().headers();
        return guarded.request().method().equals(HttpMethod.OPTIONS) && headers.contains(HttpHeaderNames.ORIGIN)
                && headers.contains(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD);
    }

    /** The answer to the preflight of a named origin; empty for any other request. */
    static Optional<Page> preflight(GuardedRequest guarded, List<SignInRule> rules) {
        HttpHeaders asked = guarded.request().headers();
        return !isPreflight(guarded) ? Optional.empty() : named(guarded, rules).map(origin -> new Page(HttpResponseStatus.OK, "")
                .with("Access-Control-Allow-Methods", asked.get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD))
                .with("Access-Control-Allow-Headers", asked.get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_HEADERS, "authorization"))
                .with("Access-Control-Max-Age", PREFLIGHT_SECONDS));
    }

    static Page unknownOrigin() {
        return Page.error(HttpResponseStatus.FORBIDDEN,
                "Pages of this origin may not call this application. Its owner can name the origin in sign-in-origins.");
    }

    /** Lets the page of a named origin read an answer of the gateway. */
    public static Page allow(GuardedRequest guarded, List<SignInRule> rules, Page page) {
        return named(guarded, rules).map(origin -> page.with(ALLOW_ORIGIN, origin)
                .with("Access-Control-Expose-Headers", "WWW-Authenticate")).orElse(page);
    }

    /** The same for an answer of the role, unless that speaks CORS itself. */
    public static void allow(GuardedRequest guarded, List<SignInRule> rules, HttpHeaders answer) {
        if (!rules.getFirst().origins().isEmpty() && !answer.contains(ALLOW_ORIGIN)) {
            answer.add(HttpHeaderNames.VARY, "Origin");
            named(guarded, rules).ifPresent(origin -> answer.set(ALLOW_ORIGIN, origin));
        }
    }

    private static Optional<String> named(GuardedRequest guarded, List<SignInRule> rules) {
        return Optional.ofNullable(guarded.request().headers().get(HttpHeaderNames.ORIGIN))
                .filter(origin -> rules.stream().allMatch(rule -> rule.origins().contains(origin)));
    }
}
