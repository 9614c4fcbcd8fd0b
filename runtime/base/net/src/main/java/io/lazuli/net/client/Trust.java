package io.lazuli.net.client;

import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.certificate.Pem;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Whom a client trusts: the JVM's roots, given ones, and those in some files. Nothing is read before the first handshake, and a
 * file is read again when it has changed. Any thread.
 */
public final class Trust extends X509ExtendedTrustManager {

    public static final Trust PUBLIC_ROOTS = new Trust(List.of());

    private final List<Path> files;
    private final List<X509Certificate> given;
    private List<X509Certificate> added = List.of();
    private X509ExtendedTrustManager manager;

    /** @param files of certificates, as PEM or DER */
    public Trust(List<Path> files) {
        this(files, List.of());
    }

    private Trust(List<Path> files, List<X509Certificate> given) {
        this.files = List.copyOf(files);
        this.given = given;
    }

    /** The same and one file more. */
    public Trust and(Optional<Path> file) {
        return file.isEmpty() ? this : new Trust(Stream.concat(files.stream(), file.stream()).distinct().toList(), given);
    }

    /** The same and these roots. */
    public Trust andRoots(List<X509Certificate> roots) {
        return new Trust(files, Stream.concat(given.stream(), roots.stream()).toList());
    }

    /** All roots as they are now, for a client that takes no trust manager. */
    public List<X509Certificate> roots() throws IOException {
        List<X509Certificate> roots = new ArrayList<>(List.of(KeyStores.trustingDefaults().getAcceptedIssuers()));
        roots.addAll(given);
        for (Path file : files) {
            roots.addAll(Pem.certificatesOf(file));
        }
        return roots;
    }

    boolean addsRoots() {
        return !files.isEmpty() || !given.isEmpty();
    }

    private interface Check {
        void run(X509ExtendedTrustManager manager) throws CertificateException;
    }

    /** A file that cannot be read takes no trust away, and is named if the check fails. */
    private void check(Check check) throws CertificateException {
        List<X509Certificate> read = new ArrayList<>(given);
        List<String> problems = new ArrayList<>();
        for (Path file : files) {
            try {
                read.addAll(Pem.certificatesOf(file));
            } catch (IOException e) {
                problems.add(e.getMessage());
            }
        }
        try {
            check.run(managerOf(read, problems.isEmpty()));
        } catch (CertificateException e) {
            throw problems.isEmpty() ? e : new CertificateException(e.getMessage() + "; " + String.join("; ", problems), e);
        }
    }

    private synchronized X509ExtendedTrustManager managerOf(List<X509Certificate> read, boolean complete) {
        if (manager == null || complete && !read.equals(added)) {
            X509ExtendedTrustManager defaults = KeyStores.trustingDefaults();
            added = read;
            manager = read.isEmpty() ? defaults
                    : KeyStores.trusting(Stream.concat(read.stream(), Stream.of(defaults.getAcceptedIssuers())).toList());
        }
        return manager;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(roots -> roots.checkServerTrusted(chain, authType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        check(roots -> roots.checkServerTrusted(chain, authType, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        check(roots -> roots.checkServerTrusted(chain, authType, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("only servers are checked here");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
