package io.lazuli.gateway;

import io.lazuli.gateway.ingress.Ingress;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.signin.Identities;
import io.lazuli.gateway.signin.SignInCheck;
import io.lazuli.gateway.visits.VisitCounters;
import io.lazuli.gateway.visits.VisitReport;
import io.lazuli.kernel.Clock;
import io.lazuli.net.listen.ChannelListener;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.net.relay.StreamEnd;
import io.lazuli.net.tls.ServerCertificates;
import io.lazuli.service.Samples;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.network.PortTunnels;
import io.lazuli.spec.packages.PageContent;
import io.lazuli.spec.role.PageFile;
import io.lazuli.spec.web.EntityShortcut;
import io.lazuli.spec.web.GatewayDemand;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.internal.VertxInternal;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The proxy in front of web roles and TCP ports. Only {@link #close} blocks. Stages may complete on an event loop. */
public final class Gateway implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private final VertxInternal vertx;
    private final SharedState shared;
    private final Map<EventExecutor, ProxyLoop> loops = new HashMap<>();
    private final ChannelListener ownListener;
    private final Optional<ChannelListener> sharedListener;
    private final Optional<ChannelListener> loopbackListener;
    private final PrivatePorts privatePorts;
    private final PublicPorts publicPorts;
    private final ClientAcceptor acceptor;
    private volatile Optional<ChannelListener> ingressListener = Optional.empty();
    private volatile boolean listening;

    private Gateway(GatewaySettings settings, GatewayLocation location, Clock clock, Supplier<Optional<String>> obstacle) {
        shared = new SharedState(settings, location, clock, obstacle);
        vertx = NativeLoops.create(settings.eventLoops());
        SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
        for (EventExecutor executor : vertx.nettyEventLoopGroup()) {
            loops.put(executor, new ProxyLoop(vertx, (EventLoop) executor, shared, random.split()));
        }
        privatePorts = new PrivatePorts(vertx.nettyEventLoopGroup(), shared, loops);
        publicPorts = new PublicPorts(vertx, shared, loops);
        int connections = settings.limits().connections();
        acceptor = new ClientAcceptor("gateway", settings.security(), connections, settings.trustedProxies(), () -> false);
        boolean shares = location.sharedPort() != 0;
        boolean samePort = shares && location.sharedPort() == location.port();
        ownListener = listener(location.bindHost(), location.port(), samePort, acceptor);
        sharedListener = shares && !samePort
                ? Optional.of(listener(location.bindHost(), location.sharedPort(), true, acceptor))
                : Optional.empty();
        loopbackListener = settings.security().loopback().map(port ->
                listener(LoopbackPort.HOST, port.number(), false, ClientAcceptor.ofLoopback(settings.security(), connections)));
        if (shares && !vertx.isNativeTransportEnabled()) {
            LOG.info("One node at a time listens on port {}: this machine has no native transport", location.sharedPort());
        }
    }

    private ChannelListener listener(String host, int port, boolean sharedWithOthers, ClientAcceptor entrance) {
        entrance.withUse(DescriptorBudget.Use.PROXIED);
        if (shared.settings.http2()) {
            entrance.withProtocols(List.of(ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1));
        }
        return new ChannelListener(vertx, "the gateway", host, port, sharedWithOthers,
                channel -> loops.get(channel.eventLoop()).accept(channel, entrance));
    }

    /**
     * Binds no port yet.
     *
     * @param obstacle why {@code /ready} answers 503; called on event loops
     */
    public static CompletionStage<Gateway> start(
            GatewaySettings settings, GatewayLocation location, Clock clock, Supplier<Optional<String>> obstacle) {
        return CompletableFuture.supplyAsync(
                () -> new Gateway(settings, location, clock, obstacle),
                task -> Thread.ofPlatform().name("gateway-start").start(task));
    }

    /**
     * Binds the node's own port, unless it is bound. Fails with an {@link java.io.IOException} whose message is for people.
     * Without the native transport a shared port that is taken is no failure: the gateway binds it when it is free.
     */
    public CompletionStage<Void> listen() {
        shared.settings.security().loopback().ifPresent(LoopbackPort::release);
        listening = true;
        return loopbackListener.map(plain -> plain.bind().thenCompose(bound -> ownListener.bind())).orElseGet(ownListener::bind);
    }

    /**
     * Binds the port for the standard ports, unless it is bound. It fails as {@link #listen} does. Before that is called, only
     * the names of the cloud's other services are served. One caller at a time.
     */
    public CompletionStage<Void> listenForStandardPorts(Ingress.Settings settings) {
        if (ingressListener.isEmpty()) {
            shared.standardPorts = settings.ports();
            Ingress ingress =
                    new Ingress(settings, shared.settings.security(), vertx.transport().channelFactory(false), this::takeVisitor);
            ingressListener = Optional.of(new ChannelListener(
                    vertx, "the ingress", shared.location.bindHost(), settings.port(), false, ingress::accept));
        }
        return ingressListener.get().bind();
    }

    private void takeVisitor(Channel channel) {
        if (listening && !shared.stopping) {
            loops.get(channel.eventLoop()).accept(channel, acceptor);
        } else {
            StreamEnd.reset(channel);
        }
    }

    /** While it is set, the connections of the standard ports end as soon as their requests allow. */
    public void setYielding(boolean yielding) {
        shared.yielding = yielding;
    }

    /** @param majority what {@code /ready/majority} needs beside {@code /ready}; called on event loops */
    public void answerMajorityProbeBy(BooleanSupplier majority) {
        shared.provenMajority = majority;
    }

    /** False while the node has yet to read the certificates that the cloud has ordered. */
    public boolean hasCertificates() {
        return shared.settings.security().certificates().map(ServerCertificates::isComplete).orElse(true);
    }

    /** The hosts of all routes, with wildcards such as {@code *.example.org}. */
    public Set<String> hosts() {
        return shared.table.hosts();
    }

    /** Those for which a public port speaks TLS. */
    public Set<String> tlsPortHosts() {
        return shared.table.published().values().stream().map(each -> each.port().tlsHost().toLowerCase(Locale.ROOT))
                .filter(host -> !host.isEmpty()).collect(Collectors.toSet());
    }

    /** Replaces the listener. */
    public void onTraffic(TrafficListener listener) {
        shared.traffic = listener;
    }

    /** The same for TCP ports. Its requests are the connections that have reached an instance. */
    public void onPortTraffic(TrafficListener listener) {
        shared.portTraffic = listener;
    }

    /** Until this is called, no instance of this node is reached that has its own network. */
    public void reachSandboxesBy(SandboxConnector connector) {
        shared.sandboxes = connector;
    }

    /** Until this is called, all roles have the gateway's own pages. Each stage must end by itself. */
    public void readPagesFrom(Function<PageFile, CompletionStage<PageContent>> packages) {
        shared.customPages.readFrom(packages);
    }

    /** Until this is called, deployments with a password get no visitors. */
    public void readPasswordsFrom(SecretValues secrets) {
        shared.passwords.readFrom(secrets);
    }

    /** Repeats the reads of pages and passwords that have failed, each after its backoff. It does not block. */
    public void retryReads() {
        shared.customPages.retryFailed();
        shared.passwords.retryFailed();
    }

    public Barriers barriers() {
        return shared.barriers;
    }

    public PrivatePorts privatePorts() {
        return privatePorts;
    }

    public PublicPorts publicPorts() {
        return publicPorts;
    }

    public PortTunnels tunnels() {
        return new GatewayTunnels(vertx, shared, privatePorts, loops);
    }

    public void addPortSamples(Samples samples) {
        shared.portLimiter.addTo(samples);
    }

    public void addVisitSamples(Samples samples) {
        shared.visits.addTo(samples);
    }

    /**
     * For the caller of {@link #update}. It lets each loop finish its task, so the report counts every request that an earlier
     * state has admitted.
     */
    public CompletionStage<VisitReport> visits(String deployment) {
        VisitCounters.Counters counters = shared.visits.of(deployment);
        return all(loops.keySet().stream().map(loop -> CompletableFuture.completedFuture(loop).thenRunAsync(() -> { }, loop)))
                .thenApply(passed -> counters.report(shared.clock.nanos()));
    }

    /** Replaces the observer, for requests that begin after the call. */
    public void observe(RequestObserver observer) {
        shared.observer = observer;
    }

    /** Has commands to entities take this way where they can, instead of that through an instance. */
    public void shortcut(EntityShortcut entities) {
        shared.entities = entities;
    }

    /** Until this is called, roles with sign-in get no requests. */
    public void signIn(Identities identities) {
        shared.signIn = new SignInCheck(identities, new SecureRandom());
    }

    /** As {@link #listen} for the shared port. Does nothing if there is none, or if it is the own port. */
    public CompletionStage<Void> listenShared() {
        return sharedListener.map(ChannelListener::bind).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /**
     * Replaces all that the gateway knows. It holds for every request that begins after the call. One caller at a time.
     *
     * @param roles if two have the same route, the first gets it
     */
    public void update(List<WebRoleInfo> roles, List<WebInstance> instances) {
        shared.visits.update(roles);
        shared.log.keepOnly(roles.stream().map(WebRoleInfo::deployment).collect(Collectors.toSet()));
        shared.customPages.update(roles);
        shared.passwords.update(roles);
        shared.table = shared.table.update(roles, instances, this::isRelayed, shared.clock.nanos());
        shared.holdLimiter.keepOnly(shared.table.holding().stream().map(ServedRole::demand).collect(Collectors.toSet()));
        shared.portLimiter.keepOnly(port -> shared.table.find(port.deployment(), port.role()).isPresent());
        loops.values().forEach(ProxyLoop::reviewSoon);
        shared.settings.relays().ifPresent(relays -> warmUpLinks(relays, instances));
    }

    private boolean isRelayed(WebInstance instance) {
        return shared.settings.relays().filter(relays -> !relays.own().equals(instance.host())).isPresent();
    }

    private void warmUpLinks(GatewaySettings.Relays relays, List<WebInstance> instances) {
        if (!instances.isEmpty()) {
            // This node's relay has the same engines. It would otherwise load them while a caller waits.
            relays.tls().linkEngines();
        }
        Set<String> addresses = instances.stream().filter(instance -> instance.port() > 0 && instance.exposure().isRouted())
                .filter(this::isRelayed).map(WebInstance::host).collect(Collectors.toSet());
        loops.values().forEach(loop -> loop.execute(() -> loop.dialer.warmUp(addresses)));
    }

    /** Replaces the hosts of the cloud itself, which no wildcard route takes. */
    public void setCloudNames(Set<String> hosts) {
        shared.cloudNames = hosts;
    }

    /** Names the machines from which roles call each other. It is called at intervals, and completes when they are resolved. */
    public CompletionStage<?> setNodeHosts(Set<String> hosts) {
        return shared.nodeAddresses.refresh(hosts, shared.clock.nanos());
    }

    /** Without a majority nobody can start an instance, so no request is held for one that has yet to be started. */
    public void setMajority(boolean exists) {
        shared.majority = exists;
    }

    /** Replaces the listener. It is called on an event loop when a role that had no held request gets one. */
    public void onHolding(Runnable listener) {
        shared.holdLimiter.onHolding(listener);
    }

    /** Of all roles on demand, sorted by name. */
    public List<RoleLoad> loads() {
        long nowNanos = shared.clock.nanos();
        return shared.table.onDemand().stream().map(role -> new RoleLoad(
                new GatewayDemand.RoleRequests(role.info().deployment(), role.info().role(), role.demand().meanUnderWay(nowNanos),
                        shared.holdLimiter.held(role.demand()), role.demand().arrivedTotal()),
                shared.holdLimiter.refused(role.demand()))).toList();
    }

    /** Completes when the instance is not listed as Ready and has no request. Until then every call returns the same stage. */
    public CompletionStage<Void> idle(WebInstance instance) {
        return shared.table.idle(instance);
    }

    /** @param afterSequence of an earlier page; negative for the newest entries; beyond the newest it means the oldest */
    public RequestPage requests(String deployment, long afterSequence, int maxEntries) {
        return shared.log.page(deployment, afterSequence, maxEntries);
    }

    /**
     * Stops accepting for good, and lets requests under way finish for at most 10 s.
     *
     * @param quickly whether unused connections and streams are closed at once, and no request waits for an instance
     */
    public CompletionStage<Void> stop(boolean quickly) {
        long sinceNanos = shared.clock.nanos();
        // The listeners close first: a client that is told to connect again must reach another gateway.
        Stream<ChannelListener> listeners = Stream.of(Optional.of(ownListener), sharedListener, loopbackListener, ingressListener)
                .flatMap(Optional::stream);
        return all(Stream.concat(listeners.map(ChannelListener::close), Stream.of(publicPorts.close()))).thenCompose(closed -> {
            shared.stopping = true;
            return all(loops.values().stream().map(loop -> loop.stop(quickly, sinceNanos)));
        });
    }

    private static CompletableFuture<Void> all(Stream<CompletableFuture<Void>> stages) {
        return CompletableFuture.allOf(stages.toArray(CompletableFuture<?>[]::new));
    }

    /** Closes all connections and ends the threads. Waits for that, unless it is called on one of them. */
    @Override
    public void close() {
        publicPorts.close();
        shared.customPages.close();
        NativeLoops.close(vertx);
    }
}
