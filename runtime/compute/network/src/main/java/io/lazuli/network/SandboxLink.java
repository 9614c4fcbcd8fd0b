package io.lazuli.network;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.SandboxClients;
import io.lazuli.net.relay.StreamEnd;
import io.lazuli.network.names.NameServer;
import io.lazuli.network.router.Namespace;
import io.lazuli.network.rules.RouteScripts;
import io.lazuli.spec.role.RoleOptions;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One sandbox's network, and its connections to the node. Any thread. */
final class SandboxLink implements NetworkNamespace {

    final int number;
    final Caller caller;
    final Set<HostPort> services;
    final RoleOptions options;
    final boolean build;
    final Namespace namespace;
    final NameServer nameServer;
    /** Each with the condition under which it may go on. */
    final Map<Channel, BooleanSupplier> connections = new ConcurrentHashMap<>();

    private final SandboxRouter router;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private volatile Set<InetSocketAddress> served = Set.of();
    private volatile OptionalLong closedAtNanos = OptionalLong.empty();

    SandboxLink(SandboxRouter router, int number, Namespace namespace, LinkSpec spec) {
        this.router = router;
        this.number = number;
        this.namespace = namespace;
        this.services = spec.services();
        this.build = spec.build();
        this.options = spec.options();
        this.caller = spec.caller().apply(SandboxClients.shownOf(number));
        this.nameServer = new NameServer(
                name -> build ? router.reach().resolveOther(caller, name) : router.dispatcher.resolve(caller, name),
                () -> router.reach().resolver().servers(), () -> router.sockets.tryAcquireForQuery(caller, router.reach()));
    }

    /** The destinations for which the node takes its connections. */
    Set<InetSocketAddress> served() {
        return served;
    }

    /** Replaces them. It blocks, and is for one thread at a time. */
    void setServed(Set<InetSocketAddress> destinations) throws IOException {
        List<String> changes = RouteScripts.steer(onLoopback(served), onLoopback(destinations));
        // The name of a mirror may get other addresses during a download.
        served = !build ? destinations : Stream.concat(destinations.stream(),
                served.stream().filter(earlier -> !earlier.getAddress().isLoopbackAddress())).collect(Collectors.toSet());
        if (!changes.isEmpty()) {
            namespace.sysctl(RouteScripts.reserve(onLoopback(destinations)));
            namespace.ip(changes);
        }
    }

    /** An image keeps its web port, because its health check calls that on loopback. */
    private Set<InetSocketAddress> onLoopback(Set<InetSocketAddress> destinations) {
        return destinations.stream().filter(one -> one.getAddress() instanceof Inet4Address ipv4 && ipv4.isLoopbackAddress())
                .filter(one -> one.getPort() != options.image().webPort()).collect(Collectors.toSet());
    }

    boolean declares(int port) {
        return options.network().ports().containsValue(port);
    }

    void cutForbiddenConnections() {
        // A channel that is closed before it has an event loop tells no listener.
        connections.keySet().removeIf(channel -> !channel.isOpen());
        connections.forEach((channel, allowed) -> {
            if (channel.isRegistered() && !allowed.getAsBoolean()) {
                channel.eventLoop().execute(() -> StreamEnd.reset(channel));
            }
        });
    }

    boolean isClosedFor(Duration time) {
        return closedAtNanos.stream().anyMatch(atNanos -> router.clock.nanos() - atNanos >= time.toNanos());
    }

    /** Ends its connections, and its code if that still runs. */
    void remove() {
        connections.replaceAll((channel, allowed) -> () -> false);
        cutForbiddenConnections();
        namespace.close();
        lost.complete(null);
    }

    @Override
    public List<String> prefix(List<String> mount) {
        return namespace.prefix(mount);
    }

    @Override
    public List<String> imagePrefix() throws IOException {
        return namespace.imagePrefix();
    }

    @Override
    public InetAddress address() {
        return router.plan.sandbox(number);
    }

    @Override
    public String resolverConfiguration() {
        return router.reach().resolver().inside(router.plan.router(), caller.deployment());
    }

    @Override
    public synchronized void serve(int instancePort) {
        if (closedAtNanos.isEmpty()) {
            router.connector.register(instancePort, this);
        }
    }

    @Override
    public CompletionStage<?> lost() {
        return lost;
    }

    /** The router removes it a while later, so that what the code has sent last still arrives. */
    @Override
    public synchronized void close() {
        closedAtNanos = OptionalLong.of(router.clock.nanos());
        router.connector.unregister(this);
    }
}
