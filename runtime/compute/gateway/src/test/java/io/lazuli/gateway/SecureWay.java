package io.lazuli.gateway;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.relay.PortRelay;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.ServerCertificates;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import io.netty.channel.EventLoopGroup;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Makes a gateway serve its clients by TLS, and reach its instances through the relay of another node. */
final class SecureWay {

    private static final String LOOPBACK = GatewayFixture.LOOPBACK;
    private static final long QUIET_MILLIS = 100;

    private final GatewayFixture fixture;
    private final TlsMode mode;
    private final CaDirectory ca;
    private final int relayPort;
    private final CloudTls tls;
    private final Vertx relayLoops = NativeLoops.create(1);

    SecureWay(GatewayFixture fixture, Path directory, TlsMode mode) throws Exception {
        this.mode = mode;
        this.fixture = fixture;
        fixture.closedLater(this::killRelay);
        ca = new CaDirectory(directory);
        ca.create(List.of(), Instant.now());
        ca.issue(new NodeId("node-1"), List.of(LOOPBACK), Instant.now().plus(Duration.ofDays(1)));
        tls = new CloudTls(TlsSettings.of(withTls(ConfigFactory.defaultReference())), LOOPBACK, Clock.system());
        relayPort = fixture.reservePort();
        GatewayFixture.await(
                new PortRelay("instances", relayLoops, tls.nodes().orElseThrow(), new HostPort(LOOPBACK, relayPort),
                        port -> true, fixture.sandboxes)
                .listen());
    }

    GatewaySettings settings(Config config) {
        Config secured = withTls(ConfigFactory.parseString("lazuli.tls.gateway = " + mode.word()).withFallback(config));
        return GatewaySettings.of(secured, fixture.closedLater(new ClientPorts(secured, tls)).of("gateway"),
                Optional.of(new GatewaySettings.Relays(tls.nodes().orElseThrow(), "elsewhere:1")));
    }

    /** For another port of the same node. */
    PortSecurity security() {
        return settings(ConfigFactory.defaultReference()).security();
    }

    ServerCertificates certificates() {
        return tls.certificates();
    }

    Socket connect() throws IOException {
        return connect(fixture.port);
    }

    Socket connectByAlpn(String protocol) throws IOException {
        SSLSocket socket = connect(fixture.port, protocol, "http/1.1");
        assertEquals(protocol, socket.getApplicationProtocol());
        return socket;
    }

    Socket connectByName(String name, String protocol) throws IOException {
        return connect(fixture.port, List.of(new SNIHostName(name)), protocol);
    }

    SSLSocket connect(int port, String... protocols) throws IOException {
        return connect(port, List.of(), protocols);
    }

    private SSLSocket connect(int port, List<SNIServerName> names, String... protocols) throws IOException {
        return secure(new Socket(LOOPBACK, port), names, protocols);
    }

    SSLSocket secure(Socket plain, String name, String protocol) throws IOException {
        return secure(plain, List.of(new SNIHostName(name)), protocol);
    }

    private SSLSocket secure(Socket plain, List<SNIServerName> names, String... protocols) throws IOException {
        SSLSocket socket = (SSLSocket) KeyStores.context(Optional.empty(), KeyStores.trusting(ca.authorities()))
                .getSocketFactory().createSocket(plain, LOOPBACK, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(names);
        parameters.setApplicationProtocols(protocols);
        // Tests run without the optimizing compiler, and the JDK's AES-GCM is very slow then.
        parameters.setCipherSuites(new String[] {"TLS_CHACHA20_POLY1305_SHA256"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** A certificate that clients trust. */
    Identity issue(String host) throws IOException {
        return ca.issuer().issueToServer(host, Instant.now());
    }

    String instanceHost() {
        return LOOPBACK + ":" + relayPort;
    }

    /**
     * Without a quiet period, a loop that is running tasks may end and leave its connections open. This waits for the loops,
     * because the close of Vert.x never completes if they end before it does.
     */
    void killRelay() {
        VertxInternal internal = (VertxInternal) relayLoops;
        List<EventLoopGroup> groups = List.of(internal.acceptorEventLoopGroup(), internal.nettyEventLoopGroup());
        groups.forEach(group -> group.shutdownGracefully(QUIET_MILLIS, Wire.PATIENCE_MILLIS, MILLISECONDS));
        relayLoops.close();
        groups.forEach(group -> group.terminationFuture().syncUninterruptibly());
    }

    private Config withTls(Config config) {
        return ConfigFactory.parseMap(Map.of("lazuli.tls.directory", ca.directoryOf(new NodeId("node-1")).toString(),
                "lazuli.tls.nodes", "required", "lazuli.tls.clients", "optional")).withFallback(config);
    }
}
