package io.lazuli.net.tls;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.IdentityFiles;
import io.lazuli.net.certificate.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a node presents to the others, and whose certificates it takes for those of nodes. */
public record NodeCredentials(Identity identity, List<X509Certificate> authorities) {

    /**
     * Reads the files, and refuses what the other nodes would refuse. Only the time is not judged, because this machine's clock
     * may be wrong.
     *
     * @param host {@code lazuli.node.host}
     */
    static NodeCredentials read(IdentityFiles files, Path authorities, String host, Instant now) throws IOException {
        NodeCredentials read = new NodeCredentials(files.read(), Pem.certificatesOf(authorities));
        X509Certificate own = read.identity.certificate();
        if (!Certificates.covers(own, host)) {
            throw new IOException(files.certificate() + " is for " + Certificates.names(own) + ", but lazuli.node.host is "
                    + host);
        }
        try {
            if (read.identity.isValidAt(now)) {
                new PeerTrust(read.authorities, Set.of()).check(read.identity.chainArray(), Optional.empty());
            }
        } catch (CertificateException e) {
            throw new IOException(files.certificate() + " is not that of a node by " + authorities + ": " + e.getMessage(), e);
        }
        return read;
    }
}
