package io.lazuli.net.certificate;

import io.lazuli.kernel.HostPort;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * What an invited machine needs: where the cloud is, how to recognise it, and the secret that admits it. It is one word, which
 * no shell changes.
 *
 * <pre>lazuli-join-BASE64URL(version, secret, pin, "host:port,host:port", CRC-32C)</pre>
 *
 * @param secret {@link #SECRET_BYTES} in hexadecimal
 * @param pin the SHA-256 of the issuing CA's certificate, in hexadecimal
 * @param endpoints of management APIs
 */
public record JoinToken(String secret, String pin, List<HostPort> endpoints) {

    public static final String PREFIX = "lazuli-join-";
    public static final int SECRET_BYTES = 20;

    private static final byte VERSION = 1;
    private static final int PIN_BYTES = 32;
    private static final int HEAD_BYTES = 1 + SECRET_BYTES + PIN_BYTES;
    private static final int MAX_CHARS = 4_096;
    /** Mail and terminals break long lines, and people copy quotes too. */
    private static final Pattern NOISE = Pattern.compile("[\\s\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}'\"`\\\\]");

    public JoinToken {
        endpoints = List.copyOf(endpoints);
    }

    /** The pin of a certificate. */
    public static String pinOf(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the certificate cannot be encoded", e);
        }
    }

    /**
     * Reads a token, also at the end of a whole command line.
     *
     * @throws IllegalArgumentException with a message for people, which quotes nothing of the text
     */
    public static JoinToken parse(String text) {
        String word = text.length() > MAX_CHARS ? "" : NOISE.matcher(text).replaceAll("");
        int start = word.indexOf(PREFIX);
        if (start < 0) {
            throw new IllegalArgumentException("a token for joining begins with " + PREFIX + "; 'lazuli node invite' makes one");
        }
        IllegalArgumentException damaged =
                new IllegalArgumentException("this token is not complete, or has wrong characters; copy it again");
        String encoded = word.substring(start + PREFIX.length());
        if (!encoded.matches("[\\w-]*") || encoded.length() % 4 == 1) {
            throw damaged;
        }
        byte[] bytes = Base64.getUrlDecoder().decode(encoded);
        int end = bytes.length - Integer.BYTES;
        if (end <= HEAD_BYTES || ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes)) {
            throw damaged;
        }
        if (bytes[0] != VERSION) {
            throw new IllegalArgumentException("a newer Lazuli has made this token; install the cloud's version");
        }
        HexFormat hex = HexFormat.of();
        String endpoints = new String(bytes, HEAD_BYTES, end - HEAD_BYTES, StandardCharsets.UTF_8);
        return new JoinToken(hex.formatHex(bytes, 1, 1 + SECRET_BYTES), hex.formatHex(bytes, 1 + SECRET_BYTES, HEAD_BYTES),
                Stream.of(endpoints.split(",", -1)).map(HostPort::parse).toList());
    }

    /** What {@link #parse} reads. */
    public String text() {
        byte[] addresses =
                endpoints.stream().map(HostPort::toString).collect(Collectors.joining(",")).getBytes(StandardCharsets.UTF_8);
        byte[] bytes = new byte[HEAD_BYTES + addresses.length + Integer.BYTES];
        ByteBuffer written = ByteBuffer.wrap(bytes).put(VERSION).put(HexFormat.of().parseHex(secret + pin)).put(addresses);
        written.putInt(checksum(bytes));
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static int checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, bytes.length - Integer.BYTES);
        return (int) checksum.getValue();
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "JoinToken" + endpoints;
    }
}
