package io.lazuli.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.gateway.PrivateGateway;
import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.gateway.PrivateGateway.Target;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MachineAddresses;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.net.listen.SandboxClients;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.network.names.Resolution;
import io.lazuli.network.names.ResolverFile;
import io.lazuli.network.rules.AddressPlan;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.ProjectNetwork;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.web.Exposure;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real namespaces around a stand-in for the gateway. No project has a way out, so no packet leaves the router. */
@Needs({Prerequisite.ROUTER, Prerequisite.PERL})
@Timeout(120)
class SandboxRouterTest {

    private static final int INSTANCE_PORT = 20_001;
    private static final int DECLARED_PORT = 22;
    /** Tells each client its address, on every port that it is given. */
    private static final String SERVER = """
            use IO::Socket::INET; use IO::Select; $| = 1;
            my $all = IO::Select->new(map { IO::Socket::INET->new(LocalAddr => $_, Listen => 64) or die $! } @ARGV);
            print "ready\\n";
            while (1) { for ($all->can_read) { my $client = $_->accept; print $client $client->peerhost; close $client } }
            """;
    /** Sends so many bytes, closes its half, and prints the answer. */
    private static final String CLIENT = """
            use IO::Socket::INET; my $server = IO::Socket::INET->new($ARGV[0]) or print "refused" and exit;
            print $server "x" x $ARGV[1]; shutdown $server, 1; print <$server>;
            """;

    private static final NetworkSettings SETTINGS = NetworkSettings.of(ConfigFactory.defaultReference());

    private final Map<String, ProjectNetwork> projects = new ConcurrentHashMap<>();
    private final List<Process> processes = new ArrayList<>();
    private final Surroundings node = new Surroundings(SETTINGS, EchoingGateway::new, new InetSocketAddress("127.0.0.1", 1),
            new InstanceConnector(SETTINGS.range()), new DescriptorBudget(), new LongAdder(), Clock.system());
    private ServerSocket service;
    private String serviceAddress;
    private SandboxRouter router;

    @BeforeEach
    void start() throws IOException {
        service = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        serviceAddress = "127.0.0.1:" + service.getLocalPort();
        router = SandboxRouter.start(node, reach());
    }

    @AfterEach
    void stop() throws IOException {
        processes.forEach(Process::destroyForcibly);
        service.close();
        router.close();
    }

    @Test
    void aServiceKeepsItsAddressAndSeesNoLoopback() throws Exception {
        SandboxLink link = open("a", HostPort.parse(serviceAddress));
        listen(link, "0.0.0.0:" + service.getLocalPort());
        Process client = run(link, "perl", "-e", CLIENT, serviceAddress, "20000000");
        try (Socket accepted = service.accept()) {
            assertEquals(link.caller.address(), SandboxClients.shown(accepted.getInetAddress()));
            assertEquals(20_000_000, accepted.getInputStream().transferTo(OutputStream.nullOutputStream()));
            accepted.getOutputStream().write('!');
        }
        assertEquals("!", output(client));
    }

    @Test
    void anOwnerOpensAndClosesAPortForRunningCode() throws Exception {
        SandboxLink link = open("a");
        assertEquals("refused", call(link, serviceAddress));

        change("a", List.of(Destination.parse(serviceAddress).orElseThrow()), List.of());
        Process client = run(link, "perl", "-e", CLIENT, serviceAddress, "1");
        try (Socket accepted = service.accept()) {
            assertEquals('x', accepted.getInputStream().read());
            change("a", List.of(), List.of());
            assertEquals("refused", call(link, serviceAddress));
            assertEquals("", output(client));
        }
    }

    @Test
    void onlyTheNodeReachesAnInstanceAndOnlyWhileItsRouterLives() throws Exception {
        SandboxLink link = open("a");
        link.serve(INSTANCE_PORT);
        listen(link, "127.0.0.1:" + INSTANCE_PORT, "127.0.0.1:" + DECLARED_PORT, "0.0.0.0:8080");
        SandboxLink neighbour = open("a");
        listen(neighbour, "0.0.0.0:8080");

        for (int round = 0; round < 20; round++) {
            assertEquals("127.0.0.1", seenBy(INSTANCE_PORT));
            assertEquals(router.plan.caller().getHostAddress(), seenBy(DECLARED_PORT));
        }
        assertThrows(IOException.class, () -> seenBy(8080));
        SandboxConnector plainRelay = node.connector().toImages();
        assertFalse(plainRelay.connect(router.loops.next(), "of-a", INSTANCE_PORT, INSTANCE_PORT).await().isSuccess());
        assertEquals("refused", call(neighbour, router.plan.sandbox(link.number).getHostAddress() + ":8080"));
        assertEquals("refused", call(neighbour, router.plan.router().getHostAddress() + ":" + AddressPlan.LISTENER_PORT));

        assertFalse(node.connector().connect(router.loops.next(), "of-b", INSTANCE_PORT, INSTANCE_PORT).await().isSuccess());

        router.close();
        link.lost().toCompletableFuture().get();
        assertFalse(router.isAlive());
    }

    @Test
    void aPrivateNameServesItsProjectAndThoseThatItsPortIsSharedWith() throws Exception {
        SandboxLink own = open("a");
        SandboxLink other = open("b");
        assertEquals("a reaches redis:6379", call(own, addressOf(own, "redis") + ":6379"));
        assertEquals(Resolution.Other.UNKNOWN, router.dispatcher.resolve(other.caller, "redis.of-a.internal"));
        assertFalse(call(other, addressOf(own, "redis") + ":6379").contains("reaches"));

        change("a", List.of(), List.of(new ProjectNetwork.SharedPort("of-a", "redis", 6379, "b")));
        String address = addressOf(other, "redis.of-a.internal");
        assertEquals("b reaches redis:6379", call(other, address + ":6379"));
        assertFalse(call(other, address + ":6380").contains("reaches"));
    }

    @Test
    void aBuildReachesItsMirrorButNoRoleOfItsProject() throws Exception {
        String redis = addressOf(open("a"), "redis") + ":6379";
        SandboxLink build = router.open(LinkSpec.ofBuild(new Tenancy("a", "", true, true), InstanceKey.parse("of-a/build/0"),
                Set.of(HostPort.parse(serviceAddress))), this::reach);

        Process client = run(build, "perl", "-e", CLIENT, serviceAddress, "0");
        try (Socket accepted = service.accept()) {
            accepted.getOutputStream().write('!');
        }
        assertEquals("!", output(client));
        assertFalse(call(build, redis).contains("reaches"));
    }

    @Test
    void anImageKeepsItsWebPortEvenIfAServiceHasThatNumber() throws Exception {
        SandboxLink link = openImage();
        listen(link, "0.0.0.0:" + service.getLocalPort(), "0.0.0.0:80", "127.0.0.1:2019");
        String caller = router.plan.caller().getHostAddress();

        assertEquals(caller, seenBy(INSTANCE_PORT));
        assertEquals("127.0.0.1", call(link, serviceAddress));
        assertEquals(caller, seenBy(80));
        assertThrows(IOException.class, () -> seenBy(2019));
        assertThrows(IOException.class, () -> seenBy(SandboxConnector.OWN_NUMBER));
        listen(link, "0.0.0.0:" + INSTANCE_PORT);
        assertEquals(caller, seenBy(SandboxConnector.OWN_NUMBER));
    }

    @Test
    void anImageIsReachedAtItsOwnAddressByTheNodeAndByItself() throws Exception {
        SandboxLink link = openImage();
        String own = link.address().getHostAddress();
        listen(link, own + ":" + service.getLocalPort(), own + ":9092", "0.0.0.0:80", "127.0.0.1:2019");

        assertEquals(router.plan.caller().getHostAddress(), seenBy(INSTANCE_PORT));
        assertEquals(router.plan.caller().getHostAddress(), seenBy(9092));
        for (int port : List.of(service.getLocalPort(), 9092, 80)) {
            assertEquals(own, call(link, own + ":" + port));
        }
        assertEquals("127.0.0.1", call(link, "127.0.0.1:2019"));
        assertThrows(IOException.class, () -> seenBy(2019));
    }

    @Test
    void onlyTheEndpointsOfAnImageAreReachedByItsName() throws Exception {
        SandboxLink link = openImage(new NetworkOptions(Map.of(), List.of(), false, List.of(), Map.of("ui", 9001), Map.of()));
        listen(link, "127.0.0.1:9001", "0.0.0.0:9002");

        assertEquals(router.plan.caller().getHostAddress(), seenBy("of-a:9001", INSTANCE_PORT));
        assertThrows(IOException.class, () -> seenBy("of-a:9002", INSTANCE_PORT));
        assertThrows(IOException.class, () -> seenBy("of-b:9001", INSTANCE_PORT));
        assertThrows(IOException.class, () -> seenBy(9001));
    }

    @Test
    @Needs(Prerequisite.BUSYBOX)
    void anImageFindsAnAliasAlsoAtTheAddressOfDockersNameServer() throws Exception {
        SandboxLink link = openImage();

        for (String name : List.of("My_Cache.local", "my_cache.local.of-a.internal")) {
            String answer = output(run(link, "/bin/busybox", "nslookup", name, "127.0.0.11"));
            assertTrue(answer.contains(addressOf(link, "redis")), answer);
        }
        assertEquals(Resolution.Other.UNKNOWN, router.dispatcher.resolve(open("b").caller, "my_cache.local.of-a.internal"));
    }

    @Test
    void rulesMayBeLargerThanOneTransaction() throws Exception {
        SandboxLink link = open("a");
        change("a", IntStream.rangeClosed(1, 1_000)
                .mapToObj(port -> Destination.parse("[2001:db8::/32]:" + port + "-2000").orElseThrow()).toList(), List.of());
        change("a", List.of(), List.of());
        assertEquals("a reaches redis:1", call(link, addressOf(link, "redis") + ":1"));
    }

    private Reach reach() {
        return new Reach(new NetworkPolicy(List.of(), List.of(), projects, Map.of()), Set.of(),
                Set.copyOf(MachineAddresses.own()), Map.of("127.0.0.1", List.of(NetUtil.LOCALHOST4)),
                new ResolverFile(List.of(), List.of(), List.of()), false);
    }

    private void change(String project, List<Destination> opened, List<ProjectNetwork.SharedPort> shared) throws IOException {
        projects.put(project, new ProjectNetwork(Optional.of(List.of()), opened, shared));
        router.apply(this::reach);
    }

    private SandboxLink open(String project, HostPort... services) throws IOException {
        RoleOptions options =
                RoleOptions.NONE.withNetwork(new NetworkOptions(Map.of("ssh", DECLARED_PORT), List.of(), false, List.of()));
        return router.open(LinkSpec.of(new InstanceSpec(InstanceKey.parse("of-" + project + "/web/0"), 1, "", RoleKind.WEB, "",
                Isolation.PROCESS, Map.of(), 1, 1, options).withTenancy(new Tenancy(project, "", true, true)),
                Set.of(services)), this::reach);
    }

    private SandboxLink openImage() throws IOException {
        return openImage(NetworkOptions.NONE);
    }

    private SandboxLink openImage(NetworkOptions network) throws IOException {
        ImageOptions image = new ImageOptions("shop", "sha256:0", Map.of(), service.getLocalPort(), ImageProcess.OF_IMAGE,
                ImageHealth.OF_IMAGE, Map.of(), true, List.of(), List.of());
        InstanceSpec spec = new InstanceSpec(InstanceKey.parse("of-a/web/0"), 1, "", RoleKind.WEB, "", Isolation.PROCESS,
                Map.of(), 1, 1, RoleOptions.NONE.withImage(image).withNetwork(network))
                .withTenancy(new Tenancy("a", "", false));
        SandboxLink link = router.open(LinkSpec.of(spec, Set.of(HostPort.parse(serviceAddress))), this::reach);
        link.serve(INSTANCE_PORT);
        return link;
    }

    private String addressOf(SandboxLink link, String name) {
        return ((Resolution.Found) router.dispatcher.resolve(link.caller, name)).addresses().iterator().next().getHostAddress();
    }

    private String seenBy(int port) throws Exception {
        return seenBy("of-a", port);
    }

    private String seenBy(String sandbox, int port) throws Exception {
        try (Socket socket = ProbeSocket.open(router.loops.next(),
                loop -> node.connector().connect(loop, sandbox, INSTANCE_PORT, port), 60_000)) {
            socket.setSoTimeout(60_000);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void listen(SandboxLink link, String... addresses) throws IOException {
        Process server = run(link, Stream.concat(Stream.of("perl", "-e", SERVER), Stream.of(addresses)).toArray(String[]::new));
        assertEquals("ready", server.inputReader(StandardCharsets.UTF_8).readLine());
    }

    private String call(SandboxLink link, String address) throws Exception {
        return output(run(link, "perl", "-e", CLIENT, address, "0"));
    }

    private Process run(SandboxLink link, String... command) throws IOException {
        processes.add(new ProcessBuilder(Stream.concat(link.prefix(List.of()).stream(), Stream.of(command)).toList())
                .redirectErrorStream(true).start());
        return processes.getLast();
    }

    private static String output(Process process) throws Exception {
        process.waitFor();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Knows the role {@code redis} of project {@code a}, and tells each caller what it has asked for. */
    private final class EchoingGateway implements PrivateGateway {

        @Override
        public CompletionStage<?> activate() {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public Optional<Exposure> find(Caller caller, String deployment, String role) {
            return Optional.of(new Exposure("a", false, NetworkOptions.NONE))
                    .filter(any -> deployment.equals("of-a") && role.equals("redis"));
        }

        @Override
        public Optional<String> roleOfAlias(String deployment, String alias) {
            return Optional.of("redis").filter(any -> deployment.equals("of-a") && alias.equals("my_cache.local"));
        }

        @Override
        public void accept(Channel channel, Caller caller, Target target) {
            String text = caller.project() + " reaches " + target.role() + ":" + target.port();
            router.loops.register(channel).addListener(registered -> channel
                    .writeAndFlush(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8)).addListener(ChannelFutureListener.CLOSE));
        }

        @Override
        public void accept(Channel channel, Caller caller) {
            throw new AssertionError("no test calls context.url");
        }
    }
}
