package io.lazuli.gateway;

import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.tcp.BrowserGuard;
import io.lazuli.gateway.tcp.PortClaim;
import io.lazuli.gateway.tcp.PortRefusal;
import io.lazuli.gateway.tcp.PortRoute;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.ChannelListener;
import io.lazuli.net.listen.HandshakeSlots;
import io.lazuli.net.listen.SandboxClients;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.net.relay.StreamEnd;
import io.lazuli.net.tls.ServerCertificates;
import io.lazuli.spec.role.PublicPort;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.vertx.core.internal.VertxInternal;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens on the public ports that the catalog has, and admits their clients. Any thread. */
public final class PublicPorts {

    private static final Logger LOG = LoggerFactory.getLogger(PublicPorts.class);
    private static final long BIND_TIMEOUT_SECONDS = 10;

    /**
     * What the node adds to the catalog.
     *
     * @param cloud tells this cloud from others on the machine
     * @param reservedPorts those of the node itself, which may not be bound yet
     * @param reservedHosts those of the console, the management API and the issuer
     * @param nodeHosts those of them that are also the host of a node
     */
    public record Surroundings(String cloud, Set<Integer> reservedPorts, Set<String> reservedHosts, Set<String> nodeHosts,
            Optional<ServerCertificates> certificates) {}

    private record Bound(ChannelListener listener, Closeable claim) {}

    private record Tls(SslContext context, Executor threads) {}

    private final VertxInternal vertx;
    private final SharedState shared;
    private final Map<EventExecutor, ProxyLoop> loops;
    private final HandshakeSlots handshakes;
    private final Map<Integer, Bound> bound = new ConcurrentHashMap<>();
    private final Map<String, Tls> tlsByHost = new ConcurrentHashMap<>();
    private volatile Set<String> reservedHosts = Set.of();
    private volatile Set<String> nodeHosts = Set.of();
    private volatile boolean closed;

    PublicPorts(VertxInternal vertx, SharedState shared, Map<EventExecutor, ProxyLoop> loops) {
        this.vertx = vertx;
        this.shared = shared;
        this.loops = loops;
        handshakes = new HandshakeSlots(shared.settings.security().limits().maxHandshakes());
    }

    /** Binds and closes ports, and takes the newest certificates. It blocks. Returns what is wrong, for people. */
    public synchronized List<String> reconcile(Surroundings node) {
        RouteTable table = shared.table;
        Map<Integer, RouteTable.Published> wanted = closed ? Map.of() : new TreeMap<>(table.published());
        nodeHosts = node.nodeHosts();
        reservedHosts = node.reservedHosts();
        bound.keySet().stream().filter(number -> !wanted.containsKey(number)).forEach(number -> await(unbind(number)));
        tlsByHost.keySet().retainAll(wanted.values().stream().map(each -> each.port().tlsHost()).collect(Collectors.toSet()));
        List<String> problems = new ArrayList<>();
        wanted.forEach((number, published) -> {
            try {
                if (!published.port().tlsHost().isEmpty()) {
                    chooseCertificate(published, table, node);
                }
                if (!bound.containsKey(number)) {
                    bind(number, node);
                }
            } catch (IOException | CompletionException e) {
                problems.add("the public port " + number + " of " + published.role().deployment() + " is not served: "
                        + Failures.cause(e).getMessage());
            }
        });
        if (closed) {
            await(close());
        }
        return problems;
    }

    /** Those at which the gateway listens now. */
    public Set<Integer> numbers() {
        return Set.copyOf(bound.keySet());
    }

    /** Whether {@link #reconcile} has anything to do. */
    public boolean isInUse() {
        return !bound.isEmpty() || !shared.table.published().isEmpty();
    }

    private void chooseCertificate(RouteTable.Published published, RouteTable table, Surroundings node) throws IOException {
        String host = published.port().tlsHost();
        if (!ownsTlsHost(published, table)) {
            throw new IOException(host + " is no host of that deployment");
        }
        Optional<SslContext> context = node.certificates().isEmpty() ? Optional.empty()
                : node.certificates().get().contextOnlyFor(host.toLowerCase(Locale.ROOT), node.reservedHosts());
        if (context.isEmpty()) {
            tlsByHost.remove(host);
            throw new IOException("it needs a certificate for " + host + " that is not valid for the console or the sign-in");
        }
        tlsByHost.put(host, new Tls(context.get(), node.certificates().get().handshakeThreads()));
    }

    private static boolean ownsTlsHost(RouteTable.Published published, RouteTable table) {
        return table.deploymentsAt(published.port().tlsHost()).contains(published.role().deployment());
    }

    private void bind(int number, Surroundings node) throws IOException {
        if (node.reservedPorts().contains(number) || shared.settings.publicPorts().contains(number)) {
            throw new IOException("it is a port of this node");
        }
        HostPort address = new HostPort(shared.location.bindHost(), number);
        boolean shares = shared.location.sharedPort() != 0;
        ChannelListener listener =
                new ChannelListener(vertx, "the gateway", address.host(), number, shares, channel -> accept(channel, number));
        try {
            if (shares && vertx.isNativeTransportEnabled()) {
                bound.put(number, new Bound(listener, PortClaim.acquire(node.cloud(), address, () -> await(listener.bind()))));
            } else {
                await(listener.bind());
                bound.put(number, new Bound(listener, () -> { }));
            }
        } catch (IOException | RuntimeException e) {
            await(listener.close());
            throw e;
        }
    }

    private static void await(CompletionStage<Void> step) {
        step.toCompletableFuture().orTimeout(BIND_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    private CompletableFuture<Void> unbind(int number) {
        Bound port = bound.remove(number);
        if (port == null) {
            return CompletableFuture.completedFuture(null);
        }
        try {
            port.claim().close();
        } catch (IOException e) {
            LOG.warn("The claim of the public port {} was not given up", number, e);
        }
        return port.listener().close();
    }

    /** Stops accepting for good. */
    CompletableFuture<Void> close() {
        closed = true;
        return CompletableFuture.allOf(bound.keySet().stream().map(this::unbind).toArray(CompletableFuture<?>[]::new));
    }

    private void accept(Channel channel, int number) {
        RouteTable table = shared.table;
        RouteTable.Published published = table.published().get(number);
        if (published == null || !(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            StreamEnd.reset(channel);
            return;
        }
        InetAddress client = SandboxClients.shown(remote.getAddress());
        PublicPort port = published.port();
        PortRoute.Public route = new PortRoute.Public(published.role(), port, new InetSocketAddress(client, remote.getPort()),
                (InetSocketAddress) channel.localAddress());
        Optional<Tls> tls = Optional.ofNullable(tlsByHost.get(port.tlsHost())).filter(any -> ownsTlsHost(published, table));
        boolean allowed = table.allows(port.clientNetworks(), client);
        if (!allowed || (tls.isEmpty() && !port.tlsHost().isEmpty())) {
            shared.portLimiter.countersOf(route.key()).refused(allowed ? PortRefusal.NO_CERTIFICATE : PortRefusal.CLIENT_NETWORK);
            StreamEnd.reset(channel);
            return;
        }
        boolean isProxy = SandboxClients.isTrustedProxy(client, shared.settings.trustedProxies());
        shared.portLimiter.tryAcquire(route.key(), published.role().exposure().project(), client, isProxy)
                .ifPresentOrElse(release -> serve(channel, route, tls, release), () -> StreamEnd.reset(channel));
    }

    private void serve(Channel channel, PortRoute.Public route, Optional<Tls> tls, Runnable release) {
        PortConnection connection = new PortConnection(loops.get(channel.eventLoop()), channel, route, release);
        Future<?> handshake =
                tls.isPresent() ? secure(channel, tls.get(), route.client().getAddress()) : channel.newSucceededFuture();
        connection.guard(host -> ownerOf(host, route.role().deployment()));
        connection.begin(handshake);
    }

    private Future<?> secure(Channel channel, Tls tls, InetAddress client) {
        SslHandler handler = tls.context().newHandler(channel.alloc(), tls.threads());
        handler.setHandshakeTimeoutMillis(shared.settings.security().limits().handshakeTimeoutMillis());
        channel.pipeline().addLast(handler);
        HandshakeSlots.Slot slot = handshakes.take(client, () -> TlsChannels.abort(channel));
        return handler.handshakeFuture().addListener(ended -> slot.close());
    }

    private BrowserGuard.Owner ownerOf(String host, String deployment) {
        if (reservedHosts.contains(host) && !nodeHosts.contains(host) && !NetUtil.isValidIpV4Address(host)) {
            return BrowserGuard.Owner.OTHERS;
        }
        RouteTable table = shared.table;
        Set<String> owners = table.deploymentsAt(host);
        if (table.namesGateway(host) || reservedHosts.contains(host) || (owners.size() > 1 && owners.contains(deployment))) {
            return BrowserGuard.Owner.SHARED;
        }
        return owners.contains(deployment) ? BrowserGuard.Owner.DEPLOYMENT : BrowserGuard.Owner.OTHERS;
    }
}
