package io.lazuli.gateway;

import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.net.relay.SandboxName;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Leads the ports of sandboxes to servers of the test on loopback. */
final class FakeSandboxes implements SandboxConnector {

    private final Map<List<Integer>, Integer> servers = new ConcurrentHashMap<>();
    private final Map<List<Integer>, CompletableFuture<Void>> stalls = new ConcurrentHashMap<>();

    /** Connections to this port wait until the result is completed. */
    CompletableFuture<Void> stall(int instancePort, int port) {
        return stalls.computeIfAbsent(List.of(instancePort, port), first -> new CompletableFuture<>());
    }

    void serve(int instancePort, int port, int serverPort) {
        servers.put(List.of(instancePort, port, SandboxName.MAIN_PORT), serverPort);
    }

    void serveEndpoint(int instancePort, int endpointPort, int serverPort) {
        servers.put(List.of(instancePort, instancePort, endpointPort), serverPort);
    }

    @Override
    public Future<Channel> connect(EventLoop loop, String deployment, int instancePort, int port) {
        Integer serverPort = servers.get(List.of(instancePort, port, SandboxName.parse(deployment).endpointPort()));
        if (serverPort == null) {
            return NONE.connect(loop, deployment, instancePort, port);
        }
        Promise<Channel> connected = loop.newPromise();
        CompletableFuture<Void> stall = stalls.getOrDefault(List.of(instancePort, port), CompletableFuture.completedFuture(null));
        stall.thenRun(() -> new Bootstrap().group(loop).channel(EpollSocketChannel.class).option(ChannelOption.AUTO_READ, false)
                .handler(new ChannelInboundHandlerAdapter()).connect(GatewayFixture.LOOPBACK, serverPort)
                .addListener((ChannelFuture done) -> connected.setSuccess(done.channel())));
        return connected;
    }
}
