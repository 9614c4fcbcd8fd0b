package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.relay.LinkPool;
import io.lazuli.net.relay.PortRelay;
import io.lazuli.net.relay.RelayCall;
import io.lazuli.net.tls.LinkEngines;
import io.lazuli.net.tls.NetLimits;
import io.lazuli.net.tls.NodeCredentials;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway and a relay with a certificate each. SecureStreamingTest has WebSockets and back pressure over links. */
@Tag(Area.GATEWAY)
class RelayLinkTest extends GatewayFixture {

    private static final Issuer.Founded CA = Issuer.found(List.of(), Instant.now());
    private static final Instant TOMORROW = Instant.now().plus(Duration.ofDays(1));
    private static final NodeId NODE = new NodeId("node-1");
    private static final String OWN_RELAY = LOOPBACK + ":1";
    private static final byte[] READY_FRAME = {1, 0, 0, 0, 0, 0, 0, 0, 0};
    private static final int OPEN_FRAME_TYPE = 2;

    private final VertxInternal nativeLoops = NativeLoops.create(1);
    private VertxInternal loops = nativeLoops;
    private EventLoop loop = loops.nettyEventLoopGroup().next();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private NodeTls gatewayTls = tls(identity(CA, LOOPBACK), true);
    private NodeTls relayTls = tls(identity(CA, LOOPBACK), true);
    private RelayTap tap;
    private InstanceDialer dialer;

    @BeforeEach
    void openTap() throws IOException {
        closedLater(() -> NativeLoops.close(nativeLoops));
        tap = closedLater(new RelayTap());
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void pausesCostNoHandshake(boolean nativeGateway, boolean nativeRelay) throws Exception {
        gatewayTls = tls(identity(CA, LOOPBACK), nativeGateway);
        relayTls = tls(identity(CA, LOOPBACK), nativeRelay);
        startRelay(true);
        start("");
        // The link is there before the first request.
        tap.begun.acquire();
        for (int round = 0; round < 3; round++) {
            Wire instance = post();
            tap.holdNew();
            passMillis(60_000);
            assertEquals("", instance.rest());
        }
        assertEquals(1, tap.handshakes());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSettingChoosesTheEngine(boolean nativeGateway) throws Exception {
        gatewayTls = tls(identity(CA, LOOPBACK), nativeGateway);
        startRelay(true);
        assertEquals(nativeGateway && OpenSsl.isAvailable(),
                dial(first.ready()).orElseThrow().parent().pipeline().get(SslHandler.class).engine() instanceof OpenSslEngine);
    }

    @Test
    void burstsShareOneLink() throws Exception {
        startRelay(true);
        start("");
        burst(24);
        burst(24);
        assertEquals(1, tap.handshakes());
    }

    @Test
    void aPostOutlivesKeptLinksThatAreDead() throws Exception {
        startRelay(true);
        start("");
        burst(3);
        tap.forget();
        // The clock stands still, so a failed attempt would never be repeated.
        post();
        assertEquals(2, tap.handshakes());
    }

    @Test
    void aPostOutlivesKeptLinksThatAreSilent() throws Exception {
        startRelay(true);
        start("connect-timeout = 2s", true, Clock.system());
        burst(2);
        tap.silence();
        post();
    }

    @ParameterizedTest
    @CsvSource({"close,true,1", "reset,true,1", "cut,true,2", "close,false,3", "reset,false,3", "cut,false,3"})
    void anAnswerWithoutLengthIsWholeOnlyAfterARegularEnd(String end, boolean links, int handshakes) throws Exception {
        startRelay(links);
        start("");
        Wire client = client().request("GET /");
        Wire instance = first.asked().send("HTTP/1.1 200 OK\n\npart");
        client.head();
        assertEquals("part", client.chunk());
        switch (end) {
            case "close" -> instance.close();
            case "reset" -> instance.reset();
            default -> tap.cut();
        }
        if (end.equals("close")) {
            assertEquals("", client.chunk());
        } else {
            assertThrows(IOException.class, client::chunk);
        }
        post();
        assertEquals(handshakes, tap.handshakes());
    }

    @Test
    void nothingOfAClosedConnectionReachesTheNext() throws Exception {
        startRelay(true);
        Channel closed = dial(first.ready()).orElseThrow();
        loop.submit(() -> closed.config().setAutoRead(false)).sync();
        closed.pipeline().remove(Recorder.class);
        first.accept().send(new byte[32 << 10]);
        closed.close().sync();
        tap.holdNew();

        Channel next = dial(first.ready()).orElseThrow();
        assertEquals(closed.parent(), next.parent());
        loop.submit(() -> closed.config().setAutoRead(true).setAutoRead(false)).sync();
        assertFalse(closed.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {'x'})).await().isSuccess());
        talk(next);
    }

    @Test
    void aLinkLeadsOnlyToServersAndOutlivesRefusals() throws Exception {
        startRelay(true);
        assertEquals(Optional.empty(), dial(second.ready()));
        assertEquals(Optional.empty(), dial(instance(0, reservePort(), InstanceState.READY)));
        talk(dial(first.ready()).orElseThrow());
        assertEquals(1, tap.handshakes());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLinkLeadsIntoASandbox() throws Exception {
        startRelay(true);
        WebInstance listed = instance(0, reservePort(), InstanceState.READY);
        sandboxes.serve(listed.port(), listed.port(), first.ready().port());
        talk(dial(sandboxed(listed)).orElseThrow());
        talk(dial(sandboxed(listed)).orElseThrow());
        assertEquals(1, tap.handshakes());
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    @EnabledOnOs(OS.LINUX)
    void connectionsToTcpPortsCostNoHandshake(boolean nativeGateway, boolean nativeRelay) throws Exception {
        gatewayTls = tls(identity(CA, LOOPBACK), nativeGateway);
        relayTls = tls(identity(CA, LOOPBACK), nativeRelay);
        startRelay(true);
        for (CompletableFuture<Optional<Channel>> call : Stream.generate(this::dialTcp).limit(24).toList()) {
            assertTrue(await(call).isPresent());
        }
        assertEquals(60_000, await(dialTcp()).orElseThrow().parent().config().getOption(EpollChannelOption.TCP_USER_TIMEOUT));
        assertEquals(1, tap.handshakes());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void tcpPortsShareNoLinkWithRequests() throws Exception {
        startRelay(true);
        assertNotSame(dial(first.ready()).orElseThrow().parent(), await(dialTcp()).orElseThrow().parent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @EnabledOnOs(OS.LINUX)
    void aRevokedPeerLosesItsTcpConnectionsAndGetsNoMore(boolean byRelay) throws Exception {
        startRelay(true);
        assertTrue(await(dialTcp()).isPresent());
        Wire server = first.accept();
        (byRelay ? relayTls : gatewayTls)
                .revoke(List.of(Certificates.serial((byRelay ? gatewayTls : relayTls).credentials().identity().certificate())));
        assertEquals("cut", heard.take());
        NetworkFixture.assertReset(server);
        assertEquals(Optional.empty(), await(dialTcp()));
    }

    @Test
    void aRelayWhoseLinksLackTcpPortsGetsAHandshakeForThemAndALinkForHttp() throws Exception {
        SSLServerSocket relay = closedLater((SSLServerSocket) plainTls().getServerSocketFactory()
                .createServerSocket(0, 2, InetAddress.getByName(LOOPBACK)));
        relay.setSSLParameters(withoutTcpPorts());
        tap.relayPort = relay.getLocalPort();
        CompletableFuture<Optional<Channel>> call = dialTcp();
        closedLater(new Wire(relay.accept())).send(READY_FRAME);
        Wire own = closedLater(new Wire(relay.accept()));
        assertEquals(NetworkFixture.DECLARED, ByteBuffer.wrap(own.input().readNBytes(128)).getShort(4));
        own.send(new byte[] {1});
        assertTrue(await(call).isPresent());

        dial(first.ready(), first.ready().port());
        assertEquals(OPEN_FRAME_TYPE, closedLater(new Wire(relay.accept())).send(READY_FRAME).input().read());
    }

    @Test
    void aGatewayWhoseLinksLackTcpPortsGetsItsLink() throws Exception {
        startRelay(true);
        SSLSocket link = closedLater((SSLSocket) plainTls().getSocketFactory().createSocket(LOOPBACK, tap.port()));
        link.setSSLParameters(withoutTcpPorts());
        assertArrayEquals(READY_FRAME, new Wire(link).input().readNBytes(READY_FRAME.length));
        assertEquals("lazuli-link/1", link.getApplicationProtocol());
    }

    @Test
    void aRelayWithoutLinksServesAndGetsThemAfterItsUpgrade() throws Exception {
        startRelay(false);
        talk(dial(first.ready()).orElseThrow());
        talk(dial(first.ready()).orElseThrow());
        assertEquals(3, tap.handshakes());

        startRelay(true);
        clock.advanceMillis(TimeUnit.NANOSECONDS.toMillis(LinkPool.DECLINED_NANOS));
        talk(dial(first.ready()).orElseThrow());
        talk(dial(first.ready()).orElseThrow());
        assertEquals(4, tap.handshakes());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothFormsServeWithoutTheNativeTransport(boolean links) throws Exception {
        loops = (VertxInternal) plainVertx();
        loop = loops.nettyEventLoopGroup().next();
        startRelay(links);
        talk(dial(first.ready()).orElseThrow());
        assertEquals(Optional.empty(), dial(instance(0, reservePort(), InstanceState.READY)));
        assertEquals(links ? 1 : 3, tap.handshakes());
    }

    @Test
    void aGatewayWithoutLinksIsServed() throws Exception {
        startRelay(true);
        RelayCall call = new RelayCall(gatewayTls, new HostPort(LOOPBACK, tap.port()), first.ready().port(), Long.MAX_VALUE);
        talk(loop.submit(() -> call.after(dialer().dial(LOOPBACK, tap.port(), channel -> {
            call.addTo(channel);
            channel.pipeline().addLast(new Recorder());
        }))).get().sync().channel());
    }

    @ParameterizedTest
    @CsvSource({"EC,521,true", "EC,521,false", "RSA,2048,true", "RSA,2048,false"})
    void keysOfOtherToolsServe(String algorithm, int bits, boolean ofGateway) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair keys = generator.generateKeyPair();
        present(new Identity(CA.issuer().certifyNode(NODE, List.of(LOOPBACK), keys.getPublic(), TOMORROW), keys.getPrivate()),
                ofGateway);
        startRelay(true);
        talk(dial(first.ready()).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"CA,true", "CA,false", "purpose,true", "purpose,false", "host,false"})
    void aWrongCertificateGetsNoLink(String fault, boolean ofGateway) throws Exception {
        present(switch (fault) {
            case "CA" -> identity(Issuer.found(List.of(), Instant.now()), LOOPBACK);
            case "purpose" -> CA.issuer().issueToServer(LOOPBACK, Instant.now());
            default -> identity(CA, "link.lazuli.invalid");
        }, ofGateway);
        startRelay(true);
        assertEquals(Optional.empty(), dial(first.ready()));
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void aRefusedPeerLosesItsLink(boolean byRelay, boolean revoked) throws Exception {
        startRelay(true);
        Channel busy = dial(first.ready()).orElseThrow();
        first.accept();
        talk(dial(first.ready()).orElseThrow());
        NodeTls judge = byRelay ? relayTls : gatewayTls;
        if (revoked) {
            judge.revoke(List.of(Certificates.serial((byRelay ? gatewayTls : relayTls).credentials().identity().certificate())));
        } else {
            judge.allowOnly(Set.of("another key"));
        }
        tap.ended.acquire();
        busy.closeFuture().sync();
        assertEquals("cut", heard.take());
        assertEquals(Optional.empty(), dial(first.ready()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeOfTrustHasThePeerCheckedAnew(boolean atRelay) throws Exception {
        startRelay(true);
        talk(dial(first.ready()).orElseThrow());
        (atRelay ? relayTls : gatewayTls).revoke(List.of("01"));
        talk(dial(first.ready()).orElseThrow());
        assertEquals(2, tap.handshakes());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLinkWithOutdatedTrustFinishesItsConnectionsAndTakesNoMore(boolean atRelay) throws Exception {
        startRelay(true);
        List<Channel> outdated = List.of(dial(first.ready()).orElseThrow(), dial(first.ready()).orElseThrow());
        (atRelay ? relayTls : gatewayTls).revoke(List.of("01"));
        Channel current = dial(first.ready()).orElseThrow();
        for (Channel busy : outdated) {
            talk(busy);
        }
        outdated.getFirst().parent().closeFuture().sync();
        talk(current);
        assertEquals(2, tap.handshakes());
    }

    @Test
    void largeTransfersPassBothWaysBesideAPausedSibling() throws Exception {
        startRelay(true);
        Random random = new Random(TestSeed.get());
        Channel paused = dial(first.ready()).orElseThrow();
        loop.submit(() -> paused.config().setAutoRead(false)).sync();
        FutureTask<?> late = echo(paused, random);
        List<FutureTask<?>> siblings = new ArrayList<>();
        while (siblings.size() < 4) {
            siblings.add(echo(dial(first.ready()).orElseThrow(), random));
        }
        for (FutureTask<?> sibling : siblings) {
            sibling.get();
        }
        assertFalse(late.isDone());
        loop.execute(() -> paused.config().setAutoRead(true));
        late.get();
        assertEquals(1, tap.handshakes());
    }

    @Test
    void aServerThatNeverAcceptsCostsNeitherSiblingsNorTheLink() throws Exception {
        HostPort bound = new HostPort(LOOPBACK, reservePort());
        await(new PortRelay("instances", loops, relayTls, bound, asked -> true, (on, name, listed, asked) -> on.newPromise())
                .listen());
        tap.relayPort = bound.port();
        // This loads TLS, for which the short timeout has no room.
        talk(dial(first.ready()).orElseThrow());
        dialer = newDialer("connect-timeout = 2s");
        Channel sibling = dial(first.ready()).orElseThrow();
        assertEquals(Optional.empty(), dial(sandboxed(second.ready())));
        talk(sibling);
        assertEquals(sibling.parent(), dial(first.ready()).orElseThrow().parent());
    }

    @Test
    void aStoppedRelayFinishesItsConnectionsAndKeepsNoLink() throws Exception {
        PortRelay relay = startRelay(true);
        Channel busy = dial(first.ready()).orElseThrow();
        dial(second.ready());
        await(relay.stop());
        startRelay(true);
        assertNotEquals(busy.parent(), dial(first.ready()).orElseThrow().parent());
        assertTrue(busy.isActive());
        talk(busy);
        tap.ended.acquire();
    }

    @Test
    void theOwnNodeIsPreferredUntilItIsTheBusierOne() throws Exception {
        startRelay(true);
        start("");
        list(first.ready(), new WebInstance(second.ready().key(), OWN_RELAY, second.ready().port(), InstanceState.READY, ""));
        Wire client = client().request("GET /");
        Wire local = second.asked();
        for (int i = 0; i < 3; i++) {
            local.ok("");
            client.expect(200);
            client.request("GET /");
            local.head();
        }
        post();
    }

    private static WebInstance sandboxed(WebInstance listed) {
        return new WebInstance(listed.key(), listed.host(), listed.port(), listed.state(), "", 0,
                false, false, false, false, listed.signIn(), PrivatePortTest.TCP);
    }

    private static Identity identity(Issuer.Founded authority, String host) {
        return authority.issuer().issueToNode(NODE, List.of(host), TOMORROW);
    }

    private static SSLContext plainTls() {
        return KeyStores.context(Optional.of(identity(CA, LOOPBACK)), KeyStores.trusting(List.of(CA.root())));
    }

    private static SSLParameters withoutTcpPorts() {
        SSLParameters parameters = new SSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(LinkEngines.SERVER_NAME)));
        parameters.setApplicationProtocols(new String[] {"lazuli-link/1"});
        return parameters;
    }

    private static NodeTls tls(Identity own, boolean nativeLinks) {
        return new NodeTls(
                new NodeCredentials(own, List.of(CA.root())), NetLimits.of(ConfigFactory.defaultReference()), nativeLinks);
    }

    private void present(Identity own, boolean ofGateway) {
        if (ofGateway) {
            gatewayTls = tls(own, true);
        } else {
            relayTls = tls(own, true);
        }
    }

    /** It does not lead to the second instance. */
    private PortRelay startRelay(boolean takesLinks) throws Exception {
        HostPort bound = new HostPort(LOOPBACK, reservePort());
        PortRelay relay = takesLinks
                ? new PortRelay("instances", loops, relayTls, bound, asked -> asked != second.ready().port(), sandboxes)
                : new PortRelay("instances", loops, relayTls, bound, asked -> asked != second.ready().port());
        await(relay.listen());
        tap.relayPort = bound.port();
        return relay;
    }

    private GatewaySettings settings(String more) {
        Config config = ConfigFactory.parseString("lazuli.gateway { event-loops = 1, connect-timeout = 60s\n" + more + "}")
                .withFallback(ConfigFactory.defaultReference());
        return GatewaySettings.of(
                config, GatewaySettings.of(config).security(), Optional.of(new GatewaySettings.Relays(gatewayTls, OWN_RELAY)));
    }

    @Override
    Gateway create(String settings, GatewayLocation location, Clock time) throws Exception {
        return closedLater(await(Gateway.start(settings(settings), location, time, Optional::empty)));
    }

    @Override
    WebInstance instance(int index, int instancePort, InstanceState state) {
        return new WebInstance(new InstanceKey("shop", "web", index), LOOPBACK + ":" + tap.port(), instancePort, state, "");
    }

    /** Returns the instance's end of the connection. */
    private Wire post() throws IOException {
        Wire client = client().request("POST /", "Content-Length: 4").send("once");
        Wire instance = first.asked();
        instance.ok(instance.read(4));
        assertEquals("once", client.expect(200));
        return instance;
    }

    /** Leaves the link empty, because each answer ends with its connection. */
    private void burst(int requests) throws IOException {
        List<Wire> clients = new ArrayList<>();
        List<Wire> instances = new ArrayList<>();
        while (clients.size() < requests) {
            clients.add(client().request("POST /"));
        }
        while (instances.size() < requests) {
            instances.add(first.asked());
        }
        for (Wire instance : instances) {
            instance.send("HTTP/1.1 200 OK\n\nwhole").close();
        }
        for (Wire client : clients) {
            assertEquals("whole", client.expect(200));
        }
    }

    private InstanceDialer dialer() {
        if (dialer == null) {
            dialer = newDialer("");
        }
        return dialer;
    }

    private InstanceDialer newDialer(String settings) {
        return new InstanceDialer(loops, loop, new SharedState(settings(settings),
                new GatewayLocation("node-1", "cloud", LOOPBACK, 0, 0, "example.test", true), clock, Optional::empty));
    }

    private Optional<Channel> dial(WebInstance instance) throws Exception {
        return await(dial(instance, instance.port()));
    }

    /** To a TCP port of a sandbox, which leads to the first instance. */
    private CompletableFuture<Optional<Channel>> dialTcp() {
        sandboxes.serve(first.ready().port(), NetworkFixture.DECLARED, first.ready().port());
        return dial(sandboxed(first.ready()), NetworkFixture.DECLARED);
    }

    private CompletableFuture<Optional<Channel>> dial(WebInstance instance, int innerPort) {
        AtomicReference<Channel> made = new AtomicReference<>();
        CompletableFuture<Optional<Channel>> ended = new CompletableFuture<>();
        loop.execute(() -> dialer().connect(instance, innerPort, channel -> {
            made.set(channel);
            channel.pipeline().addLast(new Recorder());
        }, () -> ended.complete(Optional.ofNullable(made.get()).filter(Channel::isActive))));
        return ended;
    }

    /** The first instance speaks first, gets a reply, and closes. */
    private void talk(Channel channel) throws Exception {
        try (Wire instance = first.accept().send("a")) {
            assertEquals("a", heard.take());
            channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {'b'}));
            assertEquals("b", instance.read(1));
        }
        channel.closeFuture().sync();
    }

    /** The first instance sends many windows of bytes, and reads them back only then. */
    private FutureTask<?> echo(Channel channel, Random random) throws Exception {
        byte[] sent = new byte[random.nextInt(2 << 20, 4 << 20)];
        random.nextBytes(sent);
        loop.submit(() -> channel.pipeline().addFirst(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                context.writeAndFlush(bytes.retain());
            }
        })).sync();
        Wire instance = first.accept();
        FutureTask<?> compared = new FutureTask<>(() -> {
            assertArrayEquals(sent, instance.send(sent).input().readNBytes(sent.length));
            return null;
        });
        Thread.startVirtualThread(compared);
        return compared;
    }

    private final class Recorder extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            heard.add(bytes.toString(StandardCharsets.US_ASCII));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            heard.add("cut");
        }
    }
}
