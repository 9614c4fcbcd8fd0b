package io.lazuli.net.certificate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where a certificate and its key are.
 *
 * @param certificate PEM with the chain, DER, or PKCS#12 with the key too
 * @param key may be the same file
 * @param password of the key or of PKCS#12; may be empty
 */
public record IdentityFiles(Path certificate, Path key, String password) {

    /** One file with both, without a password. */
    public IdentityFiles(Path both) {
        this(both, both, "");
    }

    /** @throws IOException whose message names the file and the cause */
    public Identity read() throws IOException {
        byte[] certificateBytes = Pem.read(certificate);
        byte[] keyBytes = key.equals(certificate) ? certificateBytes : Pem.read(key);
        String culprit = certificate.toString();
        try {
            if (key.equals(certificate) && !Pem.isPem(certificateBytes)) {
                return ofPkcs12(certificateBytes);
            }
            List<X509Certificate> certificates = Pem.certificates(certificateBytes);
            culprit = key.toString();
            PrivateKey privateKey = PrivateKeys.read(keyBytes, password);
            culprit = toString();
            return Identity.of(certificates, privateKey);
        } catch (IOException e) {
            throw new IOException(culprit + " cannot be used: " + e.getMessage(), e);
        }
    }

    private Identity ofPkcs12(byte[] bytes) throws IOException {
        KeyStore store;
        try {
            store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(bytes), password.toCharArray());
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException(e.getCause() instanceof UnrecoverableKeyException ? "the password does not open it"
                    : "it is neither PEM nor PKCS#12", e);
        }
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.getKey(alias, password.toCharArray()) instanceof PrivateKey found
                        && store.getCertificateChain(alias) != null) {
                    return Identity.of(Stream.of(store.getCertificateChain(alias)).map(X509Certificate.class::cast).toList(),
                            found);
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("the password does not open its key", e);
        }
        throw new IOException("it holds no key with a certificate");
    }

    public List<Path> files() {
        return Stream.of(certificate, key).distinct().toList();
    }

    /** Without the password. */
    @Override
    public String toString() {
        return key.equals(certificate) ? certificate.toString() : certificate + " with " + key;
    }
}
