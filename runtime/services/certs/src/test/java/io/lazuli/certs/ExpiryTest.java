package io.lazuli.certs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.tls.CloudTls;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpiryTest {

    @Test
    void manyCertificatesThatEndTogetherGiveFewWarnings() {
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        Identity yearly = Issuer.found(List.of(), now).issuer().issueToServer("shop.test", now);
        var inUse = Collections.nCopies(250, new CloudTls.InUse(CloudTls.Use.CLIENTS, "ACME", yearly.certificate()));
        assertEquals(List.of(), Expiry.warnings(inUse, now));
        List<String> warnings = Expiry.warnings(inUse, now.plus(Duration.ofDays(360)));
        assertEquals(4, warnings.size());
        assertTrue(warnings.getLast().startsWith("250 certificates from ACME"), warnings::toString);
    }
}
