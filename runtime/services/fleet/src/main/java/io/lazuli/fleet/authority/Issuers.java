package io.lazuli.fleet.authority;

import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The keys and certificates that sign, in PEM. That for browsers is empty if the cloud has none. */
record Issuers(String forNodes, String forBrowsers) {

    /** A chain that lasts ten years, or as long as the CA. */
    List<X509Certificate> certify(NodeId node, List<String> hosts, PublicKey key, long nowMillis) {
        try {
            return new Issuer(Identity.parse(forNodes)).certifyNode(node, hosts, key,
                    Instant.ofEpochMilli(nowMillis).plus(Duration.ofDays(CaDirectory.NODE_LIFE_DAYS)));
        } catch (IOException e) {
            throw new UncheckedIOException("the stored CA cannot be read", e);
        }
    }

    /** Without the keys. */
    @Override
    public String toString() {
        return "Issuers";
    }
}
