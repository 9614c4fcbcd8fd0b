package io.lazuli.net.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.client.PinnedTrust;
import io.lazuli.testsupport.TestSeed;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JoinTokenTest {

    private final SplittableRandom random = new SplittableRandom(TestSeed.get());

    private JoinToken anyToken() {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return new JoinToken(HexFormat.of().formatHex(bytes, 0, JoinToken.SECRET_BYTES), HexFormat.of().formatHex(bytes),
                Stream.of("10.0.0.1", "[fd00::1]", "a.example.org").skip(random.nextInt(3))
                        .map(host -> new HostPort(host, random.nextInt(1, HostPort.MAX_PORT))).toList());
    }

    @Test
    void aTokenSurvivesQuotesLineBreaksAndItsCommand() {
        for (int i = 0; i < 200; i++) {
            JoinToken token = anyToken();
            StringBuilder broken = new StringBuilder(token.text()).insert(random.nextInt(token.text().length()), " \r\n");

            assertEquals(token, JoinToken.parse("\uFEFFsudo lazuli join “" + broken + "”\n"));
        }
    }

    @Test
    void aCutOrChangedTokenIsRefusedAsDamaged() {
        for (int i = 0; i < 500; i++) {
            String text = anyToken().text();
            int at = random.nextInt(JoinToken.PREFIX.length(), text.length() - 1);
            String changed = text.substring(0, at) + (text.charAt(at) == 'A' ? "é" : "A") + text.substring(at + 1);
            for (String wrong : List.of(text.substring(0, at), changed)) {
                assertTrue(assertThrows(IllegalArgumentException.class, () -> JoinToken.parse(wrong)).getMessage()
                        .endsWith("copy it again"));
            }
        }
    }

    @Test
    void thePinAcceptsOnlyANodeOfItsCa() throws CertificateException {
        Instant now = Instant.now();
        Issuer own = Issuer.found(List.of(), now).issuer();
        X509Certificate ca = own.identity().certificate();
        PinnedTrust trust = new PinnedTrust(JoinToken.pinOf(ca));
        NodeId node = new NodeId("node-1");
        Identity foreign = Issuer.found(List.of(), now).issuer().issueToNode(node, List.of("a"), now);

        trust.checkServerTrusted(own.issueToNode(node, List.of("a"), now).chainArray(), "EC");
        for (X509Certificate[] chain : List.of(foreign.chainArray(),
                new X509Certificate[] {foreign.certificate(), ca}, own.issueToServer("a", now).chainArray())) {
            assertThrows(CertificateException.class, () -> trust.checkServerTrusted(chain, "EC"));
        }
    }
}
