package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.ingress.Ingress;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.listen.PipedClients;
import io.lazuli.net.listen.SandboxClients;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.testsupport.TestSeed;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Only Linux has all of the loopback range, from which pipes and these visitors come. */
@EnabledOnOs(OS.LINUX)
class IngressTest extends GatewayFixture {

    private static final String VISITOR = "127.0.0.7";
    private static final String LOGIN = "login.example.test";
    private static final String CONSOLE = "console.example.test";
    private static final String DRIVE = "webdav.example.test";

    private int ingress;
    private int service;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        secure(directory, TlsMode.OPTIONAL);
        start("");
        Vertx vertx = Listeners.vertx(new VertxOptions().setEventLoopPoolSize(1));
        closedLater(() -> await(vertx.close().toCompletionStage()));
        ClientAcceptor acceptor = new ClientAcceptor("identity", way.security(), 100, List.of(), () -> false);
        service = await(Listeners.http(vertx, new HostPort(LOOPBACK, 0), new HttpServerOptions(), acceptor, request ->
                request.response().end(request.remoteAddress().host() + " " + Listeners.isSecure(request.connection())))
                .toCompletionStage()).actualPort();
        ingress = reservePort();
        await(gateway.listenForStandardPorts(new Ingress.Settings(new StandardPorts("example.test", false, Optional.empty(),
                Map.of(LOGIN, PortTable.IDENTITY, CONSOLE, PortTable.ADMIN, DRIVE, PortTable.WEBDAV)), ingress, any -> service)));
        List<Route> routes = List.of(Route.parse(LOGIN), Route.parse(CONSOLE), Route.parse("*.blob.example.test"));
        gateway.update(List.of(new WebRoleInfo("shop", "web", routes, "")), List.of(first.ready()));
    }

    @Test
    void aServiceSeesTheVisitorAndItsTlsHoweverTheHelloIsSplit() throws Exception {
        Random random = new Random(TestSeed.get());
        for (String host : List.of(LOGIN, "LOGIN.example.test", "files.blob.example.test", "files.queue.example.test")) {
            Wire client = closedLater(new Wire(way.secure(splitting(random), host, "http/1.1")));

            assertEquals(VISITOR + " true", ask(client, host, "/").expect(200));
        }
    }

    @Test
    void anApplicationSeesTheVisitorWithAndWithoutTls() throws Exception {
        for (Socket socket : List.of(connect(VISITOR), way.secure(connect(VISITOR), "shop.example.test", "http/1.1"))) {
            Wire client = ask(closedLater(new Wire(socket)), "shop.example.test", "/");
            Wire instance = first.accept();

            assertEquals(VISITOR, instance.head().get("X-Forwarded-For"));
            instance.send("HTTP/1.1 200 OK\nContent-Length: 2\nConnection: close\n\nok");
            assertEquals("ok", client.expect(200));
        }
    }

    @Test
    void noRouteGetsANameOfTheCloudOverAReusedConnection() throws Exception {
        Wire http2 = closedLater(TranslatedWire.ofClient(way.secure(connect(VISITOR), "shop.example.test", "h2")));
        Wire http1 = closedLater(new Wire(way.secure(connect(VISITOR), "shop.example.test", "http/1.1")));

        for (Wire client : List.of(http2, http1)) {
            ask(client, LOGIN, "/").expect(421);
            ask(client, "Login.example.test.:443", "/.lazuli/roles/shop/web/").expect(421);
            ask(client, "files.blob.example.test", "/").expect(421);
            ask(client, CONSOLE, "/").expect(404);
        }
    }

    @Test
    void theGatewaysOwnPortKeepsItsRoutes() throws Exception {
        Wire client = get(LOGIN, "/");

        first.asked().ok("kept");
        assertEquals("kept", client.expect(200));
    }

    @Test
    void port80RedirectsANameOfTheCloudButAnswersItsChallenge() throws Exception {
        way.certificates().useOrdered(Map.of(), Set.of(), "thumb");
        Wire client = closedLater(new Wire(connect(VISITOR)));

        assertEquals("0123456789abcdef.thumb", ask(client, LOGIN, "/.well-known/acme-challenge/0123456789abcdef").expect(200));
        assertEquals("https://" + LOGIN + "/a?b", ask(client, LOGIN, "/a?b").head().get("Location"));
    }

    @Test
    void aSandboxStaysOneAndReachesNoMoreThanAtTheOwnPorts() throws Exception {
        String source = SandboxClients.sourceOf(5).getHostAddress();
        Wire client = closedLater(new Wire(way.secure(connect(source), LOGIN, "http/1.1")));

        assertEquals(SandboxClients.shownOf(5).getHostAddress() + " true", ask(client, LOGIN, "/").expect(200));
        assertThrows(IOException.class, () -> way.secure(connect(source), DRIVE, "http/1.1"));
    }

    @Test
    void aServiceRefusesAPipeThatNobodyHasAnnounced() throws Exception {
        Wire stranger = closedLater(new Wire(new Socket(InetAddress.getByName(LOOPBACK), service, PipedClients.nextSource(), 0)));

        assertEquals("", stranger.rest());
    }

    @Test
    void beforeTheAddressMovesClientsAreToldToConnectAgain() throws Exception {
        Wire idle = closedLater(new Wire(connect(VISITOR)));
        Wire busy = closedLater(new Wire(connect(VISITOR)));
        ask(idle, LOOPBACK, "/ready").expect(200);

        gateway.setYielding(true);

        assertFalse(busy.isKeptAfter(ask(busy, LOOPBACK, "/ready").head()));
        Wire atOwnPort = get(LOOPBACK, "/ready");
        assertTrue(atOwnPort.isKeptAfter(atOwnPort.head()));
        passMillis(1_000);
        assertEquals("", idle.rest());
    }

    @Test
    void onlyTheStricterProbeNeedsAMajority() throws Exception {
        Wire client = closedLater(new Wire(connect(VISITOR)));
        ask(client, LOOPBACK, "/ready/majority").expect(200);

        gateway.answerMajorityProbeBy(() -> false);

        ask(client, LOOPBACK, "/ready").expect(200);
        assertEquals("not ready: this node reaches no majority\n", ask(client, LOOPBACK, "/ready/majority").expect(503));
    }

    private static Wire ask(Wire client, String host, String path) throws IOException {
        return client.send("GET " + path + " HTTP/1.1\nHost: " + host + "\n\n");
    }

    private Socket connect(String source) throws IOException {
        return closedLater(new Socket(InetAddress.getByName(LOOPBACK), ingress, InetAddress.getByName(source), 0));
    }

    /** It sends what it is given in small packets. */
    private Socket splitting(Random random) throws IOException {
        Socket socket = closedLater(new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                OutputStream whole = super.getOutputStream();
                return new OutputStream() {
                    @Override
                    public void write(int one) throws IOException {
                        whole.write(one);
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        int sent = 0;
                        while (sent < length) {
                            int part = Math.min(length - sent, 1 + random.nextInt(40));
                            whole.write(bytes, offset + sent, part);
                            sent += part;
                        }
                    }
                };
            }
        });
        socket.setTcpNoDelay(true);
        socket.bind(new InetSocketAddress(VISITOR, 0));
        socket.connect(new InetSocketAddress(LOOPBACK, ingress));
        return socket;
    }
}
