package io.lazuli.cli.doctor;

import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.client.Trust;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;

/** Reads certificates from a file, or from the handshake of a server. No request is sent. */
final class CertificateProbe {

    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final int TIMEOUT_MILLIS = 15_000;
    private static final int HTTPS_PORT = 443;
    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    private CertificateProbe() {}

    static boolean isHttps(String source) {
        return source.toLowerCase(Locale.ROOT).startsWith("https://");
    }

    static Facts.Certificate read(String source, Trust trust) {
        try {
            return isHttps(source) ? ofServer(source, trust) : firstToEnd(source, ofFile(Path.of(source)), "");
        } catch (NoSuchFileException e) {
            return Facts.Certificate.unreadable(source, "there is no such file");
        } catch (UnknownHostException e) {
            return Facts.Certificate.unreadable(source, "the name is not known");
        } catch (IOException e) {
            return Facts.Certificate.unreadable(source, DiskProbe.reason(e));
        } catch (CertificateException e) {
            return Facts.Certificate.unreadable(source, "it holds no certificate as PEM or DER");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Facts.Certificate.unreadable(source, String.valueOf(e.getMessage()));
        }
    }

    /** A PEM file may also hold a key and comments, and may have been saved as UTF-16. */
    private static List<X509Certificate> ofFile(Path file) throws IOException, CertificateException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_FILE_BYTES);
        }
        String pem = PEM.matcher(new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "")).results()
                .map(MatchResult::group).collect(Collectors.joining("\n"));
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.isEmpty() ? bytes : pem.getBytes(StandardCharsets.ISO_8859_1)))
                .stream().map(X509Certificate.class::cast).toList();
    }

    private static Facts.Certificate ofServer(String source, Trust trust) throws IOException, GeneralSecurityException {
        URI uri = URI.create(source);
        if (uri.getHost() == null) {
            throw new IOException("the address names no host");
        }
        int port = uri.getPort() < 0 ? HTTPS_PORT : uri.getPort();
        Witness witness = new Witness(trust);
        SSLContext context = KeyStores.context(Optional.empty(), witness);
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(uri.getHost(), port), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, uri.getHost(), port, true)) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
                socket.startHandshake();
            }
            return firstToEnd(source, witness.chain, "");
        } catch (IOException e) {
            if (witness.chain.isEmpty()) {
                throw e;
            }
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return firstToEnd(source, witness.chain, String.valueOf(cause.getMessage()));
        }
    }

    private static Facts.Certificate firstToEnd(String source, List<X509Certificate> chain, String distrust)
            throws CertificateException {
        X509Certificate first = chain.stream().min(Comparator.comparing(X509Certificate::getNotAfter))
                .orElseThrow(CertificateException::new);
        return new Facts.Certificate(source, "'" + first.getSubjectX500Principal().getName() + "'",
                first.getNotBefore().getTime(), first.getNotAfter().getTime(), "", distrust);
    }

    /** Notes the server's chain, also one that is then refused. It trusts nothing that the JDK does not. */
    private static final class Witness implements X509TrustManager {

        private final X509TrustManager jdk;
        private List<X509Certificate> chain = List.of();

        Witness(X509TrustManager jdk) {
            this.jdk = jdk;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] presented, String authType) throws CertificateException {
            chain = List.of(presented);
            jdk.checkServerTrusted(presented, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] presented, String authType) throws CertificateException {
            jdk.checkClientTrusted(presented, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return jdk.getAcceptedIssuers();
        }
    }
}
