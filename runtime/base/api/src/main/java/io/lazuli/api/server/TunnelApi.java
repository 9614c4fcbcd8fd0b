package io.lazuli.api.server;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;

/**
 * Connections to private ports. Each is a WebSocket whose binary messages carry its bytes. One that closes before {@link #DONE}
 * was cut.
 */
public final class TunnelApi {

    public static final Endpoint<OfPort, PrivatePort> CHECK = Endpoint.get(
            "/deployments/{name}/roles/{role}/ports/{port}", Permission.OPERATE, OfPort.class, PrivatePort.class,
            "Tells the number of a private port. It wakes no role").on(Target.DEPLOYMENT);
    public static final Endpoint<OfPort, byte[]> OPEN = Endpoint.get(
            "/deployments/{name}/roles/{role}/ports/{port}/tunnel", Permission.OPERATE, OfPort.class, byte[].class,
            "Becomes a WebSocket that carries one connection to a private port").on(Target.DEPLOYMENT)
            .revealing(Reveals.DATA).by(Endpoint.Transport.OPAQUE).answering(101);

    /** The text message of either side that no more bytes follow. The other direction goes on. */
    public static final String END = "end";
    /** The node's text message that both directions have ended, and all bytes are passed on. The client then closes. */
    public static final String DONE = "done";
    /** The node pings at least so often, which keeps an idle connection open at proxies. */
    public static final long PING_INTERVAL_MILLIS = 20_000;

    private TunnelApi() {}

    public record PrivatePort(int port) {}

    public record OfPort(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InPath @Named(Name.ROLE) String role,
            @InPath("Its number or its declared name") String port,
            @InQuery("Of the one instance that is meant") @Range Integer index) {}
}
