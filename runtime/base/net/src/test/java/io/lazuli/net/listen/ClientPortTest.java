package io.lazuli.net.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsSettings;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port for clients, with real sockets. Its server answers with the scheme of each request, once it has the body. */
@Timeout(120)
class ClientPortTest {

    private static final String ONE = "127.0.0.1";
    private static final String OTHER = "127.0.0.2";
    private static final Instant NOW = Instant.now();

    @TempDir
    Path files;

    private final Issuer.Founded ca = Issuer.found(List.of(), NOW);
    private final Vertx vertx = Listeners.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final List<Socket> sockets = new ArrayList<>();
    private CloudTls tls;
    private int port;

    @BeforeEach
    void writeCertificates() throws IOException {
        write("first", ca.issuer().issueToServer("a.test", NOW));
        write("second", ca.issuer().issueToServer("*.b.test", NOW));
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource({"native, TLSv1.2", "native, TLSv1.3", "jdk, TLSv1.2", "jdk, TLSv1.3"})
    void onePortSpeaksBothAndChoosesTheCertificateByName(String engine, String protocol) throws IOException {
        start("tls.engine = " + engine, 100);
        assertEquals("http", get(connect(ONE)));
        SSLSocket secure = secure(connect(ONE), "x.b.test", protocol);
        assertEquals("https", get(secure));
        assertEquals(protocol, secure.getSession().getProtocol());
        assertEquals(List.of("*.b.test"), Certificates.names(shown("X.B.test")));
        assertEquals(List.of("a.test"), Certificates.names(shown("unknown.test")));
    }

    @Test
    void aHalfWrittenOrMismatchedPairLeavesTheOldOneServing() throws IOException {
        start("", 100);
        X509Certificate old = shown("a.test");
        Identity renewed = ca.issuer().issueToServer("a.test", NOW);
        String chain = Pem.of(renewed.chain());
        Map<String, String> problems = Map.of(chain.substring(0, chain.length() - 99), "ends within", chain, "does not belong");
        for (Map.Entry<String, String> problem : problems.entrySet()) {
            Files.writeString(files.resolve("first.crt"), problem.getKey());
            reload();
            assertEquals(old, shown("a.test"));
            assertTrue(tls.problems().getFirst().contains(problem.getValue()), tls.problems().toString());
        }
        write("first", ca.issuer().issueToServer("a.test", NOW.minus(Duration.ofDays(400))));
        reload();
        assertEquals(old, shown("a.test"));

        SSLSocket open = secure(connect(ONE), "a.test", "TLSv1.3");
        write("first", renewed);
        reload();
        assertEquals(renewed.certificate(), shown("a.test"));
        assertEquals(List.of(), tls.problems());
        assertEquals("https", get(open));
    }

    @Test
    void requiredTlsWithoutAnyCertificateStopsTheStartAndOptionalTlsWarns() throws IOException {
        DurableFiles.deleteTree(files);
        assertTrue(assertThrows(SettingsException.class, () -> start("tls.clients = required", 1)).getMessage()
                .contains("first.crt does not exist"));
        start("", 10);
        assertEquals(2, tls.problems().size());
        assertEquals("http", get(connect(ONE)));
        assertThrows(IOException.class, () -> shown("a.test"));
    }

    @Test
    void halfAHandshakeEndsInTime() throws IOException {
        start("net.handshake-timeout = 200ms", 100);
        assertEnds(halfAHandshake(ONE));
    }

    @Test
    void strangersWhoFillAllHandshakesKeepNobodyOut() throws IOException {
        start("net { max-handshakes = 4, handshake-timeout = 10m }", 100);
        List<Socket> halves = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            halves.add(halfAHandshake("127.0.1." + i));
            assertEquals("http", get(connect(ONE)));
        }
        assertEnds(halves.getFirst());
        assertEquals(List.of("a.test"), Certificates.names(shown("a.test")));
    }

    @Test
    void whileThePortIsNearlyFullAnAddressHasOnlyItsShare() throws IOException {
        start("", 8);
        for (int i = 0; i < 6; i++) {
            assertEquals("http", get(connect(OTHER)));
        }
        assertEnds(connect(OTHER));
        assertEquals("http", get(connect(ONE)));
        assertEquals("http", get(connect("127.0.0.9")));
        assertEnds(connect("127.0.0.3"));
    }

    @Test
    void aTrustedProxyAndOneNetworkOfIpv6AreCountedAsWhatTheyAre() {
        AddressShares shares = new AddressShares(8, List.of(AddressRange.parse("10.0.0.1").orElseThrow()));
        Predicate<String> admitted = address -> shares.tryAcquire(AddressRange.address(address).orElseThrow());
        assertEquals(6, IntStream.range(0, 9).mapToObj(host -> "2001:db8::" + host).filter(admitted).count());
        assertEquals(2, Collections.nCopies(9, "10.0.0.1").stream().filter(admitted).count());
    }

    @Test
    void aSlowBodyIsCutOnlyWhileThePortIsNearlyFull() throws IOException {
        start("net.body-rate-interval = 100ms", 8);
        Socket slow = connect(ONE);
        send(slow, "PUT / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nx");
        slow.setSoTimeout(500);
        assertThrows(SocketTimeoutException.class, () -> slow.getInputStream().read());
        slow.setSoTimeout(0);

        List<Socket> idle = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            idle.add(connect(OTHER));
            get(idle.getLast());
        }
        // It sends nothing. Whichever of the two is looked at first makes room.
        Socket silent = connect(OTHER);
        while (!hasEnded(slow)) {
            silent = hasEnded(silent) ? connect(OTHER) : silent;
        }
        assertEquals("http", get(idle.getFirst()));
    }

    private void start(String settings, int maxConnections) {
        Config config = ConfigFactory.parseString("""
                lazuli.conf-dir = "%s"
                lazuli.tls.clients = optional
                lazuli.tls.certificates = [
                    { certificate = first.crt, key = first.key }, { certificate = second.crt, key = second.key }]
                lazuli { %s }""".formatted(files, settings)).withFallback(ConfigFactory.defaultReference());
        tls = new CloudTls(TlsSettings.of(config), ONE, Clock.system());
        ClientAcceptor acceptor =
                new ClientAcceptor("test", new ClientPorts(config, tls).of("admin"), maxConnections, List.of(), () -> false);
        HttpServer server = Listeners.http(vertx, new HostPort(ONE, 0), new HttpServerOptions(), acceptor,
                request -> request.body().onSuccess(body -> request.response().end(request.scheme() + "."))).await();
        port = server.actualPort();
    }

    private void write(String name, Identity identity) throws IOException {
        Files.writeString(files.resolve(name + ".crt"), Pem.of(identity.chain()));
        Files.writeString(files.resolve(name + ".key"), Pem.of(identity.key()));
    }

    private void reload() {
        tls.reload();
        tls.reload();
    }

    private Socket connect(String from) throws IOException {
        sockets.add(new Socket(ONE, port, InetAddress.getByName(from), 0));
        return sockets.getLast();
    }

    private Socket halfAHandshake(String from) throws IOException {
        Socket socket = connect(from);
        socket.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1});
        return socket;
    }

    private SSLSocket secure(Socket plain, String name, String protocol) throws IOException {
        SSLSocket socket = (SSLSocket) KeyStores.context(Optional.empty(), KeyStores.trusting(List.of(ca.root())))
                .getSocketFactory().createSocket(plain, name, port, true);
        socket.setEnabledProtocols(new String[] {protocol});
        socket.startHandshake();
        return socket;
    }

    private X509Certificate shown(String name) throws IOException {
        return (X509Certificate) secure(connect(ONE), name, "TLSv1.3").getSession().getPeerCertificates()[0];
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String get(Socket socket) throws IOException {
        send(socket, "GET / HTTP/1.1\r\nHost: a\r\n\r\n");
        StringBuilder answer = new StringBuilder();
        while (!answer.toString().matches("(?s).*\r\n\r\n[a-z]+\\.")) {
            int next = socket.getInputStream().read();
            assertTrue(next >= 0, "the connection has ended");
            answer.append((char) next);
        }
        return answer.toString().replaceAll("(?s).*\n|\\.", "");
    }

    private static boolean hasEnded(Socket socket) throws IOException {
        socket.setSoTimeout(20);
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException open) {
            return false;
        }
    }

    private static void assertEnds(Socket socket) throws IOException {
        socket.setSoTimeout(60_000);
        try {
            assertEquals(-1, socket.getInputStream().read());
        } catch (SocketException reset) {
            assertFalse(socket.isClosed());
        }
    }
}
