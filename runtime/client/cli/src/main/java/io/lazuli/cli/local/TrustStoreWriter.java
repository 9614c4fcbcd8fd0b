package io.lazuli.cli.local;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collections;

/**
 * Writes the system's certificate authorities in the form that Java reads. The Debian package runs it, because Debian's
 * own tool needs another Java on the path.
 */
public final class TrustStoreWriter {

    /** Java reads the certificates of this format without a password. */
    private static final String FORMAT = "JKS";
    /** The usual one. It guards nothing. */
    private static final String PASSWORD = "changeit";
    /** Debian's tool gives this prefix to its copies of the system's certificates. They may be outdated. */
    private static final String COPIED_BY_DEBIAN = "debian:";

    private TrustStoreWriter() {}

    /** The arguments are those of {@link #write}. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        write(Path.of(arguments[0]), Path.of(arguments[1]), Path.of(arguments[2]));
    }

    /**
     * @param bundle the system's certificates, as PEM; empty if it trusts nobody
     * @param otherJavas their trust store, if it exists: what somebody has added to it is trusted, too
     */
    static void write(Path bundle, Path otherJavas, Path target) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(FORMAT);
        store.load(null, null);
        try (InputStream in = Files.newInputStream(bundle)) {
            for (Certificate certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("system:" + store.size(), certificate);
            }
        }
        if (Files.exists(otherJavas)) {
            KeyStore other = KeyStore.getInstance(otherJavas.toFile(), (char[]) null);
            for (String alias : Collections.list(other.aliases())) {
                if (other.isCertificateEntry(alias) && !alias.startsWith(COPIED_BY_DEBIAN)) {
                    store.setCertificateEntry("java:" + alias, other.getCertificate(alias));
                }
            }
        }
        Path fresh = target.resolveSibling(target.getFileName() + ".new");
        try (OutputStream out = Files.newOutputStream(fresh)) {
            store.store(out, PASSWORD.toCharArray());
        }
        DurableFiles.moveInto(fresh, target);
    }
}
