package io.lazuli.net.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Clock;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.KeyStores;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WildcardChoiceTest {

    private static final String WILDCARD = "*.example.test";
    private static final String SHOP = "shop.example.test";
    private static final Instant NOW = Instant.now();
    private static final Issuer.Founded CA = Issuer.found(List.of("example.test", "only.other.test"), NOW);

    private final ServerCertificates certificates = new ServerCertificates(false, Clock.system());
    private final Identity wildcard = CA.issuer().issueToServer(WILDCARD, NOW);

    @Test
    void anOrderedWildcardServesOneLabel() {
        certificates.useOrdered(Map.of(WILDCARD, wildcard), Set.of(), "");
        assertEquals(Optional.of(wildcard), certificates.choose(SHOP));
        assertEquals(Optional.empty(), certificates.choose("example.test"));
        assertEquals(Optional.empty(), certificates.choose("www." + SHOP));
    }

    @Test
    void anExactCertificateWinsWhileItIsValid() {
        Identity exact = CA.issuer().issueToServer(SHOP, NOW);
        Identity ended = CA.issuer().issueToServer("old.example.test", NOW.minus(Duration.ofDays(400)));
        certificates.useOrdered(Map.of(WILDCARD, wildcard, SHOP, exact, "old.example.test", ended), Set.of(), "");
        assertEquals(Optional.of(exact), certificates.choose(SHOP));
        assertEquals(Optional.of(wildcard), certificates.choose("old.example.test"));
    }

    @Test
    void aWildcardInAFileWinsAndSparesTheOrder() {
        certificates.useFiles(List.of(wildcard), Optional.of(CA.issuer()), Optional.empty());
        certificates.useOrdered(Map.of(WILDCARD, CA.issuer().issueToServer(WILDCARD, NOW)), Set.of(), "");
        assertEquals(Optional.of(wildcard), certificates.choose(SHOP));
        assertTrue(certificates.isConfigured(WILDCARD));
        assertFalse(certificates.isConfigured("*." + SHOP));
    }

    @Test
    void aNodeKeepsItsOwnCertificateUnlessARouteHasItsName() {
        Identity node = CA.issuer().issueToServer("node.example.test", NOW);
        certificates.useFiles(List.of(), Optional.empty(), Optional.of(node));
        certificates.useOrdered(Map.of(WILDCARD, wildcard), Set.of(), "");
        assertEquals(Optional.of(node), certificates.choose("node.example.test"));
        certificates.useRoutes(() -> Set.of("node.example.test"));
        assertEquals(Optional.of(wildcard), certificates.choose("node.example.test"));
    }

    @Test
    void aDeploymentsOwnPortGetsNoOrderedWildcard() throws IOException {
        certificates.useOrdered(Map.of(WILDCARD, wildcard), Set.of(), "");
        assertEquals(Optional.empty(), certificates.contextOnlyFor(SHOP, Set.of()));
        assertEquals(Optional.empty(), certificates.contextOnlyFor(WILDCARD, Set.of()));
    }

    @Test
    void aDeploymentsOwnPortGetsNoOrderedCertificateOfTheCloudsNames() throws IOException {
        String webdav = "webdav.example.test";
        Identity own = CA.issuer().issueToServer(webdav, NOW);
        certificates.useOrdered(Map.of(webdav, own, SHOP, CA.issuer().issueToServer(SHOP, NOW)), Set.of(), "");
        certificates.reserveOrdered(webdav::equals);
        assertEquals(Optional.empty(), certificates.contextOnlyFor(webdav, Set.of()));
        assertTrue(certificates.contextOnlyFor(SHOP, Set.of()).isPresent());
        assertEquals(Optional.of(own), certificates.choose(webdav));
    }

    @Test
    void theCloudsCaSignsOnceForAWildcardRouteIfClientsWouldBelieveIt() throws Exception {
        certificates.useFiles(List.of(), Optional.of(CA.issuer()), Optional.empty());
        certificates.useRoutes(() -> Set.of(WILDCARD, SHOP, "*.other.test", "*.localhost"));
        Identity shared = certificates.choose("a.example.test").orElseThrow();
        assertEquals(List.of(WILDCARD), Certificates.names(shared.certificate()));
        assertSame(shared, certificates.choose("b.example.test").orElseThrow());
        KeyStores.trusting(List.of(CA.root())).checkServerTrusted(shared.chainArray(), "ECDHE_ECDSA");
        for (String host : List.of(SHOP, "www." + SHOP, "only.other.test", "shop.localhost")) {
            assertEquals(List.of(host), Certificates.names(certificates.choose(host).orElseThrow().certificate()));
        }
        assertEquals(Optional.empty(), certificates.choose("*." + SHOP));
    }
}
