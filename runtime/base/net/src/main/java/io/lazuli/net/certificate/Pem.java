package io.lazuli.net.certificate;

import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.kernel.files.DiskProbe;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes PEM (RFC 7468). Text between the blocks is ignored, and so are line ends and indentation. */
public final class Pem {

    /** A bundle of all public roots has about 200 KiB. */
    static final int MAX_FILE_BYTES = 4 << 20;
    static final String CERTIFICATE = "CERTIFICATE";
    static final String PRIVATE_KEY = "PRIVATE KEY";

    private static final String BEGIN = "-----BEGIN ";
    private static final Pattern BLOCK = Pattern.compile(BEGIN + "([A-Z0-9 ]{1,40})-----(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final int LINE_CHARS = 64;

    /** @param body what stands between the two marker lines */
    record Block(String label, String body) {

        byte[] bytes() throws IOException {
            try {
                return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
            } catch (IllegalArgumentException e) {
                throw new IOException("its " + label + " is not Base64", e);
            }
        }

        String text() {
            return BEGIN + label + "-----\n" + body.strip().replaceAll("\\s*\\R\\s*", "\n") + "\n-----END " + label + "-----\n";
        }
    }

    private Pem() {}

    /**
     * The certificates of a PEM or DER file, at least one.
     *
     * @throws IOException whose message names the file and the cause
     */
    public static List<X509Certificate> certificatesOf(Path file) throws IOException {
        byte[] bytes = read(file);
        try {
            return certificates(bytes);
        } catch (IOException e) {
            throw new IOException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** The certificates of a text, at least one. */
    public static List<X509Certificate> parse(String text) throws IOException {
        return certificates(text.getBytes(StandardCharsets.UTF_8));
    }

    public static String of(Collection<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(block(CERTIFICATE, certificate.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IllegalArgumentException(e);
            }
        }
        return text.toString();
    }

    /** As PKCS#8, without a password. */
    public static String of(PrivateKey key) {
        return block(PRIVATE_KEY, key.getEncoded());
    }

    private static String block(String label, byte[] bytes) {
        return new Block(label, Base64.getMimeEncoder(LINE_CHARS, new byte[] {'\n'}).encodeToString(bytes)).text();
    }

    static byte[] read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist", e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + DiskProbe.reason(e), e);
        }
        if (bytes.length == 0 || bytes.length > MAX_FILE_BYTES) {
            throw new IOException(file + (bytes.length == 0 ? " is empty" : " has more than " + MAX_FILE_BYTES + " bytes"));
        }
        return bytes;
    }

    static boolean isPem(byte[] bytes) {
        return TextEncoding.decode(bytes).contains(BEGIN);
    }

    /** @throws IOException if a block has no end, as in a file that is half written */
    static List<Block> blocks(byte[] bytes) throws IOException {
        String text = TextEncoding.decode(bytes);
        List<Block> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(text);
        int end = 0;
        for (int begin = text.indexOf(BEGIN); begin >= 0; begin = text.indexOf(BEGIN, end)) {
            if (!block.region(begin, text.length()).lookingAt() || block.group(2).contains(BEGIN)) {
                throw new IOException("it ends within a PEM block");
            }
            blocks.add(new Block(block.group(1), block.group(2)));
            end = block.end();
        }
        String rest = text.substring(end).strip();
        if (!rest.isEmpty() && BEGIN.startsWith(rest)) {
            throw new IOException("it ends within a PEM block");
        }
        return blocks;
    }

    static List<X509Certificate> certificates(byte[] bytes) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            if (!isPem(bytes)) {
                return List.of(certificate(bytes));
            }
            for (Block block : blocks(bytes)) {
                if (block.label().endsWith(CERTIFICATE)) {
                    certificates.add(certificate(block.bytes()));
                }
            }
        } catch (CertificateException e) {
            throw new IOException(isPem(bytes) ? "a certificate in it is damaged" : "it is no certificate as PEM or DER", e);
        }
        if (certificates.isEmpty()) {
            throw new IOException("it holds no certificate");
        }
        return certificates;
    }

    private static X509Certificate certificate(byte[] der) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
    }
}
