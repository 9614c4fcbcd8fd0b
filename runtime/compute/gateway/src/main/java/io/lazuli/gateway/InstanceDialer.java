package io.lazuli.gateway;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.relay.LinkPool;
import io.lazuli.net.relay.LinkTarget;
import io.lazuli.net.relay.RelayCall;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.net.relay.SandboxName;
import io.lazuli.net.relay.StreamEnd;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.spec.web.WebInstance;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.vertx.core.internal.VertxInternal;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Makes the connections of one event loop to instances: directly, into a sandbox, or through the relay of their node. */
final class InstanceDialer {

    private static final int NO_PORT = 0;
    private static final int MIN_READ_BYTES = 2 * 1024;
    private static final int FIRST_READ_BYTES = 16 * 1024;
    private static final int MAX_READ_BYTES = 128 * 1024;
    private static final AdaptiveRecvByteBufAllocator READ_SIZES =
            new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, FIRST_READ_BYTES, MAX_READ_BYTES);
    /** An instance may answer and close during an upload. The write fails then, and the answer is still read. */
    private static final Map<ChannelOption<?>, Object> OPTIONS = Map.of(ChannelOption.AUTO_CLOSE, false,
            ChannelOption.TCP_NODELAY, true, ChannelOption.SO_RCVBUF, StreamEnd.SOCKET_BUFFER_BYTES,
            ChannelOption.RECVBUF_ALLOCATOR, READ_SIZES);
    /** The kernel sizes a link's receive buffer, because all its connections share it and their windows bound it. */
    private static final Map<ChannelOption<?>, Object> LINK_OPTIONS = Map.of(ChannelOption.AUTO_CLOSE, false,
            ChannelOption.TCP_NODELAY, true, ChannelOption.RECVBUF_ALLOCATOR, READ_SIZES);

    /** TCP ports have links of their own, so that their bulk data delay no request. */
    private record RelayLinks(String address, boolean forTcp) {}

    private final VertxInternal vertx;
    private final EventLoop eventLoop;
    private final SharedState shared;
    private final long timeoutNanos;
    private final Optional<GatewaySettings.Relays> relays;
    private final Map<RelayLinks, LinkPool> linksByRelay = new HashMap<>();

    InstanceDialer(VertxInternal vertx, EventLoop eventLoop, SharedState shared) {
        this.vertx = vertx;
        this.eventLoop = eventLoop;
        this.shared = shared;
        timeoutNanos = shared.settings.times().connectNanos();
        relays = shared.settings.relays();
    }

    /**
     * Begins one attempt.
     *
     * @param port as in {@link SandboxConnector#connect}
     * @param attach adds the last handlers, if a channel could be made
     * @param ended is run later on the loop. The attempt has succeeded if the channel is active then. No byte of the
     *     instance is read before
     */
    void connect(WebInstance instance, int port, Consumer<Channel> attach, Runnable ended) {
        whenEnded(begin(instance, instance.key().deployment(), port, attach), ended);
    }

    /** The same for HTTP. An instance that lacks the endpoint refuses the connection. */
    void connect(UpstreamTarget target, Consumer<Channel> attach, Runnable ended) {
        WebInstance instance = target.upstream().listed();
        int endpointPort = target.endpoint().isEmpty() ? SandboxName.MAIN_PORT
                : instance.exposure().options().endpoints().getOrDefault(target.endpoint(), NO_PORT);
        whenEnded(begin(instance, new SandboxName(instance.key().deployment(), endpointPort).text(), instance.port(), attach),
                ended);
    }

    private void whenEnded(Future<?> attempt, Runnable ended) {
        if (attempt.isDone()) {
            // If no socket could be made, a listener would be called on another thread.
            eventLoop.execute(ended);
        } else {
            attempt.addListener(done -> ended.run());
        }
    }

    private Future<?> begin(WebInstance instance, String sandbox, int port, Consumer<Channel> attach) {
        boolean local = instance.host().equals(relays.map(GatewaySettings.Relays::own).orElse(shared.location.host()));
        boolean ownNetwork = instance.exposure().hasOwnNetwork();
        if (relays.isPresent() && !local) {
            return overLink(instance, sandbox, port, attach);
        }
        if (instance.relay().isPresent() && !instance.relay().node().equals(shared.location.node())) {
            HostPort relay = HostPort.parse(instance.relay().address());
            return through(relay, RelayCall.plain(instance.relay().key(), relay, sandbox, instance.port(), port, timeoutNanos),
                    attach);
        }
        if (!ownNetwork) {
            return dial(relays.isPresent() ? LoopbackPort.HOST : instance.host(), port, attach);
        }
        Future<Channel> connected = (local ? shared.sandboxes : SandboxConnector.NONE)
                .connect(eventLoop, sandbox, instance.port(), port);
        return connected.addListener(done -> {
            if (connected.isSuccess() && connected.getNow().isActive()) {
                connected.getNow().config().setAutoRead(true).setOptions(OPTIONS);
                attach.accept(connected.getNow());
            }
        });
    }

    /** Opens a link for HTTP to each of these relays that has none. */
    void warmUp(Set<String> addresses) {
        linksByRelay.entrySet().removeIf(known -> known.getValue().isEmpty() && !addresses.contains(known.getKey().address()));
        addresses.forEach(address -> linksTo(address, false).warmUp());
    }

    private LinkPool linksTo(String address, boolean forTcp) {
        return linksByRelay.computeIfAbsent(new RelayLinks(address, forTcp), first -> {
            HostPort relay = HostPort.parse(address);
            return new LinkPool(eventLoop, relays.orElseThrow().tls(), relay, shared.clock, timeoutNanos,
                    attach -> dial(relay.host(), relay.port(), LINK_OPTIONS, attach));
        });
    }

    private Future<?> overLink(WebInstance instance, String sandbox, int port, Consumer<Channel> attach) {
        Promise<Void> ended = eventLoop.newPromise();
        LinkTarget target = new LinkTarget(instance.port(), instance.exposure().hasOwnNetwork() ? sandbox : "", port);
        linksTo(instance.host(), target.isTcp()).connect(target, attach).addListener(outcome -> {
            if (outcome.getNow() == LinkPool.Outcome.DECLINED) {
                withHandshake(instance, sandbox, port, attach).addListener(done -> ended.setSuccess(null));
            } else {
                ended.setSuccess(null);
            }
        });
        return ended;
    }

    /** For relays that take no link, or none for TCP ports. */
    private Future<?> withHandshake(WebInstance instance, String sandbox, int port, Consumer<Channel> attach) {
        NodeTls tls = relays.orElseThrow().tls();
        HostPort relay = HostPort.parse(instance.host());
        return through(relay, instance.exposure().hasOwnNetwork()
                ? RelayCall.toSandbox(tls, relay, sandbox, instance.port(), port, timeoutNanos)
                : new RelayCall(tls, relay, port, timeoutNanos), attach);
    }

    private Future<?> through(HostPort relay, RelayCall call, Consumer<Channel> attach) {
        return call.after(dial(relay.host(), relay.port(), channel -> {
            call.addTo(channel);
            attach.accept(channel);
        }));
    }

    ChannelFuture dial(String host, int port, Consumer<Channel> attach) {
        return dial(host, port, OPTIONS, attach);
    }

    private ChannelFuture dial(String host, int port, Map<ChannelOption<?>, Object> options, Consumer<Channel> attach) {
        Bootstrap bootstrap = new Bootstrap().group(eventLoop).channelFactory(vertx.transport().channelFactory(false))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) TimeUnit.NANOSECONDS.toMillis(timeoutNanos))
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel created) {
                        created.config().setOptions(options);
                        attach.accept(created);
                    }
                });
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        return literal != null ? bootstrap.disableResolver().connect(literal, port)
                : bootstrap.resolver(vertx.nameResolver().nettyAddressResolverGroup()).connect(host, port);
    }
}
