package io.lazuli.gateway;

import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.tcp.BrowserGuard.Owner;
import io.lazuli.gateway.tcp.PortCounters;
import io.lazuli.gateway.tcp.PortRoute;
import io.lazuli.net.relay.StreamEnd;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.web.Exposure;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Admits the connections of sandboxes and tunnels, and serves them as HTTP or TCP. Any thread. */
public final class PrivatePorts {

    private static final String URL_PORT = "url";

    private final EventLoopGroup eventLoops;
    private final SharedState shared;
    private final Map<EventExecutor, ProxyLoop> loops;

    PrivatePorts(EventLoopGroup eventLoops, SharedState shared, Map<EventExecutor, ProxyLoop> loops) {
        this.eventLoops = eventLoops;
        this.shared = shared;
        this.loops = loops;
    }

    /** See {@link PrivateGateway#find}. */
    public Optional<Exposure> find(PrivateGateway.Caller caller, String deployment, String role) {
        return find(shared.table, caller, deployment, role).map(found -> found.info().exposure());
    }

    private static Optional<ServedRole> find(RouteTable table, PrivateGateway.Caller caller, String deployment, String role) {
        return caller.deployment().equals(deployment) ? table.find(deployment, role, caller.roleGeneration())
                : table.find(deployment, role);
    }

    /** See {@link PrivateGateway#roleOfAlias}. */
    public Optional<String> roleOfAlias(String deployment, String alias) {
        return shared.table.roleOfAlias(deployment, alias);
    }

    /** For a connection to a private name; see {@link PrivateGateway}. */
    public void accept(Channel channel, PrivateGateway.Caller caller, PrivateGateway.Target target) {
        register(channel, () -> serve(channel, caller, target));
    }

    /** For the calls by {@code context.url}. */
    public void accept(Channel channel, PrivateGateway.Caller caller) {
        register(channel, () -> serveHttp(channel, caller,
                new PortCounters.Key(caller.deployment(), caller.role(), URL_PORT, false),
                new PrivateClient(caller.project(), caller, Optional.empty(), OptionalInt.empty())));
    }

    /** Netty closes a channel that it cannot register. */
    private void register(Channel channel, Runnable serve) {
        channel.pipeline().addLast(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel registered) {
                serve.run();
            }
        });
        eventLoops.register(channel);
    }

    /** For the channel's event loop. It completes when the connection is served, or fails with a message for people. */
    CompletionStage<Void> serve(Channel channel, PrivateGateway.Caller caller, PrivateGateway.Target target) {
        Function<RouteTable, Optional<ServedRole>> lookUp = table -> find(table, caller, target.deployment(), target.role())
                .filter(role -> role.info().exposure().hasOwnNetwork())
                .filter(role -> role.info().exposure().project().equals(target.project()));
        Optional<ServedRole> role = lookUp.apply(shared.table);
        boolean anyPort = role.filter(found -> reachesAnyPort(caller, found, target.port())).isPresent();
        if (role.isEmpty() || !(anyPort || hasPort(role.get(), target.port()))) {
            return refuse(channel, target.deployment() + "/" + target.role() + " has no port " + target.port());
        }
        PortRoute.Private declared = new PortRoute.Private(role.get().info(), target.index(), target.port());
        PortRoute route = anyPort ? new PortRoute.AnyPort(declared, isStarting(caller)) : declared;
        if (!anyPort && isHttp(role.get(), target.port())) {
            return serveHttp(channel, caller, route.key(),
                    new PrivateClient(target.project(), caller, Optional.of(lookUp), target.index()));
        }
        return admit(channel, caller, route.key(), release -> {
            PortConnection connection = new PortConnection(loops.get(channel.eventLoop()), channel, route, release);
            if (caller.isOperator()) {
                connection.guard(host -> shared.table.isTunnelHostOf(route.role(), host) ? Owner.DEPLOYMENT : Owner.SHARED);
            }
            return connection.begin(channel.newSucceededFuture());
        });
    }

    /** Port 80 of a web role stays the gateway's HTTP for a tunnel, and while an instance without the key serves. */
    private static boolean reachesAnyPort(PrivateGateway.Caller caller, ServedRole role, int port) {
        Exposure exposure = role.info().exposure();
        if (!exposure.anyPort() || !exposure.project().equals(caller.project())) {
            return false;
        }
        return caller.isOperator() ? !isHttp(role, port) : caller.deployment().equals(role.info().deployment())
                && (!isHttp(role, port) || role.instances().stream().allMatch(instance -> instance.exposure().anyPort()));
    }

    private boolean isStarting(PrivateGateway.Caller caller) {
        return find(shared.table, caller, caller.deployment(), caller.role()).filter(own -> own.ready().isEmpty()).isPresent();
    }

    /** During an update the ports of both versions count. */
    static boolean hasPort(ServedRole role, int port) {
        return isHttp(role, port) || role.info().exposure().options().ports().containsValue(port)
                || role.instances().stream().anyMatch(instance -> instance.exposure().options().ports().containsValue(port));
    }

    private static boolean isHttp(ServedRole role, int port) {
        return port == NetworkOptions.HTTP_PORT && role.info().exposure().http();
    }

    private CompletionStage<Void> serveHttp(
            Channel channel, PrivateGateway.Caller caller, PortCounters.Key key, PrivateClient client) {
        return admit(channel, caller, key, release -> {
            channel.closeFuture().addListener(closed -> release.run());
            ProxyLoop loop = loops.get(channel.eventLoop());
            loop.add(new ClientConnection(loop, channel, false, client)).offerHttp2(StreamSlots.ofPrivateConnection(
                    () -> shared.portLimiter.tryAcquire(key, caller.project(), caller.address(), false)));
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
            channel.config().setAutoRead(true).setOption(ChannelOption.TCP_NODELAY, true);
            return CompletableFuture.completedStage(null);
        });
    }

    private CompletionStage<Void> admit(
            Channel channel, PrivateGateway.Caller caller, PortCounters.Key key, Function<Runnable, CompletionStage<Void>> then) {
        return shared.portLimiter.tryAcquire(key, caller.project(), caller.address(), false).map(then)
                .orElseGet(() -> refuse(channel, "too many private connections are open; see lazuli.gateway.tcp"));
    }

    private static CompletionStage<Void> refuse(Channel channel, String reason) {
        StreamEnd.reset(channel);
        return CompletableFuture.failedStage(new IOException(reason));
    }
}
