package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.GatewayMaxima;
import io.lazuli.spec.conf.GatewayConf;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.PageFile;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Checks the gateway policies of a new version. What is live already passes, so that a changed setting of the cloud holds up
 * no other change. Pure.
 */
record PolicyAdmission(List<WebRoleInfo> live, List<WebRoleInfo> wanted) {

    private record Limit(String key, ToLongFunction<RequestLimits> value, long max, String unit, String setting) {}

    /** @throws FabricException for a limit above the node's maximum, or a canonical host that is not the role's */
    void check(FabricSettings settings) {
        for (WebRoleInfo role : wanted) {
            Optional<WebRoleInfo> old = live.stream().filter(other -> other.role().equals(role.role())).findAny();
            GatewayPolicy before = old.map(WebRoleInfo::policy).orElse(GatewayPolicy.NONE);
            checkLimits(role, before.limits(), settings.gatewayMaxima());
            if (!before.canonicalHost().equals(role.policy().canonicalHost())
                    || old.filter(other -> other.routes().equals(role.routes())).isEmpty()) {
                checkCanonicalHost(role, settings.cloudDomain());
            }
        }
    }

    /** The pages that have yet to be looked up in their package. */
    List<PageFile> newPages() {
        List<PageFile> known = pagesOf(live).toList();
        return pagesOf(wanted).filter(page -> !known.contains(page)).toList();
    }

    private static Stream<PageFile> pagesOf(List<WebRoleInfo> roles) {
        return roles.stream().flatMap(role -> role.policy().pages().stream()).distinct();
    }

    private static void checkLimits(WebRoleInfo role, RequestLimits before, GatewayMaxima maxima) {
        for (Limit limit : List.of(
                new Limit(GatewayConf.SILENCE_TIMEOUT, RequestLimits::silenceTimeoutMillis, maxima.silenceTimeoutMillis(), "ms",
                        "max-silence-timeout"),
                new Limit(GatewayConf.STREAM_SILENCE_TIMEOUT, RequestLimits::streamSilenceTimeoutMillis,
                        maxima.streamSilenceTimeoutMillis(), "ms", "max-stream-silence-timeout"),
                new Limit(GatewayConf.MAX_BODY_SIZE, RequestLimits::maxBodyBytes, maxima.bodyBytes(), "bytes",
                        "max-body-size"))) {
            long value = limit.value().applyAsLong(role.policy().limits());
            if (value > Math.max(limit.max(), limit.value().applyAsLong(before))) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the " + limit.key() + " of role '" + role.role()
                        + "' can be at most " + limit.max() + " " + limit.unit() + ", not " + value
                        + "; lower it, or have an owner of the cloud raise lazuli.gateway." + limit.setting());
            }
        }
    }

    private static void checkCanonicalHost(WebRoleInfo role, String cloudDomain) {
        String host = role.policy().canonicalHost();
        if (!host.isEmpty() && role.allRoutes(cloudDomain).stream().noneMatch(route -> route.host().equals(host))) {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "role '" + role.role() + "' has no route for its "
                    + GatewayConf.CANONICAL_HOST + " " + host + "; add that route, or turn the redirect off with --key "
                    + role.role() + "." + GatewayConf.CANONICAL_HOST + "=");
        }
    }
}
