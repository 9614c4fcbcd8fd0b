package io.lazuli.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a self-signed certificate that has ended. */
class CertificateProbeTest {

    private static final String PASSWORD = "of-this-test";

    @TempDir
    private static Path files;
    private static KeyStore keys;
    private static X509Certificate certificate;

    @BeforeAll
    static void makeCertificate() throws IOException, InterruptedException, GeneralSecurityException {
        Path store = files.resolve("keys.p12");
        Process keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", "proxy",
                "-keyalg", "EC", "-dname", "CN=proxy", "-startdate", "-20d", "-validity", "10", "-keystore", store.toString(),
                "-storepass", PASSWORD).redirectErrorStream(true).start();
        String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, keytool.waitFor(), said);
        keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
        certificate = (X509Certificate) keys.getCertificate("proxy");
    }

    @Test
    void derAndPemBesideAKeyAreRead() throws IOException, GeneralSecurityException {
        String pem = "# own\n-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n-----BEGIN CERTIFICATE-----\r\n"
                + Base64.getMimeEncoder().encodeToString(certificate.getEncoded()) + "\r\n-----END CERTIFICATE-----\r\n";
        for (byte[] bytes : List.of(
                certificate.getEncoded(), pem.getBytes(StandardCharsets.UTF_8), pem.getBytes(StandardCharsets.UTF_16))) {
            Facts.Certificate read = read(Files.write(files.resolve("proxy.crt"), bytes).toString());
            assertEquals("", read.failure());
            assertEquals(certificate.getNotAfter().getTime(), read.notAfterMillis());
        }
    }

    @Test
    void whatIsNoCertificateSaysSo() throws IOException {
        assertEquals("there is no such file", read(files.resolve("none").toString()).failure());
        for (String text : List.of("", "hello")) {
            assertEquals("it holds no certificate as PEM or DER",
                    read(Files.writeString(files.resolve("text"), text).toString()).failure());
        }
    }

    @Test
    void aServersCertificateIsReadThoughTheHandshakeFails() throws IOException, GeneralSecurityException {
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 1);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.start();
        try {
            Facts.Certificate read = read("https://127.0.0.1:" + server.getAddress().getPort() + "/path");
            assertEquals("'CN=proxy'", read.subject(), read.failure());
            assertEquals(certificate.getNotAfter().getTime(), read.notAfterMillis());
            assertFalse(read.distrust().isEmpty());
        } finally {
            server.stop(0);
        }
    }

    private static Facts.Certificate read(String source) {
        return CertificateProbe.read(source, Trust.PUBLIC_ROOTS);
    }
}
