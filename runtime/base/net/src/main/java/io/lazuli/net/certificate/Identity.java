package io.lazuli.net.certificate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * A certificate with its private key.
 *
 * @param chain the certificate itself, then its issuer, and so on
 */
public record Identity(List<X509Certificate> chain, PrivateKey key) {

    public Identity {
        chain = List.copyOf(chain);
    }

    /**
     * Finds the key's certificate and puts the chain in order.
     *
     * @throws IOException if the key belongs to none of them
     */
    public static Identity of(List<X509Certificate> certificates, PrivateKey key) throws IOException {
        for (X509Certificate candidate : certificates) {
            if (PrivateKeys.belongsTo(key, candidate)) {
                return new Identity(ordered(candidate, certificates), key);
            }
        }
        throw new IOException("the key does not belong to the certificate");
    }

    /** Reads what {@link #pem} has written. */
    public static Identity parse(String pem) throws IOException {
        byte[] bytes = pem.getBytes(StandardCharsets.UTF_8);
        return of(Pem.certificates(bytes), PrivateKeys.read(bytes, ""));
    }

    private static List<X509Certificate> ordered(X509Certificate leaf, List<X509Certificate> all) {
        List<X509Certificate> chain = new ArrayList<>();
        for (Optional<X509Certificate> next = Optional.of(leaf); next.isPresent(); ) {
            chain.add(next.get());
            X500Principal issuer = next.get().getIssuerX500Principal();
            next = all.stream().filter(other -> !chain.contains(other) && other.getSubjectX500Principal().equals(issuer))
                    .findFirst();
        }
        return chain;
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    public X509Certificate[] chainArray() {
        return chain.toArray(X509Certificate[]::new);
    }

    /** Whether the whole chain is valid then. */
    public boolean isValidAt(Instant time) {
        return chain.stream().noneMatch(
                one -> time.isBefore(one.getNotBefore().toInstant()) || time.isAfter(one.getNotAfter().toInstant()));
    }

    /** The chain and the key in one text, so that one rename replaces both. */
    public String pem() {
        return Pem.of(chain) + Pem.of(key);
    }

    /** Without the key. */
    @Override
    public String toString() {
        return "Identity" + Certificates.names(certificate());
    }
}
