package io.lazuli.spec.web;

import io.lazuli.spec.instance.DrainTimes;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.SignInRule;

/**
 * An instance of a web role as gateways know it. Two have the same key while it moves, is updated or is staged.
 *
 * @param host with {@code port} where it listens; the port is 0 while no code runs. With TLS between the nodes it listens on
 *     loopback, and this is {@code HOST:PORT} of its node's relay
 * @param state it gets requests only when this is {@code READY}
 * @param lastError one line, empty if there was none
 * @param roleGeneration as in its {@link InstanceSpec}
 * @param cookieAffinity with {@code rawTarget} as in its {@link WebOptions}; the versions of a role may differ in both
 * @param handler whether it runs on the JDK's server, which answers some requests before any code of the role sees them
 * @param site whether that handler serves a static site
 * @param signIn of its version. It gets no request that has not passed this rule, whatever its {@link WebRoleInfo} says
 * @param exposure of its version. In a network of its own, {@code port} names the instance and is no port of the machine
 * @param stopTimeoutMillis for how long gRPC calls may go on when it is no longer Ready
 * @param gate null unless its role is durable or fails over by itself
 */
public record WebInstance(
        InstanceKey key, String host, int port, InstanceState state, String lastError, long roleGeneration,
        boolean cookieAffinity, boolean rawTarget, boolean handler, boolean site, SignInRule signIn, Exposure exposure,
        RelayAccess relay, HttpProtocol protocol, long stopTimeoutMillis, AnswerGate gate) {

    public WebInstance {
        signIn = SignInRule.orOff(signIn);
        exposure = Exposure.orShared(exposure);
        // Older nodes send none.
        relay = relay == null ? RelayAccess.NONE : relay;
        protocol = protocol == null ? HttpProtocol.HTTP1 : protocol;
    }

    public WebInstance(
            InstanceKey key, String host, int port, InstanceState state, String lastError, long roleGeneration,
            boolean cookieAffinity, boolean rawTarget, boolean handler, boolean site, SignInRule signIn, Exposure exposure) {
        this(key, host, port, state, lastError, roleGeneration, cookieAffinity, rawTarget, handler, site, signIn, exposure,
                RelayAccess.NONE, HttpProtocol.HTTP1, 0, null);
    }

    /** On the shared network. */
    public WebInstance(
            InstanceKey key, String host, int port, InstanceState state, String lastError, long roleGeneration,
            boolean cookieAffinity, boolean rawTarget, boolean handler, boolean site, SignInRule signIn) {
        this(key, host, port, state, lastError, roleGeneration, cookieAffinity, rawTarget, handler, site, signIn,
                Exposure.SHARED);
    }

    public WebInstance(
            InstanceKey key, String host, int port, InstanceState state, String lastError, long roleGeneration,
            boolean cookieAffinity, boolean rawTarget, boolean handler, boolean site) {
        this(key, host, port, state, lastError, roleGeneration, cookieAffinity, rawTarget, handler, site, SignInRule.OFF);
    }

    public WebInstance(InstanceSpec spec, String host, int port, InstanceState state, String lastError) {
        this(spec.key(), host, port, state, lastError, spec.roleGeneration(), spec.options().web().cookieAffinity(),
                spec.options().web().rawTarget(), spec.isolation() != Isolation.PROCESS, spec.options().web().servesSite(),
                spec.signIn(), Exposure.of(spec.tenancy(), spec.kind(), spec.options()), RelayAccess.NONE,
                spec.options().web().protocol(), DrainTimes.atGatewayMillis(spec), null);
    }

    public WebInstance(InstanceKey key, String host, int port, InstanceState state, String lastError, long roleGeneration) {
        this(key, host, port, state, lastError, roleGeneration, false, false, false, false);
    }

    public WebInstance(InstanceKey key, String host, int port, InstanceState state, String lastError) {
        this(key, host, port, state, lastError, 0);
    }

    /** An instance on the shared network stays as it is, because gateways reach it directly. */
    public WebInstance behind(RelayAccess ofNode) {
        return !exposure.hasOwnNetwork() ? this : new WebInstance(key, host, port, state, lastError, roleGeneration,
                cookieAffinity, rawTarget, handler, site, signIn, exposure, ofNode, protocol, stopTimeoutMillis, gate);
    }

    public WebInstance withProtocol(HttpProtocol other, long otherStopTimeoutMillis) {
        return new WebInstance(key, host, port, state, lastError, roleGeneration, cookieAffinity, rawTarget, handler, site,
                signIn, exposure, relay, other, otherStopTimeoutMillis, gate);
    }

    public WebInstance withGate(AnswerGate other) {
        return new WebInstance(key, host, port, state, lastError, roleGeneration, cookieAffinity, rawTarget, handler, site,
                signIn, exposure, relay, protocol, stopTimeoutMillis, other);
    }
}
