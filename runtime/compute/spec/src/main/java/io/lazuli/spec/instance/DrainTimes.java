package io.lazuli.spec.instance;

/** How long the requests of an instance may go on before it is asked to stop. */
public final class DrainTimes {

    /** Gateways need a moment to hear of a stop, however short the role's stop timeout is. */
    private static final long NOTICE_MILLIS = 2_000;

    private DrainTimes() {}

    /** A gateway ends gRPC calls so long after it has heard of the stop. */
    public static long atGatewayMillis(InstanceSpec spec) {
        return Math.max(NOTICE_MILLIS, spec.stopTimeoutMillis());
    }

    /** The node waits at most so long for the gateways. Its time begins earlier than theirs, and must not cut a call short. */
    public static long atNodeMillis(InstanceSpec spec) {
        return atGatewayMillis(spec) + (spec.options().web().protocol().isHttp2() ? NOTICE_MILLIS : 0);
    }
}
