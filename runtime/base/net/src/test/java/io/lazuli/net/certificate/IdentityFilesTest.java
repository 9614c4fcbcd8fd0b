package io.lazuli.net.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPoint;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files are those that {@code openssl} writes. */
@Needs(Prerequisite.OPENSSL)
class IdentityFilesTest {

    @TempDir
    static Path files;

    @BeforeAll
    static void write() throws Exception {
        openssl("req -x509 -newkey rsa:2048 -nodes -keyout rsa.key -out rsa.crt -subj /CN=rsa -addext subjectAltName=DNS:a.test");
        openssl("ecparam -name secp384r1 -genkey -out ec-sec1.key");
        openssl("req -x509 -key ec-sec1.key -out ec.crt -subj /CN=ec -addext subjectAltName=DNS:a.test");
        openssl("pkey -in rsa.key -traditional -out rsa-pkcs1.key");
        openssl("pkey -in rsa.key -traditional -aes256 -passout pass:secret -out rsa-pkcs1-locked.key");
        openssl("pkcs8 -topk8 -in ec-sec1.key -nocrypt -out ec.key");
        openssl("pkcs8 -topk8 -in ec-sec1.key -nocrypt -outform DER -out ec-key.der");
        openssl("x509 -in ec.crt -outform DER -out ec.der");
        openssl("pkcs8 -topk8 -in ec-sec1.key -passout pass:secret -out ec-locked.key");
        openssl("pkcs12 -export -in rsa.crt -inkey rsa.key -passout pass:secret -out rsa.p12");
        openssl("pkcs12 -export -in ec.crt -inkey ec.key -passout pass: -out ec.p12");
        openssl("pkcs12 -in rsa.p12 -passin pass:secret -nodes -out with-attributes.pem");
        openssl("req -x509 -newkey ed25519 -nodes -keyout ed.key -out ed.crt -subj /CN=ed");
        String both = Files.readString(files.resolve("ec-sec1.key")) + Files.readString(files.resolve("ec.crt"));
        Files.writeString(files.resolve("crlf.pem"), "\uFEFF" + both.replace("\n", "\r\n"));
        Files.writeString(files.resolve("utf-16.pem"), both, StandardCharsets.UTF_16);
        Files.writeString(files.resolve("indented.pem"), both.indent(4));
        Files.writeString(files.resolve("empty"), "");
        Files.writeString(files.resolve("text"), "no certificate");
    }

    @ParameterizedTest
    @CsvSource({
        "rsa.crt, rsa.key, ''", "rsa.crt, rsa-pkcs1.key, ''", "rsa.crt, rsa-pkcs1-locked.key, secret", "ec.crt, ec.key, ''",
        "ec.crt, ec-sec1.key, ''", "ec.crt, ec-locked.key, secret", "ec.der, ec-key.der, ''", "rsa.p12, rsa.p12, secret",
        "ec.p12, ec.p12, ''", "with-attributes.pem, with-attributes.pem, ''", "crlf.pem, crlf.pem, ''",
        "utf-16.pem, utf-16.pem, ''", "indented.pem, indented.pem, ''"})
    void everyUsualFormIsRead(String certificate, String key, String password) throws IOException {
        assertEquals(List.of("a.test"), Certificates.names(read(certificate, key, password).certificate()));
    }

    @ParameterizedTest
    @CsvSource({
        "rsa.crt, ec.key, '', the key does not belong", "rsa.crt, rsa.crt, '', holds no private key",
        "rsa.key, rsa.key, '', holds no certificate", "ec.crt, ec-locked.key, '', no password is set",
        "ec.crt, ec-locked.key, wrong, password does not open", "rsa.p12, rsa.p12, wrong, password does not open",
        "ed.crt, ed.key, '', no RSA or EC key", "empty, ec.key, '', empty is empty", "ec.crt, gone, '', gone does not exist",
        "text, text, '', neither PEM nor PKCS#12"})
    void whatCannotBeUsedIsNamedWithItsCause(String certificate, String key, String password, String cause) {
        String message = assertThrows(IOException.class, () -> read(certificate, key, password)).getMessage();
        assertTrue(message.contains(cause) && message.contains(files.toString()), message);
    }

    @Test
    void aChainIsPutInOrder() throws IOException {
        Issuer.Founded ca = Issuer.found(List.of(), Instant.now());
        Identity server = ca.issuer().issueToServer("a.test", Instant.now());
        Identity read = Identity.parse(Pem.of(server.key()) + Pem.of(List.of(ca.root())) + Pem.of(server.chain().reversed()));
        assertEquals(List.of(server.chain().get(0), server.chain().get(1), ca.root()), read.chain());
    }

    @Test
    void aFileThatIsCutOrDamagedAnywhereIsRefusedOrStillRight() throws IOException {
        Random random = new Random(TestSeed.get());
        Identity whole = Issuer.found(List.of(), Instant.now()).issuer().issueToServer("a.test", Instant.now());
        String pem = whole.pem();
        for (int i = 0; i < 300; i++) {
            String cut = pem.substring(0, random.nextInt(pem.strip().length()));
            assertThrows(IOException.class, () -> Identity.parse(cut), cut);
            StringBuilder damaged = new StringBuilder(pem);
            damaged.setCharAt(random.nextInt(pem.length()), (char) random.nextInt(128));
            try {
                assertEquals(pointOf(whole), pointOf(Identity.parse(damaged.toString())));
            } catch (IOException refused) {
                assertFalse(refused.getMessage().isBlank());
            }
        }
    }

    /** The JDK compares keys by their encoding, of which a few bits do not change the key. */
    private static ECPoint pointOf(Identity identity) {
        return ((ECPublicKey) identity.certificate().getPublicKey()).getW();
    }

    private static Identity read(String certificate, String key, String password) throws IOException {
        return new IdentityFiles(files.resolve(certificate), files.resolve(key), password).read();
    }

    private static void openssl(String arguments) throws Exception {
        Process openssl = new ProcessBuilder(("openssl " + arguments).split(" ")).directory(files.toFile())
                .redirectErrorStream(true).start();
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, openssl.waitFor(), output);
    }
}
