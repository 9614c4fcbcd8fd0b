package io.lazuli.net.certificate;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Turns certificates and keys into what the JDK's TLS takes. */
public final class KeyStores {

    /** Java reads the certificates of this format without a password, and it is quick. */
    private static final String FORMAT = "JKS";
    /** The usual one. It guards nothing. */
    private static final char[] PASSWORD = "changeit".toCharArray();

    private KeyStores() {}

    /** Checks chains against these roots. */
    public static X509ExtendedTrustManager trusting(Collection<X509Certificate> roots) {
        return trustManager(storeOf(roots));
    }

    /** Checks chains against the roots that this JVM trusts by default. */
    public static X509ExtendedTrustManager trustingDefaults() {
        return trustManager(null);
    }

    /** The content of a file for {@code javax.net.ssl.trustStore}. */
    public static byte[] fileOf(Collection<X509Certificate> roots) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            storeOf(roots).store(bytes, PASSWORD);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        return bytes.toByteArray();
    }

    /** The certificates of such a file. */
    public static List<X509Certificate> rootsOf(Path file) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(file.toFile(), (char[]) null);
            List<X509Certificate> roots = new ArrayList<>();
            for (String alias : Collections.list(store.aliases())) {
                if (store.getCertificate(alias) instanceof X509Certificate root) {
                    roots.add(root);
                }
            }
            return roots;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** @param own what this end presents, if anything */
    public static SSLContext context(Optional<Identity> own, TrustManager trust) {
        try {
            KeyManager[] keys = new KeyManager[0];
            if (own.isPresent()) {
                KeyStore store = storeOf(List.of());
                store.setKeyEntry("own", own.get().key(), PASSWORD, own.get().chainArray());
                KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
                factory.init(store, PASSWORD);
                keys = factory.getKeyManagers();
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    private static X509ExtendedTrustManager trustManager(KeyStore roots) {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(roots);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the trusted certificates cannot be read: " + e.getMessage(), e);
        }
    }

    private static KeyStore storeOf(Collection<X509Certificate> roots) {
        try {
            KeyStore store = KeyStore.getInstance(FORMAT);
            store.load(null, null);
            for (X509Certificate root : roots) {
                store.setCertificateEntry("root-" + store.size(), root);
            }
            return store;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has this format", e);
        }
    }
}
