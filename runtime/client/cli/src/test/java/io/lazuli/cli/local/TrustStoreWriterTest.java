package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustStoreWriterTest {

    @TempDir
    private Path directory;

    @Test
    void javaTrustsWhatTheSystemTrustsWithoutAnotherJava() throws Exception {
        List<Certificate> some = trustedBy(null);
        assertEquals(Set.of(some.get(0), some.get(1)), written(some.get(0), some.get(1)));
        assertEquals(Set.of(some.get(1)), written(some.get(1)));
    }

    @Test
    void whatWasAddedForOtherJavasIsTrustedButNotWhatTheSystemHasDropped() throws Exception {
        List<Certificate> some = trustedBy(null);
        KeyStore other = KeyStore.getInstance("JKS");
        other.load(null, null);
        other.setCertificateEntry("company", some.get(1));
        other.setCertificateEntry("debian:dropped.pem", some.get(2));
        try (OutputStream out = Files.newOutputStream(directory.resolve("other"))) {
            other.store(out, "secret".toCharArray());
        }
        assertEquals(Set.of(some.get(0), some.get(1)), written(some.get(0)));
    }

    private Set<Certificate> written(Certificate... system) throws Exception {
        StringBuilder pem = new StringBuilder();
        for (Certificate certificate : system) {
            pem.append("-----BEGIN CERTIFICATE-----\n").append(Base64.getMimeEncoder().encodeToString(certificate.getEncoded()))
                    .append("\n-----END CERTIFICATE-----\n");
        }
        Path target = directory.resolve("cacerts");
        TrustStoreWriter.write(Files.writeString(directory.resolve("bundle"), pem), directory.resolve("other"), target);
        return Set.copyOf(trustedBy(KeyStore.getInstance(target.toFile(), (char[]) null)));
    }

    /** @param store null for that of the JDK */
    private static List<Certificate> trustedBy(KeyStore store) throws Exception {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }
}
