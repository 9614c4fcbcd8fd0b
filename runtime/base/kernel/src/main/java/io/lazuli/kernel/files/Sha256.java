package io.lazuli.kernel.files;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** SHA-256. A digest as text is in lower-case hex, and a text is hashed as UTF-8. */
public final class Sha256 {

    private Sha256() {}

    public static String of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    public static String of(byte[] bytes) {
        return of(bytes, 0, bytes.length);
    }

    public static String of(byte[] bytes, int offset, int lengthBytes) {
        MessageDigest sha256 = newDigest();
        sha256.update(bytes, offset, lengthBytes);
        return HexFormat.of().formatHex(sha256.digest());
    }

    /** The digest's 32 bytes. */
    public static byte[] bytesOf(String text) {
        return newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** For input that comes in parts. */
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** One of the four groups of 64 bits. */
    public static long word(String sha256, int index) {
        return HexFormat.fromHexDigitsToLong(sha256, 16 * index, 16 * index + 16);
    }
}
