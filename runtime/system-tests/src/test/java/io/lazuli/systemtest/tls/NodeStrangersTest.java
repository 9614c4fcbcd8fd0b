package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.certs.KeptRevocations;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.Greeting;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.tls.NetLimits;
import io.lazuli.net.tls.NodeCredentials;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.net.tls.TlsChannel;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with TLS required everywhere, and who else comes to their ports. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.PROMISES)
class NodeStrangersTest {

    private static final String HOST = SecureCloud.HOST;
    private static final int PATIENCE_MILLIS = 60_000;
    private static final int MAX_ALERT_BYTES = 40;
    private static final int MAX_HANDSHAKES = 16;

    @TempDir
    static Path files;

    private static SecureCloud secure;
    @AutoClose
    private static TestCloud cloud;

    @BeforeAll
    static void start() {
        secure = SecureCloud.in(files.resolve("ca"), 3);
        cloud = TestCloud.start(3, secure.settings(), "lazuli.tls { nodes = required, clients = required }",
                "lazuli.net { handshake-timeout = 8s, max-node-handshakes = " + MAX_HANDSHAKES + " }",
                "lazuli.store.max-groups = 1");
    }

    @Test
    @Order(1)
    void eachPortBetweenNodesRefusesAllButNodesAndServesOn() throws Exception {
        Issuer own = secure.ca().issuer();
        Instant now = Instant.now();
        NodeId second = new NodeId("node-2");
        Map<String, Optional<Identity>> strangers = Map.of(
                "no certificate", Optional.empty(),
                "another CA",
                Optional.of(Issuer.found(List.of(), now).issuer().issueToNode(second, List.of(HOST), now.plusSeconds(999))),
                "expired", Optional.of(own.issueToNode(second, List.of(HOST), now.minusSeconds(1))),
                "a server's", Optional.of(own.issueToServer(HOST, now)));
        List<Socket> halves = new ArrayList<>();
        for (int port : portsBetweenNodes("node-1")) {
            for (Map.Entry<String, Optional<Identity>> stranger : strangers.entrySet()) {
                assertFalse(isAdmitted(port, stranger.getValue()), port + ": " + stranger.getKey());
            }
            assertTrue(isAdmitted(port, Optional.of(secure.identityOf("node-2"))), "a node at " + port);
            for (String protocol : List.of("LZRF", "LZCH")) {
                assertEndsWithoutAnswer(
                        send(new Socket(HOST, port), Greeting.encode(protocol, "lazuli", new FormatLevel(), "node-2")));
            }
            for (int i = 0; i < 2 * MAX_HANDSHAKES; i++) {
                halves.add(send(new Socket(HOST, port, InetAddress.getByName("127.0.0.2"), 0), new byte[] {0x16, 3, 1, 2, 0, 1}));
            }
            assertTrue(isAdmitted(port, Optional.of(secure.identityOf("node-2"))), "a node beside half handshakes at " + port);
        }
        for (Socket half : halves) {
            assertEndsWithoutAnswer(half);
        }
        assertServes();
    }

    @Test
    @Order(2)
    void oneNodeCannotSpeakForAnotherNorReachOtherPortsThroughTheRelay() throws Exception {
        Optional<Identity> second = Optional.of(secure.identityOf("node-2"));
        int raft = SecureCloud.port(cloud, "node-1", "raft");
        int chunk = SecureCloud.port(cloud, "node-1", "chunk");
        assertEndsWithoutAnswer(
                send(connect(raft, second), Greeting.encode("LZRF", "lazuli", new FormatLevel(), "10.0.0.3:26000")));
        assertEndsWithoutAnswer(send(connect(chunk, second), Greeting.encode("LZCH", "lazuli", new FormatLevel(), "node-3")));
        assertEndsWithoutAnswer(send(connect(chunk + 1, second), ByteBuffer.allocate(2).putShort((short) raft).array()));
        try (Socket own = send(connect(chunk, second), Greeting.encode("LZCH", "lazuli", new FormatLevel(), "node-2"))) {
            assertEquals('L', own.getInputStream().read());
        }
    }

    @Test
    @Order(3)
    void whoeverConnectsRefusesTheCertificateOfAnotherHost() throws Exception {
        Identity elsewhere =
                secure.ca().issuer().issueToNode(new NodeId("node-2"), List.of("10.0.0.3"), Instant.now().plusSeconds(999));
        NodeTls own = new NodeTls(new NodeCredentials(secure.identityOf("node-2"), secure.ca().authorities()),
                NetLimits.of(ConfigFactory.load()));
        ActorSystem<?> node = cloud.system("node-1");
        Vertx vertx = Listeners.vertx();
        Map<String, Consumer<HostPort>> callers = Map.of(
                "cluster", peer -> node.classicSystem().actorSelection("pekko://" + node.name() + "@" + peer + "/user/any")
                        .tell("hello", null),
                "Raft and relay", peer -> vertx.createNetClient().connect(peer.port(), HOST).onSuccess(socket ->
                        PeerAcceptor.secureOutgoing(((NetSocketInternal) socket).channelHandlerContext().channel(), own, peer)),
                "chunk", peer -> Thread.ofVirtual().start(() -> assertThrows(IOException.class,
                        () -> new TlsChannel(SocketChannel.open(new InetSocketAddress(HOST, peer.port())), own,
                        Optional.of(HOST)))));
        for (Map.Entry<String, Consumer<HostPort>> caller : callers.entrySet()) {
            try (ServerSocket impostor = secure.client(Optional.of(elsewhere)).getServerSocketFactory()
                    .createServerSocket(0, 50, InetAddress.getByName(HOST))) {
                impostor.setSoTimeout(PATIENCE_MILLIS);
                caller.getValue().accept(new HostPort(HOST, impostor.getLocalPort()));
                try (SSLSocket called = (SSLSocket) impostor.accept()) {
                    assertThrows(IOException.class, called::startHandshake, caller.getKey());
                }
            }
        }
        vertx.close().await();
    }

    @Test
    @Order(4)
    void portsForClientsRefusePlainTextExceptForProbes() throws Exception {
        for (String endpoint
                : List.of(cloud.blobEndpoint("node-1"), cloud.queueEndpoint("node-1"), cloud.tableEndpoint("node-1"))) {
            assertEquals("AccountRequiresHttps",
                    secure.get(plain(endpoint) + "/devstoreaccount1/a").headers().firstValue("x-ms-error-code").orElseThrow());
        }
        String admin = cloud.adminEndpoint("node-1");
        assertEquals(List.of(403, 403, 308, 200), statuses(plain(admin), "/api/v1/status", "/metrics", "/console/", "/ready"));
        assertEquals(List.of(200, 200), statuses(admin, "/api/v1/status", "/metrics"));
        assertEquals(List.of(308, 200), statuses(plain(cloud.gatewayEndpoint("node-1")), "/", "/ready"));
        assertTrue(cloud.command("account", "connection-string", Cloud.ACCOUNT).text()
                .startsWith("DefaultEndpointsProtocol=https;"));
        cloud.command("blob", "put", Files.writeString(files.resolve("a.txt"), "text").toString(), "papers");
        assertEquals("text", secure.get(admin + "/api/v1/storage/devstoreaccount1/blob/papers/a.txt").body());
    }

    @Test
    @Order(5)
    void statusAndDoctorWarnThirtyDaysBeforeACertificateEnds() throws Exception {
        secure.certs("renew", "node-2", "--days", "29");
        Await.until("the status warns", () -> SecureCloud.warnings(cloud).contains("node.pem ends at"));
        assertTrue(cloud.run("doctor").text().contains("node-2 warns: the node's certificate in"));
        secure.certs("renew", "node-2", "--days", "31");
        Await.until("the warning is gone", () -> !SecureCloud.warnings(cloud).contains("node.pem"));
    }

    @Test
    @Order(6)
    void aNodeDoesNotStartWithTheCertificateOfAnotherAndSaysWhenItIsOfTheOtherKind() throws Exception {
        Path conf = cloud.data().resolve("node-3/node.conf");
        String own = Files.readString(conf);
        cloud.stop("node-3");
        Files.writeString(conf, own + "\nlazuli.tls.directory = \"" + secure.ca().directoryOf(new NodeId("node-2")) + "\"");
        String refusal = assertThrows(AssertionError.class, () -> cloud.start("node-3")).getMessage();
        assertTrue(refusal.contains("this is node node-3, but its certificate is that of node-2"), refusal);

        Files.writeString(conf, own + "\nlazuli.tls.nodes = off");
        cloud.launch("node-3");
        Await.until("it says so", () -> reasons("node-3").contains("speaks TLS between nodes, and this one does not"));
        cloud.kill("node-3");
        Files.writeString(conf, own);
        cloud.awaitWhole();
    }

    /** No file of the nodes changes, so they learn it from the cloud alone. */
    @Test
    @Order(7)
    void aRevokedNodeIsCutOffAlsoAfterRestartsUntilItHasANewCertificate() throws Exception {
        Optional<Identity> revoked = Optional.of(secure.identityOf("node-3"));
        String serial = Certificates.serial(revoked.get().certificate());
        int chunk = SecureCloud.port(cloud, "node-2", "chunk");
        Socket open = send(connect(chunk, revoked), Greeting.encode("LZCH", "lazuli", new FormatLevel(), "node-3"));

        cloud.command("certs", "revoke", "--serial", serial.toUpperCase(Locale.ROOT));

        assertEnds(open);
        Await.until("it says so", () -> reasons("node-3").contains("refuses the certificate of this node"));
        Await.until("both have kept it", () -> Stream.of("node-1", "node-2")
                .allMatch(node -> KeptRevocations.read(cloud.data().resolve(node)).contains(serial)));
        cloud.kill("node-1");
        cloud.kill("node-2");
        cloud.launch("node-2");
        Await.until("it answers without a store", () -> !reasons("node-2").isEmpty());
        for (int port : portsBetweenNodes("node-2")) {
            assertFalse(isAdmitted(port, revoked), "at " + port);
        }
        secure.certs("add", "node-3");
        cloud.awaitWhole();
        assertServes();
    }

    private static List<Integer> portsBetweenNodes(String node) {
        int chunk = SecureCloud.port(cloud, node, "chunk");
        return List.of(SecureCloud.port(cloud, node, "cluster"), SecureCloud.port(cloud, node, "raft"), chunk, chunk + 1);
    }

    /** After the handshake a server sends a session ticket to a client that it accepts, and at most a short alert to others. */
    private static boolean isAdmitted(int port, Optional<Identity> own) throws IOException {
        try (Socket plain = new Socket(HOST, port)) {
            plain.setSoTimeout(PATIENCE_MILLIS);
            SSLSocket socket = (SSLSocket) secure.client(own).getSocketFactory().createSocket(plain, HOST, port, false);
            socket.startHandshake();
            byte[] header = plain.getInputStream().readNBytes(5);
            return header.length == 5 && ByteBuffer.wrap(header).getShort(3) > MAX_ALERT_BYTES;
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }

    private static Socket connect(int port, Optional<Identity> own) throws IOException {
        return secure.client(own).getSocketFactory().createSocket(HOST, port);
    }

    private static Socket send(Socket socket, byte[] bytes) throws IOException {
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.getOutputStream().write(bytes);
        return socket;
    }

    /** At most an alert of TLS comes before the end. */
    private static void assertEndsWithoutAnswer(Socket socket) throws IOException {
        byte[] answer = assertEnds(socket);
        assertTrue(answer.length == 0 || answer[0] == 0x15, Arrays.toString(answer));
    }

    private static byte[] assertEnds(Socket socket) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (socket) {
            socket.getInputStream().transferTo(answer);
        } catch (SSLException | SocketException reset) {
            return answer.toByteArray();
        }
        return answer.toByteArray();
    }

    private static void assertServes() throws IOException {
        Path large = Files.write(files.resolve("large"), new byte[300_000]);
        cloud.command("blob", "put", large.toString(), "papers");
        cloud.awaitWhole();
    }

    private static String reasons(String node) {
        try {
            return cloud.admin(node).readiness().reasons();
        } catch (CliException starting) {
            return "";
        }
    }

    private static String plain(String url) {
        return url.replace("https:", "http:");
    }

    private static List<Integer> statuses(String root, String... paths) throws Exception {
        List<Integer> statuses = new ArrayList<>();
        for (String path : paths) {
            statuses.add(secure.get(root + path).statusCode());
        }
        return statuses;
    }
}
