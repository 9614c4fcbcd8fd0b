package io.lazuli.certs.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.client.HostLookup;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.periodic.Lease;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Pebble;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ACME work of several edge nodes, step by step, against a server that requires an external account. */
@Needs({Prerequisite.PEBBLE, Prerequisite.CURL})
@Tag(Area.TLS)
class AcmeOrdersTest {

    private static final String WILDCARD = "*.example.test";
    private static final String BELOW = "shop.example.test";
    private static final String BOUND = Pebble.EXTERNAL_ACCOUNT;
    private static final String HOOK = "dns-hook = hook";
    private static final Duration RETRY_AFTER = Duration.ofMinutes(2);

    @TempDir
    Path files;

    private final ManualClock clock = new ManualClock(System.currentTimeMillis());
    private final AcmeDocuments documents = new AcmeDocuments(new MemoryDocuments(new HashMap<>()), Keyring.NONE);
    private final Set<String> routed = new HashSet<>(Set.of(WILDCARD));
    private final Set<String> ofPorts = new HashSet<>();
    private final Set<String> own = new HashSet<>();
    private final Map<String, List<InetAddress>> records = new HashMap<>();
    private Optional<StandardPorts> ports = Optional.empty();
    private volatile int challengeStatus = 200;
    private HttpServer gateway;
    private Pebble pebble;

    @BeforeEach
    void startServers() throws Exception {
        AcmeState.Account account = AcmeOrder.newAccount(0);
        documents.create(new AcmeState(account, "", 0, Map.of()));
        gateway = HttpServer.create(new InetSocketAddress(Pebble.HOST, 0), 0, "/", exchange -> {
            try (exchange) {
                String token = Path.of(exchange.getRequestURI().getPath()).getFileName().toString();
                exchange.sendResponseHeaders(challengeStatus, 0);
                exchange.getResponseBody().write((token + "." + account.thumbprint()).getBytes(StandardCharsets.UTF_8));
            }
        });
        gateway.start();
        Issuer.Founded ca = Issuer.found(List.of(), Instant.now());
        Files.writeString(files.resolve("ca.pem"), Pem.of(List.of(ca.root())));
        pebble = new Pebble(files);
        pebble.start(Files.writeString(files.resolve("own.pem"), ca.issuer().issueToServer(Pebble.HOST, Instant.now()).pem()),
                gateway.getAddress().getPort(), true);
        hook(pebble.dnsHook());
    }

    @AfterEach
    void stopServers() {
        gateway.stop(0);
        pebble.close();
    }

    @Test
    void aNodeWithoutTheHookWarnsUntilAnotherOrdersOrRenewsAndThenServes() throws IOException {
        Edge plain = new Edge(BOUND);
        Edge hooked = new Edge(BOUND, HOOK);
        Set<String> serials = new HashSet<>();
        for (int round = 1; round <= 2; round++) {
            assertEquals("", plain.work());
            IntStream.range(0, AcmeWarnings.MAX_IDLE_CHECKS).forEach(check -> plain.work());
            assertHas("no node orders a certificate by ACME for *.example.test; set lazuli.tls.acme.dns-hook", plain.work());
            assertEquals("", hooked.work());
            assertEquals("", plain.work());
            assertTrue(serials.add(Certificates.serial(plain.served().get(WILDCARD).certificate())));
            assertEquals(round, pebble.issued());
            advance(Duration.ofDays(61));
        }
    }

    @Test
    void theRecordIsRemovedHoweverTheOrderEnds() throws IOException {
        Edge edge = new Edge(BOUND, HOOK);
        hook("echo 'no such zone; sorry' >&2; exit 3");
        assertHas("*.example.test (on node-1, the DNS hook has ended with 3: no such zone, sorry); ", edge.work());
        hook("true");
        advance(Duration.ofHours(1));
        assertHas("the challenge is invalid", edge.work());
        hook(pebble.dnsHook() + "[ $1 = present ]");
        advance(Duration.ofHours(1));
        assertEquals("", edge.work());
        assertEquals(Set.of(WILDCARD), edge.served().keySet());
        String calls = Files.readString(files.resolve("calls"));
        assertTrue(calls.matches("(present (_acme-challenge\\.example\\.test\\. [\\w-]{43})\ncleanup \\2\n){3}"), calls);
    }

    @Test
    void theExternalAccountIsNeededOnceAndANodeThatHasFailedLetsOthersGoFirst() throws IOException {
        Edge unbound = new Edge(HOOK);
        Edge mistyped = new Edge(BOUND, HOOK, "eab-hmac-key = " + "A".repeat(43));
        assertHas("the server requires an external account, so set lazuli.tls.acme.eab-key-id", unbound.work());
        advance(RETRY_AFTER);
        unbound.work();
        assertHas("the server makes no account for lazuli.tls.acme.eab-key-id", mistyped.work());
        advance(RETRY_AFTER.multipliedBy(2));
        assertEquals("", new Edge(BOUND, HOOK).work());
        routed.add("one.test");
        assertEquals("", unbound.work());
        routed.add("two.test");
        assertEquals("", mistyped.work());
        assertEquals(3, pebble.issued());
    }

    @Test
    void hostsBelowAWildcardShareItsCertificateButForThoseOfPorts() {
        IntStream.range(0, 250).forEach(number -> routed.add(number + ".example.test"));
        routed.addAll(List.of("example.test", "deep.shop.example.test"));
        ofPorts.add("7.example.test");
        Edge edge = new Edge(BOUND, HOOK);
        assertEquals("", edge.work());
        assertEquals(Set.of(WILDCARD, "example.test", "deep.shop.example.test", "7.example.test"), edge.served().keySet());
    }

    @Test
    void aHostHasItsOwnCertificateWhileItsWildcardIsMissingOrNearItsEnd() {
        routed.add(BELOW);
        Edge plain = new Edge(BOUND);
        plain.work();
        Identity first = plain.served().get(BELOW);
        new Edge(BOUND, HOOK).work();
        advance(Duration.ofDays(82));
        plain.work();
        assertEquals(Set.of(WILDCARD), plain.served().keySet());
        advance(Duration.ofDays(2));
        plain.work();
        assertNotEquals(first.certificate(), plain.served().get(BELOW).certificate());
    }

    @Test
    void eachOfManyHostsGetsOneCertificateWhichANewNodeReads() throws IOException {
        IntStream.range(1, LongForm.choose(3, 250)).forEach(number -> routed.add("customer-" + number + ".test"));
        assertEquals("", new Edge(BOUND, HOOK).work());
        Edge started = new Edge();
        assertEquals("", started.work());
        assertEquals(routed, started.served().keySet());
        assertEquals(routed.size(), pebble.issued());
    }

    @Test
    void anOwnNameWhoseOrderFailsNamesItsRecordAndIsOrderedSoonAfterThatIsMade() throws IOException {
        String login = "login.example.test";
        InetAddress address = InetAddress.ofLiteral("192.0.2.10");
        ports = Optional.of(new StandardPorts("example.test", false, Optional.of(address), Map.of()));
        own.add(login);
        Edge edge = new Edge(BOUND, HOOK, "ca = \"\", ca-pem = \"\"\"" + Files.readString(files.resolve("ca.pem")) + "\"\"\"");
        challengeStatus = 404;
        assertHas("; make the DNS record *.example.test A 192.0.2.10 ", edge.work());
        challengeStatus = 200;
        advance(RETRY_AFTER.multipliedBy(2));
        assertHas("at most hourly", edge.work());
        records.put(login, List.of(address));
        advance(Duration.ofMillis(DnsCheck.REFRESH_MILLIS));
        own.add("behind-nat.example.test");
        assertEquals("", edge.work());
        assertEquals(Set.of(WILDCARD, login, "behind-nat.example.test"), edge.served().keySet());
    }

    private void hook(String lines) throws IOException {
        Pebble.writeHook(files.resolve("hook"), "echo \"$*\" >> '" + files.resolve("calls") + "'\n" + lines);
    }

    private void advance(Duration time) {
        clock.advanceMillis(time.toMillis());
    }

    private static void assertHas(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    private final class Edge {

        private final NodeWarnings warnings = new NodeWarnings();
        private final CloudTls tls;
        private final AcmeOrders orders;
        private final OrderedCertificates certificates;

        Edge(String... more) {
            Config config = ConfigFactory.parseString("""
                    lazuli { conf-dir = "%s", tls.gateway = required }
                    lazuli.tls.acme { directory = "%s", ca = ca.pem, dns-propagation-delay = 0s, %s }"""
                    .formatted(files, pebble.directoryUrl(), String.join(", ", more)))
                    .withFallback(ConfigFactory.defaultReference());
            AcmeSettings settings = AcmeSettings.of(config).orElseThrow();
            Supplier<WantedHosts> wanted = () -> new WantedHosts(routed, ofPorts, own);
            DnsCheck dns =
                    new DnsCheck(ports, List::of, new HostLookup(host -> records.getOrDefault(host, List.of()), RETRY_AFTER));
            tls = new CloudTls(TlsSettings.of(config), Pebble.HOST, clock);
            orders = new AcmeOrders(settings, documents, wanted, dns, tls.trust(), clock, new NodeId("node-1"));
            certificates = new OrderedCertificates(documents, wanted, tls.certificates(),
                    new AcmeWarnings(warnings, settings.dnsHook().isPresent(), dns), clock);
        }

        /** Places all orders that are due, reads the certificates, and returns the warnings. */
        String work() {
            for (Optional<Lease.Turn> turn = orders.acquire(); turn.isPresent(); turn = orders.acquire()) {
                try {
                    turn.get().run();
                    turn.get().release(Optional.empty());
                } catch (IllegalStateException e) {
                    turn.get().release(Optional.of(e));
                }
            }
            certificates.run();
            return String.join("\n", warnings.current());
        }

        Map<String, Identity> served() {
            return tls.certificates().ordered();
        }
    }
}
