package io.lazuli.network;

import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.Failures;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.net.relay.SandboxName;
import io.lazuli.network.rules.AddressPlan;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Connects to instances by sockets that belong to their own networks. Any thread. */
final class InstanceConnector implements SandboxConnector {

    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final InetAddress LOOPBACK = NetUtil.LOCALHOST4;

    private final AddressPlan plan;
    private final Map<Integer, SandboxLink> byInstancePort = new ConcurrentHashMap<>();

    InstanceConnector(AddressRange range) {
        this.plan = new AddressPlan(range, false);
    }

    void register(int instancePort, SandboxLink link) {
        byInstancePort.put(instancePort, link);
    }

    void unregister(SandboxLink link) {
        byInstancePort.values().removeIf(link::equals);
    }

    @Override
    public Future<Channel> connect(EventLoop loop, String deployment, int instancePort, int port) {
        SandboxLink link = byInstancePort.get(instancePort);
        SandboxName name = SandboxName.parse(deployment);
        return connectFrom(plan.caller(), link != null && link.caller.deployment().equals(name.deployment()) ? link : null, loop,
                instancePort, port, name.endpointPort(), CONNECT_TIMEOUT_MILLIS);
    }

    /** The same for a relay without TLS, which must not lead into the network of a project. */
    SandboxConnector toImages() {
        return (loop, deployment, instancePort, port) -> {
            SandboxLink link = byInstancePort.get(instancePort);
            return (link != null && link.caller.imageOnly() ? this : NONE).connect(loop, deployment, instancePort, port);
        };
    }

    /** The same for a health check. */
    Future<Channel> probe(EventLoop loop, int instancePort, int port, int timeoutMillis) {
        return connectFrom(plan.probe(), byInstancePort.get(instancePort), loop, instancePort, port, SandboxName.MAIN_PORT,
                timeoutMillis);
    }

    private Future<Channel> connectFrom(
            InetAddress source, SandboxLink link, EventLoop loop, int instancePort, int port, int endpointPort,
            int timeoutMillis) {
        if (link == null || !offers(link, instancePort, port, endpointPort)) {
            return loop.newFailedFuture(new ConnectException("no such instance runs on this node"));
        }
        Promise<Channel> result = loop.newPromise();
        Future<?> timeout = loop.schedule(() -> result.tryFailure(new SocketTimeoutException("connect timed out")),
                timeoutMillis, TimeUnit.MILLISECONDS);
        result.addListener(done -> timeout.cancel(false));
        if (endpointPort != SandboxName.MAIN_PORT) {
            new Attempt(link, loop, source, endpointPort, result).at(List.of(plan.sandbox(link.number), LOOPBACK));
        } else if (port == instancePort && !link.options.hasImage()) {
            new Attempt(link, loop, LOOPBACK, port, result).at(List.of(LOOPBACK));
        } else {
            int inside = port == instancePort ? link.options.image().webPort() : port == OWN_NUMBER ? instancePort : port;
            new Attempt(link, loop, source, inside, result).at(addressesOf(link, inside));
        }
        return result;
    }

    private static boolean offers(SandboxLink link, int instancePort, int port, int endpointPort) {
        if (endpointPort != SandboxName.MAIN_PORT) {
            return port == instancePort && link.options.network().endpoints().containsValue(endpointPort);
        }
        return port == instancePort || link.declares(port) || link.options.image().anyPort();
    }

    /** A server may listen only on $HOST, which is loopback. An image relies on the privacy of its other ports there. */
    private List<InetAddress> addressesOf(SandboxLink link, int port) {
        boolean alsoLoopback = !link.options.hasImage() || link.declares(port) || port == link.options.image().webPort();
        return alsoLoopback ? List.of(plan.sandbox(link.number), LOOPBACK) : List.of(plan.sandbox(link.number));
    }

    private record Attempt(SandboxLink link, EventLoop loop, InetAddress source, int port, Promise<Channel> result) {

        /** Tries one address after the other. */
        void at(List<InetAddress> addresses) {
            link.namespace.newClient().whenComplete((channel, failure) -> {
                if (failure != null) {
                    result.tryFailure(new IOException(Failures.cause(failure).getMessage(), failure));
                    return;
                }
                // Otherwise each connection would keep a source port for itself, also while it is in TIME_WAIT.
                channel.config().setAutoRead(false).setOption(EpollChannelOption.IP_BIND_ADDRESS_NO_PORT, true);
                loop.register(channel).addListener(registered -> connect(channel, addresses));
            });
        }

        private void connect(Channel channel, List<InetAddress> addresses) {
            result.addListener(done -> {
                if (!done.isSuccess()) {
                    channel.close();
                }
            });
            channel.connect(new InetSocketAddress(addresses.getFirst(), port), new InetSocketAddress(source, 0))
                    .addListener(connected -> {
                        if (connected.isSuccess()) {
                            result.trySuccess(channel);
                        } else if (addresses.size() > 1 && !result.isDone()) {
                            channel.close();
                            at(addresses.subList(1, addresses.size()));
                        } else {
                            result.tryFailure(connected.cause() instanceof ConnectException
                                    ? new ConnectException("Connection refused") : new IOException(connected.cause()));
                        }
                    });
        }
    }
}
