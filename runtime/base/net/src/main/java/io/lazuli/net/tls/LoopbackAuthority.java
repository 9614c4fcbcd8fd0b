package io.lazuli.net.tls;

import io.lazuli.kernel.Clock;
import io.lazuli.net.certificate.Issuer;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The CA by which a node proves itself to its own roles. The node's other certificates seldom name a loopback address. This CA is
 * constrained to loopback, and its key is only in the memory of one process.
 *
 * @param root what the node's roles trust
 */
public record LoopbackAuthority(X509Certificate root, ServerCertificates certificates) {

    static LoopbackAuthority create(boolean nativeEngine, Clock clock) {
        Instant now = Instant.ofEpochMilli(clock.epochMillis());
        Issuer.Founded founded = Issuer.found(Issuer.THIS_MACHINE, now);
        ServerCertificates certificates = new ServerCertificates(nativeEngine, clock);
        // A client that asks for another name and checks nothing must get a certificate too.
        certificates.useFiles(List.of(), Optional.of(founded.issuer()),
                Optional.of(founded.issuer().issueToServer("localhost", now)));
        return new LoopbackAuthority(founded.root(), certificates);
    }
}
