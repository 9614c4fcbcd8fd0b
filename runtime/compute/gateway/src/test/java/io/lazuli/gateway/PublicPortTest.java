package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PublicPortTest extends NetworkFixture {

    private int number;

    @BeforeEach
    void reserveNumber() throws IOException {
        number = reservePort();
    }

    @Test
    void eachVersionGetsTheProxyHeaderThatItExpects() throws Exception {
        start("", published(1, ""));
        assertEquals(List.of(), reconcile(gateway, "ours"));
        Socket client = closedLater(new Socket(LOOPBACK, number));
        String line = "PROXY TCP4 127.0.0.1 127.0.0.1 " + client.getLocalPort() + " " + number + "\r\n";
        assertEquals(line, first.accept().read(line.length()));

        list(published(1, ""), ready(second, published(2, "")));
        client = closedLater(new Socket(LOOPBACK, number));
        assertEquals("0d0a0d0a000d0a515549540a2111000c7f0000017f000001%04x%04x".formatted(client.getLocalPort(), number),
                HexFormat.of().formatHex(second.accept().read(28).getBytes(StandardCharsets.ISO_8859_1)));

        list(TCP);
        reconcile(gateway, "ours");
        assertThrows(ConnectException.class, this::visit);
    }

    @Test
    void clientsOfOtherNetworksAndBeyondTheirLimitAreReset() throws Exception {
        start("tcp.max-connections-per-client = 1", published(0, "", "10.0.0.0/8"));
        reconcile(gateway, "ours");
        assertThrows(SocketException.class, () -> visit().rest());
        list(published(0, ""), ready(first, published(0, "", "127.0.0.0/8")));
        PrivatePortTest.joined(visit(), first);
        assertThrows(SocketException.class, () -> visit().rest());
    }

    @Test
    void nodesOfAMachineShareAPortOnlyWithinTheirCloud() throws Exception {
        start("", TCP);
        List<Gateway> ours = List.of(sharing(), sharing());
        Gateway foreign = sharing();
        ours.forEach(node -> assertEquals(List.of(), reconcile(node, "ours")));
        for (Gateway node : ours) {
            assertTrue(reconcile(foreign, "theirs").getFirst().contains("taken by another process"));
            await(node.stop(true));
        }
        assertEquals(List.of(), reconcile(foreign, "theirs"));
    }

    @Test
    void tlsEndsOnlyWithACertificateOfTheDeploymentThatIsNotTheConsoles(@TempDir Path directory) throws Exception {
        secure(directory, TlsMode.OPTIONAL);
        start("", published(0, "shop.example.test"));
        assertTrue(reconcile(gateway, "ours").getFirst().contains("needs a certificate"));
        order("*.example.test");
        assertTrue(reconcile(gateway, "ours").getFirst().contains("needs a certificate"));
        order("shop.example.test");
        assertEquals(List.of(), reconcile(gateway, "ours"));

        SSLSocket socket = way.connect(number);
        assertTrue(Certificates.covers((X509Certificate) socket.getSession().getPeerCertificates()[0], "shop.example.test"));
        Wire client = closedLater(new Wire(socket));
        client.send("question").shutdownOutput();
        Wire server = first.accept();
        assertEquals("question", server.rest());
        server.send("answer").close();
        assertEquals("answer", client.rest());

        Exposure withoutHosts = new Exposure(TEAM, false, published(0, "shop.example.test").options());
        list(withoutHosts, ready(first, withoutHosts));
        assertThrows(IOException.class, () -> way.connect(number));
    }

    @Test
    void noBrowserBringsTheCookiesOfAnotherHost() throws Exception {
        Exposure exposure = published(0, "");
        start("", exposure);
        gateway.update(List.of(SHOP.withExposure(exposure), new WebRoleInfo("bank", "web", List.of(), "")),
                List.of(ready(first, exposure)));
        reconcile(gateway, "ours");
        visit().request("GET /", "Cookie: own=1");
        assertEquals("own=1", first.accept().head().get("Cookie"));

        Wire browser = visit().send("GET / HTTP/1.1\nHost: 127.0.0.1:1\n\n");
        Wire server = first.asked();
        browser.send("GET / HTTP/1.1\nHost: 127.0.0.1:1\nCookie: console=1\n\n");
        assertThrows(SocketException.class, () -> server.read(1));
        assertReset(visit().send("GET / HTTP/1.1\nHost: Bank.localhost:1\n\n"));
        assertReset(visit().send("GET / HTTP/1.1\nHost: console.example.test:1\n\n"));
    }

    @Test
    void theHostOfANodeLeadsToAPort() throws Exception {
        start("", published(0, ""));
        reconcile(gateway, "ours");
        visit().send("GET / HTTP/1.1\nHost: node.test\n\n");
        assertEquals("node.test", first.accept().head().get("Host"));
    }

    private void order(String name) throws IOException {
        way.certificates().useOrdered(Map.of("shop.example.test", way.issue(name)), Set.of(), "");
    }

    private Exposure published(int proxyProtocol, String tlsHost, String... clientNetworks) {
        return tcp(true, new PublicPort("redis", number, proxyProtocol, tlsHost, List.of(clientNetworks)));
    }

    private Gateway sharing() throws Exception {
        Gateway node = create("", new GatewayLocation("node", "0", LOOPBACK, reservePort(), port, "", true), clock);
        node.update(List.of(SHOP.withExposure(published(0, ""))), List.of());
        return node;
    }

    private List<String> reconcile(Gateway node, String cloud) {
        return node.publicPorts().reconcile(new PublicPorts.Surroundings(cloud, Set.of(),
                Set.of("console.example.test", "node.test"), Set.of("node.test"),
                Optional.ofNullable(way).map(SecureWay::certificates)));
    }

    private Wire visit() throws IOException {
        return closedLater(new Wire(new Socket(LOOPBACK, number)));
    }
}
