package io.lazuli.network;

import io.lazuli.kernel.Clock;
import io.lazuli.network.names.NameServer;
import io.lazuli.network.router.Namespace;
import io.lazuli.network.router.Programs;
import io.lazuli.network.router.RouterProcess;
import io.lazuli.network.router.Uplink;
import io.lazuli.network.rules.AddressPlan;
import io.lazuli.network.rules.RouteScripts;
import io.lazuli.network.rules.Ruleset;
import io.lazuli.service.network.NetworkPolicy;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The network namespace that links the sandboxes of a node, for one life of its process. Synchronized methods block. */
final class SandboxRouter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SandboxRouter.class);
    private static final Duration LINGER = Duration.ofSeconds(10);
    private static final int MAX_EVENT_LOOPS = 8;
    private static final int MAX_FAILURES_IN_ROW = 5;

    final AddressPlan plan;
    final Clock clock;
    final InstanceConnector connector;
    final ProjectSockets sockets;
    final Dispatcher dispatcher;
    final EventLoopGroup loops;

    private final RouterProcess process;
    private final RouteScripts scripts;
    private final Map<InetAddress, SandboxLink> linksByAddress = new ConcurrentHashMap<>();
    private final RandomGenerator random = new SecureRandom();
    private volatile Reach reach;
    private volatile Optional<Uplink> uplink = Optional.empty();
    private Ruleset rules = Ruleset.EMPTY;
    private NetworkPolicy enforced = NetworkPolicy.INITIAL;
    private int failuresInRow;
    private int lastNumber;

    private SandboxRouter(Surroundings node, Reach reach) throws IOException {
        this.process = new RouterProcess(Programs.find());
        this.reach = reach;
        this.plan = new AddressPlan(node.settings().range(), reach.own().stream().anyMatch(Inet6Address.class::isInstance));
        this.scripts = new RouteScripts(plan);
        this.clock = node.clock();
        this.connector = node.connector();
        this.sockets = new ProjectSockets(node.descriptors());
        this.dispatcher = new Dispatcher(this, node);
        this.loops = new MultiThreadIoEventLoopGroup(
                Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, MAX_EVENT_LOOPS),
                new DefaultThreadFactory("network", true), EpollIoHandler.newFactory());
    }

    /** It blocks, and fails with a message for people if the machine cannot have one. */
    static SandboxRouter start(Surroundings node, Reach reach) throws IOException {
        SandboxRouter router = new SandboxRouter(node, reach);
        router.ended().thenAccept(router::release);
        // Without one of its threads a part of the connections would hang.
        router.loops.forEach(loop -> loop.terminationFuture().addListener(done -> router.close()));
        try {
            router.setUp(node.settings());
            return router;
        } catch (IOException | RuntimeException e) {
            router.close();
            throw e;
        }
    }

    private void setUp(NetworkSettings settings) throws IOException {
        Namespace own = process.own();
        own.sysctl(scripts.routerSettings());
        own.nft(Ruleset.base(plan, settings.maxConnections(), settings.sharedConnections()));
        try {
            own.sysctl(Ruleset.FLOW_TIMEOUTS);
        } catch (IOException e) {
            LOG.info("This kernel keeps its own timeouts for UDP, so a sandbox can hold more sockets: {}", e.getMessage());
        }
        for (InetAddress address : plan.ipv6() ? List.of(plan.router(), plan.router6()) : List.of(plan.router())) {
            own.ip(scripts.router(address), address instanceof Inet6Address ? "-6" : "-4");
            bind(own.newListener(address instanceof Inet6Address), dispatcher, address, AddressPlan.LISTENER_PORT);
        }
        for (InetAddress address : List.of(plan.router(), AddressPlan.DOCKER_DNS)) {
            bind(own.newDatagramChannel(), NameServer.ofDatagrams(sender -> linkAt(sender).map(link -> link.nameServer)),
                    address, AddressPlan.DNS_PORT);
        }
        // The kernel may lack what only a sandbox needs.
        newNamespace(lastNumber, false).close();
        keepUplink();
    }

    /** The node's user owns the router's user namespace, and so may take low ports and foreign addresses there. */
    private void bind(Channel channel, ChannelHandler handler, InetAddress address, int port) {
        channel.pipeline().addLast(handler);
        loops.register(channel).syncUninterruptibly();
        channel.config().setOption(EpollChannelOption.IP_TRANSPARENT, true);
        channel.bind(new InetSocketAddress(address, port)).syncUninterruptibly();
    }

    private Namespace newNamespace(int number, boolean image) throws IOException {
        Namespace namespace = process.newNamespace();
        try {
            namespace.sysctl(scripts.sandboxSettings());
            process.own().ip(scripts.link(number, namespace.path(), random));
            namespace.ip(image ? scripts.image(number) : scripts.sandbox(number));
            return namespace;
        } catch (IOException e) {
            namespace.close();
            throw e;
        }
    }

    /** The new network has its rules when this returns. */
    synchronized SandboxLink open(LinkSpec spec, Supplier<Reach> newest) throws IOException {
        // Numbers take turns, because the kernel may keep a namespace and its connections for minutes.
        lastNumber = IntStream.rangeClosed(1, AddressPlan.MAX_SANDBOXES)
                .map(step -> (lastNumber + step) % AddressPlan.MAX_SANDBOXES)
                .filter(number -> linkAt(plan.sandbox(number)).isEmpty()).findFirst()
                .orElseThrow(() -> new IOException("this node has " + AddressPlan.MAX_SANDBOXES + " networks already"));
        SandboxLink link = new SandboxLink(this, lastNumber, newNamespace(lastNumber, spec.options().hasImage()), spec);
        linksByAddress.put(plan.sandbox(link.number), link);
        linksByAddress.put(plan.sandbox6(link.number), link);
        try {
            apply(newest);
            return link;
        } catch (IOException | RuntimeException e) {
            remove(link);
            throw e;
        }
    }

    /** Brings the rules and the open connections in line with what the node knows. Without a change it runs no program. */
    synchronized void apply(Supplier<Reach> newest) throws IOException {
        reach = newest.get();
        List<Ruleset.Member> members = new ArrayList<>();
        for (SandboxLink link : links()) {
            try {
                link.setServed(reach.served(link.caller, link.services, link.build));
            } catch (IOException e) {
                // Its routes are not known any more, so its code starts again.
                remove(link);
                throw e;
            }
            link.cutForbiddenConnections();
            members.add(new Ruleset.Member(link.number, link.caller.project(), link.served(), reach.of(link.caller)));
        }
        Ruleset next = Ruleset.of(members, reach.closed(), reach.onlyProject());
        try {
            for (String transaction : next.transactionsAfter(rules)) {
                process.own().nft(transaction);
            }
        } catch (IOException e) {
            // No code may run on for long under rules that an owner has replaced.
            if (++failuresInRow >= MAX_FAILURES_IN_ROW && !reach.policy().equals(enforced)) {
                close();
            }
            throw e;
        }
        failuresInRow = 0;
        enforced = reach.policy();
        rules = next;
        dispatcher.pruneNames(links().stream().map(link -> link.caller).toList());
    }

    /** Removes the networks whose code has ended a while ago. The next {@link #apply} removes their rules. */
    synchronized void removeClosed() {
        links().stream().filter(link -> link.isClosedFor(LINGER)).forEach(this::remove);
    }

    /** Starts the way out unless it runs. */
    synchronized void keepUplink() throws IOException {
        if (uplink.filter(Uplink::isAlive).isEmpty()) {
            uplink.ifPresent(ended -> LOG.warn("slirp4netns has ended, and with it the sandboxes' connections to the outside"));
            uplink = Optional.empty();
            uplink = Optional.of(new Uplink(process, plan));
        }
    }

    private void remove(SandboxLink link) {
        link.remove();
        linksByAddress.values().removeIf(link::equals);
    }

    List<SandboxLink> links() {
        return linksByAddress.values().stream().distinct().sorted(Comparator.comparingInt(link -> link.number)).toList();
    }

    Optional<SandboxLink> linkAt(InetAddress address) {
        return Optional.ofNullable(linksByAddress.get(address));
    }

    Reach reach() {
        return reach;
    }

    boolean isAlive() {
        return !process.hasEnded();
    }

    /** Completes with the reason. */
    CompletionStage<String> ended() {
        return process.ended();
    }

    private void release(String reason) {
        if (links().stream().anyMatch(link -> !link.isClosedFor(Duration.ZERO))) {
            LOG.warn("The sandboxes with their own network are ended, because {}", reason);
        }
        links().forEach(this::remove);
        uplink.ifPresent(Uplink::close);
        var unused = loops.shutdownGracefully();
    }

    /** Also ends the code in all its networks. */
    @Override
    public void close() {
        uplink.ifPresent(Uplink::close);
        process.close();
    }
}
