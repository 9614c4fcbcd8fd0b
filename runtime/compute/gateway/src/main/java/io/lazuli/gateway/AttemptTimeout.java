package io.lazuli.gateway;

import io.lazuli.gateway.routing.Upstream;
import java.util.concurrent.TimeUnit;

/** Decides whether a request has had its time at an instance, and why. */
enum AttemptTimeout {
    NONE,
    /** No byte has moved for too long. */
    SILENT,
    /** The instance has not been Ready for too long. */
    WITHDRAWN;

    /** A plain request may finish on a withdrawn instance. */
    static AttemptTimeout ofRequest(EffectiveLimits limits, long silentNanos) {
        return silentNanos >= limits.silenceNanos() ? SILENT : NONE;
    }

    /** For a stream, which may stay on a withdrawn instance for {@code graceNanos}. */
    static AttemptTimeout ofStream(EffectiveLimits limits, Upstream upstream, long graceNanos, long silentNanos, long nowNanos) {
        if (upstream.withdrawnFor(graceNanos, nowNanos)) {
            return WITHDRAWN;
        }
        return silentNanos >= limits.streamSilenceNanos() ? SILENT : NONE;
    }

    /** A quiet stream of gRPC looks like a slow unary call, so both have the same timeouts. */
    static AttemptTimeout ofCall(EffectiveLimits limits, Upstream upstream, long silentNanos, long nowNanos) {
        long graceNanos = TimeUnit.MILLISECONDS.toNanos(upstream.listed().stopTimeoutMillis());
        return upstream.lostFor(limits.silenceNanos(), nowNanos) ? WITHDRAWN
                : ofStream(limits, upstream, graceNanos, silentNanos, nowNanos);
    }
}
