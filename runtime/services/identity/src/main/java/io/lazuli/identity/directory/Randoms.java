package io.lazuli.identity.directory;

import io.lazuli.kernel.files.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Random texts and digests. The generator must be secure, and serve any thread. */
public record Randoms(RandomGenerator generator) {

    private static final int SECRET_BYTES = 32;

    public byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        generator.nextBytes(bytes);
        return bytes;
    }

    /** 256 bits in 43 characters that need no escaping. */
    public String secret() {
        return base64Url(bytes(SECRET_BYTES));
    }

    public String guid() {
        return guidOf(secret());
    }

    public long number() {
        return generator.nextLong();
    }

    /** The same text gives the same GUID. It is of version 8, from SHA-256, because people choose some of these texts. */
    public static String guidOf(String text) {
        ByteBuffer digest = ByteBuffer.wrap(Sha256.bytesOf(text));
        return new UUID(digest.getLong() & ~0xF000L | 0x8000L, digest.getLong() >>> 2 | Long.MIN_VALUE).toString();
    }

    /** SHA-256 in the form of PKCE. That is enough to store a {@link #secret}, which nobody can guess. */
    public static String digest(String text) {
        return base64Url(Sha256.bytesOf(text));
    }

    /** It takes the same time wherever they differ. */
    public static boolean same(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    public static String base64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
