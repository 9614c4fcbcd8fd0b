package io.lazuli.gateway;

import io.lazuli.spec.role.RequestLimits;
import java.util.concurrent.TimeUnit;

/** The limits of one request: those of its role within the node's maxima, or else those of the node. */
record EffectiveLimits(long silenceNanos, long streamSilenceNanos, long bodyBytes) {

    static EffectiveLimits of(RequestLimits role, GatewaySettings node) {
        GatewaySettings.Times times = node.times();
        long maxBodyBytes = node.limits().bodyBytes();
        return new EffectiveLimits(
                timeoutNanos(role.silenceTimeoutMillis(), times.silenceNanos(), times.maxSilenceNanos()),
                timeoutNanos(role.streamSilenceTimeoutMillis(), times.streamSilenceNanos(), times.maxStreamSilenceNanos()),
                role.maxBodyBytes() == 0 ? maxBodyBytes : Math.min(role.maxBodyBytes(), maxBodyBytes));
    }

    private static long timeoutNanos(long roleMillis, long defaultNanos, long maxNanos) {
        return roleMillis == 0 ? defaultNanos
                : Math.min(TimeUnit.MILLISECONDS.toNanos(roleMillis), Math.max(defaultNanos, maxNanos));
    }
}
