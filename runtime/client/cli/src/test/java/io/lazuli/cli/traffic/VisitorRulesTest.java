package io.lazuli.cli.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lazuli.api.certs.Entrance;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.client.HostLookup;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One address of loopback has a gateway, with a certificate for the shop. Its ports are closed at the other addresses. */
class VisitorRulesTest {

    private static final String OPEN = "127.0.0.1";
    private static final String CLOSED = "127.0.0.2";
    private static final String SHOP = "shop.c.test";
    private static final Map<String, String> RECORDS =
            Map.of(SHOP, OPEN, "login.c.test", OPEN, "old.test", "127.0.0.3", OPEN, OPEN, CLOSED, CLOSED);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final HostLookup LOOKUP =
            new HostLookup(host -> Stream.ofNullable(RECORDS.get(host)).map(InetAddress::ofLiteral).toList(), PATIENCE);
    private static final Issuer.Founded CA = Issuer.found(List.of(), Instant.now());

    private HttpServer plain;
    private HttpsServer secure;
    private volatile String answer = "0 node-1";
    private Trust trust = Trust.PUBLIC_ROOTS.andRoots(List.of(CA.root()));
    private Instant now = Instant.now();

    @BeforeEach
    void startGateway() throws IOException {
        plain = HttpServer.create(new InetSocketAddress(OPEN, 0), 0);
        secure = HttpsServer.create(new InetSocketAddress(OPEN, 0), 0);
        secure.setHttpsConfigurator(
                new HttpsConfigurator(KeyStores.context(Optional.of(CA.issuer().issueToServer(SHOP, now)), trust)));
        for (HttpServer server : List.of(plain, secure)) {
            server.createContext("/.lazuli/gateway", exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(200, answer.length());
                    exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
                }
            });
            server.start();
        }
    }

    @AfterEach
    void stopGateway() {
        plain.stop(0);
        secure.stop(0);
    }

    @Test
    void aCloudWithoutStandardPortsIsNotMentioned() {
        assertEquals(new Diagnosis().text(), judged(visitor().visit(Entrance.NONE, 0)).text());
    }

    @Test
    void aSoundEntranceHasNoFinding() {
        Diagnosis diagnosis = judged(visitor().visit(entrance(OPEN, OPEN, false, SHOP), now.toEpochMilli()));
        assertEquals(List.of(), diagnosis.findings());
        assertTrue(diagnosis.text().contains("1 name, 1 certificate, and the ports 80 and 443 of 127.0.0.1"), diagnosis.text());
    }

    @Test
    void missingAndWrongRecordsAreNamed() {
        assertLinesMatch(List.of(
                        "WARNING DNS has no address for a.c.test, b.c.test: make the DNS record \\*.c.test A 127.0.0.1;.*",
                        "WARNING DNS has 127.0.0.3, where this cloud does not answer, for old.test: .* old.test A 127.0.0.1 .*"),
                findings(entrance("", OPEN, false, "a.c.test", "b.c.test", "old.test")).stream()
                        .filter(finding -> finding.contains("DNS has")).toList());
    }

    @Test
    void anotherAddressIsRightOnlyIfThisCloudAnswersThere() {
        String closedNode = "WARNING node-1 at 127.0.0.2 does not serve port 80 .* and port 443 .*sudo lazuli expose.*10089.*";
        assertLinesMatch(List.of(closedNode), findings(entrance("", CLOSED, false, SHOP)));
        answer = "0 stranger";
        assertLinesMatch(List.of(closedNode, "WARNING DNS has 127.0.0.1, where this cloud does not answer.*"),
                findings(entrance("", CLOSED, false, SHOP)));
    }

    @Test
    void aVirtualAddressThatDoesNotServeIsAFailure() {
        assertLinesMatch(List.of("FAILURE the virtual address 127.0.0.2 does not serve port 80 .*"),
                findings(entrance(CLOSED, OPEN, false, SHOP)));
    }

    @Test
    void aCertificateMustFitBeValidAndComeFromAcmeIfThatIsOn() {
        assertLinesMatch(List.of("FAILURE .* of another name for login.c.test: .*"),
                findings(entrance("", OPEN, false, "login.c.test")));
        assertLinesMatch(List.of("WARNING .* the cloud's own CA, and none of ACME, for shop.c.test: .*"),
                findings(entrance("", OPEN, true, SHOP)));
        trust = Trust.PUBLIC_ROOTS;
        assertLinesMatch(List.of("NOTE this machine does not trust .*"), findings(entrance("", OPEN, false, SHOP)));
        now = now.plus(Duration.ofDays(400));
        assertLinesMatch(List.of("FAILURE .* not valid now for shop.c.test: .*"), findings(entrance("", OPEN, false, SHOP)));
    }

    @Test
    void aSilentServerDoesNotHoldTheDoctor() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 2, InetAddress.ofLiteral(OPEN))) {
            Visit visit = new Visitor(LOOKUP, trust, silent.getLocalPort(), silent.getLocalPort(), Duration.ofMillis(200))
                    .visit(entrance("", OPEN, false), 0);
            assertLinesMatch(List.of("no answer within .*", "no answer within .*"),
                    visit.knocks().stream().map(Visit.Knock::failure).toList());
        }
    }

    private static Entrance entrance(String virtualIp, String node, boolean ordered, String... hosts) {
        return new Entrance("c.test", virtualIp, 10_089, List.of(new Entrance.Edge("node-1", List.of(node))),
                Stream.of(hosts).map(host -> new Entrance.Host(host, ordered)).toList(), 0);
    }

    private Visitor visitor() {
        return new Visitor(LOOKUP, trust, plain.getAddress().getPort(), secure.getAddress().getPort(), PATIENCE);
    }

    private List<String> findings(Entrance entrance) {
        return judged(visitor().visit(entrance, now.toEpochMilli())).findings().stream()
                .map(finding -> finding.severity() + " " + finding.problem() + ": " + finding.remedy()).toList();
    }

    private static Diagnosis judged(Visit visit) {
        Diagnosis diagnosis = new Diagnosis();
        new VisitorRules().judge(visit, diagnosis);
        return diagnosis;
    }
}
