package io.lazuli.net.certificate;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.testsupport.TestSeed;
import java.math.BigInteger;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;

class IssuerTest {

    private static final Instant NOW = Instant.now();

    private final Issuer.Founded ca = Issuer.found(List.of("*.Example.ORG", "10.1.2.3/16"), NOW);

    @Test
    void aConstrainedCaSignsOnlyItsNames() {
        assertEquals(List.of("localhost", "127.0.0.0/8", "::1/128", "example.org", "10.1.0.0/16"), ca.issuer().permitted());
        for (String host : List.of("shop.localhost", "a.b.example.org", "10.1.200.1", "[::1]", "Bücher.example.org.")) {
            X509Certificate[] chain = ca.issuer().issueToServer(host, NOW).chainArray();
            assertDoesNotThrow(() -> KeyStores.trusting(List.of(ca.root())).checkServerTrusted(chain, "ECDHE_ECDSA"), host);
            assertTrue(Certificates.covers(chain[0], host), host);
        }
        for (String host : List.of("badexample.org", "10.2.0.1", "localhost.evil.test", "a b", "300.1.1.1", "")) {
            assertThrows(IllegalArgumentException.class, () -> ca.issuer().issueToServer(host, NOW), host);
        }
    }

    @Test
    void javaRefusesAForeignNameThatWasSignedWithTheStolenKey() throws Exception {
        Identity issuer = ca.issuer().identity();
        X509Certificate forged = new JcaX509CertificateConverter().getCertificate(new JcaX509v3CertificateBuilder(
                issuer.certificate(), BigInteger.ONE, issuer.certificate().getNotBefore(), issuer.certificate().getNotAfter(),
                new X500Principal("CN=bank.test"), PrivateKeys.generate().getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.key())));
        CertificateException refusal = assertThrows(CertificateException.class, () -> KeyStores.trusting(List.of(ca.root()))
                .checkServerTrusted(new X509Certificate[] {forged, issuer.certificate()}, "ECDHE_ECDSA"));
        assertTrue(refusal.getMessage().contains("name constraints"), refusal.getMessage());
    }

    @Test
    void aNodeIsValidByAClockThatHasLostItsTime() {
        Identity node = ca.issuer().issueToNode(new NodeId("n".repeat(63)), List.of("10.1.0.1"), NOW.plus(Duration.ofDays(1)));
        assertTrue(node.isValidAt(Instant.parse("1970-01-01T00:01:00Z")));
        assertEquals(Optional.of("n".repeat(63)), Certificates.node(node.certificate()));
    }

    @Test
    void aWildcardStandsForOneLabel() {
        X509Certificate wildcard = ca.issuer().issueToServer("*.example.org", NOW).certificate();
        assertEquals(List.of(true, false, false), Stream.of("A.example.org", "example.org", "a.b.example.org")
                .map(host -> Certificates.covers(wildcard, host)).toList());
    }

    @Test
    void serialNumbersAreReadAsToolsPrintThem() {
        Random random = new Random(TestSeed.get());
        for (int i = 0; i < 200; i++) {
            byte[] bytes = new byte[1 + random.nextInt(20)];
            random.nextBytes(bytes);
            String text = "# a list\r\nserial=" + HexFormat.of().withUpperCase().formatHex(bytes) + "\n\n  "
                    + HexFormat.ofDelimiter(":").formatHex(bytes) + " # again";
            assertEquals(Set.of(new BigInteger(1, bytes).toString(16)), RevokedSerials.parse(text));
        }
        assertThrows(IllegalArgumentException.class, () -> RevokedSerials.parse("node-1"));
    }
}
