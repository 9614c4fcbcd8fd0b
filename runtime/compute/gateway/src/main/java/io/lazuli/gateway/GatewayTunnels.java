package io.lazuli.gateway;

import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.tcp.TunnelEnd;
import io.lazuli.kernel.Failures;
import io.lazuli.net.listen.ChannelListener;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.service.network.PortRange;
import io.lazuli.service.network.PortTunnels;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.web.Exposure;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Makes each tunnel a pair of sockets on loopback, of which one is served like the connection of a sandbox. The port of a pair is
 * open only until the two have met, and takes nobody else.
 */
record GatewayTunnels(VertxInternal vertx, SharedState shared, PrivatePorts ports, Map<EventExecutor, ProxyLoop> loops)
        implements PortTunnels {

    private static final long PAIR_TIMEOUT_SECONDS = 10;

    @Override
    public Optional<String> problem(Target target) {
        try {
            resolve(target);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    @Override
    public int numberOf(Target target) {
        try {
            return resolve(target).port();
        } catch (IOException noSuchPort) {
            return 0;
        }
    }

    private PrivateGateway.Target resolve(Target target) throws IOException {
        String name = target.deployment() + "/" + target.role();
        ServedRole role = shared.table.find(target.deployment(), target.role())
                .orElseThrow(() -> new IOException(name + " is no role that serves HTTP or declares ports"));
        Exposure exposure = role.info().exposure();
        if (!exposure.hasOwnNetwork() || !exposure.project().equals(target.project())) {
            throw new IOException(name + " has no private ports, because it does not run in a network of " + target.project()
                    + "; see 'lazuli network show " + target.project() + "'");
        }
        Map<String, Integer> named = new TreeMap<>(exposure.options().ports());
        if (exposure.http()) {
            named.putIfAbsent("http", NetworkOptions.HTTP_PORT);
        }
        int port = target.port().matches("[0-9]{1,5}") ? Integer.parseInt(target.port()) : named.getOrDefault(target.port(), 0);
        if (exposure.anyPort() && !PortRange.ALL.contains(port)) {
            throw new IOException(name + " has no port " + target.port() + "; name a number within " + PortRange.ALL);
        }
        if (!exposure.anyPort() && !PrivatePorts.hasPort(role, port)) {
            throw new IOException(name + " has no port " + target.port() + "; it has " + named.entrySet().stream()
                    .map(each -> each.getKey() + " (" + each.getValue() + ")").collect(Collectors.joining(", ")));
        }
        return new PrivateGateway.Target(target.project(), target.deployment(), target.role(), target.index(), port);
    }

    @Override
    public CompletionStage<Tunnel> open(Target target, InetAddress client) {
        PrivateGateway.Target resolved;
        try {
            resolved = resolve(target);
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
        PrivateGateway.Caller operator = PrivateGateway.Caller.operator(target.project(), client);
        TunnelEnd end = new TunnelEnd();
        return pairWith(end)
                .thenCompose(inner -> CompletableFuture.completedStage(inner)
                        .thenComposeAsync(channel -> ports.serve(channel, operator, resolved), inner.eventLoop()))
                .<Tunnel>thenApply(served -> end).exceptionallyCompose(failure -> {
                    end.close();
                    return CompletableFuture.failedStage(Failures.cause(failure) instanceof IOException known ? known
                            : new IOException("this node cannot open a tunnel now", failure));
                });
    }

    private CompletionStage<Channel> pairWith(TunnelEnd end) {
        CompletableFuture<SocketAddress> ownAddress = new CompletableFuture<>();
        CompletableFuture<Channel> inner = new CompletableFuture<>();
        ChannelListener listener = new ChannelListener(vertx, "a tunnel", LoopbackPort.HOST, 0, false, accepted -> {
            accepted.config().setAutoRead(false);
            ownAddress.whenComplete((own, failure) -> {
                if (own == null || !own.equals(accepted.remoteAddress()) || !inner.complete(accepted)) {
                    accepted.close();
                }
            });
        });
        EventLoop eventLoop = vertx.nettyEventLoopGroup().next();
        return listener.bind().thenComposeAsync(bound -> {
            loops.get(eventLoop).dialer.dial(LoopbackPort.HOST, listener.boundPort(), end::attach)
                    .addListener((ChannelFuture connected) -> {
                        if (connected.isSuccess()) {
                            ownAddress.complete(connected.channel().localAddress());
                        } else {
                            inner.completeExceptionally(connected.cause());
                        }
                    });
            return inner.orTimeout(PAIR_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }, eventLoop).whenComplete((paired, failure) -> {
            ownAddress.complete(null);
            listener.close();
        });
    }
}
