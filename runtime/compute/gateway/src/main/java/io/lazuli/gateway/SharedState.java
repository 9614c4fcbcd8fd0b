package io.lazuli.gateway;

import io.lazuli.gateway.policy.GzipEncoder;
import io.lazuli.gateway.policy.NodeAddresses;
import io.lazuli.gateway.policy.RateLimiter;
import io.lazuli.gateway.policy.SitePasswords;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.signin.Origins;
import io.lazuli.gateway.signin.SignInCheck;
import io.lazuli.gateway.tcp.PortLimiter;
import io.lazuli.gateway.tcp.PortRefusal;
import io.lazuli.gateway.visits.VisitCounters;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.JvmFacts;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.listen.RefusalLog;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.spec.web.EntityShortcut;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What all event loops of a gateway have in common. Thread-safe. */
final class SharedState {

    final GatewaySettings settings;
    final GatewayLocation location;
    final Clock clock;
    final Pages pages;
    final CustomPages customPages;
    final SitePasswords passwords;
    final Barriers barriers;
    final Origins origins;
    final RequestLog log;
    final VisitCounters visits = new VisitCounters();
    final Semaphore waitingRequests;
    final HeldRequestLimiter holdLimiter;
    /** For connections that were held, found the port nearly full afterwards, and end with their answer. */
    final Semaphore extraConnections;
    final PortLimiter portLimiter;
    /** One for each reason, so that a frequent one hides no other. */
    final Map<PortRefusal, RefusalLog> portRefusals =
            Stream.of(PortRefusal.values()).collect(Collectors.toUnmodifiableMap(reason -> reason, any -> new RefusalLog("TCP")));
    final RateLimiter rateLimiter = new RateLimiter();
    final NodeAddresses nodeAddresses = new NodeAddresses();
    final Semaphore gzipEncoders = new Semaphore(GzipEncoder.MAX_OPEN);
    final AtomicLong replayBytes = new AtomicLong();
    volatile RequestObserver observer = RequestObserver.NONE;
    volatile EntityShortcut entities = EntityShortcut.NONE;
    /** Null until the gateway has been given identities. */
    volatile SignInCheck signIn;
    volatile SandboxConnector sandboxes = SandboxConnector.NONE;
    volatile RouteTable table;
    volatile Set<String> cloudNames = Set.of();
    volatile boolean stopping;
    volatile boolean majority = true;
    /** What {@code /ready/majority} adds to {@code /ready}. */
    volatile BooleanSupplier provenMajority = () -> true;
    /** Null unless the cloud uses them. */
    volatile StandardPorts standardPorts;
    /** Whether the virtual address is about to move away. */
    volatile boolean yielding;
    volatile TrafficListener traffic = (deployment, requests, bytesIn, bytesOut) -> { };
    volatile TrafficListener portTraffic = (deployment, connections, bytesIn, bytesOut) -> { };

    SharedState(GatewaySettings settings, GatewayLocation location, Clock clock, Supplier<Optional<String>> obstacle) {
        this.settings = settings;
        this.location = location;
        this.clock = clock;
        customPages = new CustomPages(clock);
        passwords = new SitePasswords(clock);
        barriers = new Barriers(clock);
        portLimiter = new PortLimiter(settings.ports(), settings.security().descriptors());
        pages = new Pages(location, settings.security(), () -> stopping ? Optional.of("this node is stopping") : obstacle.get(),
                () -> provenMajority.getAsBoolean());
        origins = new Origins(Stream.concat(Stream.of(location.port(), location.sharedPort()), settings.publicPorts().stream())
                .filter(port -> port > 0).map(String::valueOf).collect(Collectors.toSet()),
                settings.security().requiresTls(), location.development());
        log = new RequestLog(settings.limits().logEntriesPerDeployment(), settings.limits().logEntries());
        waitingRequests = new Semaphore(settings.limits().waitingRequests());
        GatewaySettings.Hold hold = settings.hold().within(JvmFacts.ofThisProcess().maxFiles());
        holdLimiter = new HeldRequestLimiter(hold);
        extraConnections = new Semaphore(hold.requests());
        table = new RouteTable(
                location.cloudDomain(), Stream.concat(Stream.of(location.host()), settings.roleHost().stream()).toList(),
                host -> cloudNames.contains(host));
    }
}
