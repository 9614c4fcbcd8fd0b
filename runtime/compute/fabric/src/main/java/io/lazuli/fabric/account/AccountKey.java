package io.lazuli.fabric.account;

import io.lazuli.service.keys.Keyring;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.random.RandomGenerator;

/**
 * A secret that signs for a storage account: {@value #BYTES} random bytes. A type of its own, so that no log shows it.
 *
 * @param base64 of the bytes; or what the cloud's {@link Keyring} has made of that
 */
public record AccountKey(String base64) {

    public static final int BYTES = 64;

    /** @throws IllegalArgumentException if the text is not Base64 of {@value #BYTES} bytes; the message does not repeat it */
    public AccountKey {
        if (!Keyring.isSealed(base64)) {
            requireClear(base64);
        }
    }

    private static void requireClear(String base64) {
        int length;
        try {
            length = Base64.getDecoder().decode(base64).length;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("an account key must be Base64");
        }
        if (length != BYTES) {
            throw new IllegalArgumentException("an account key has " + BYTES + " bytes, not " + length);
        }
    }

    /** @param random cryptographically strong */
    public static AccountKey random(RandomGenerator random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return new AccountKey(Base64.getEncoder().encodeToString(bytes));
    }

    /** This clear key with its first eight bytes replaced. 448 random bits remain. */
    AccountKey marked(long mark) {
        byte[] bytes = ByteBuffer.wrap(Base64.getDecoder().decode(base64)).putLong(mark).array();
        return new AccountKey(Base64.getEncoder().encodeToString(bytes));
    }

    boolean hasMark(long mark) {
        return !isSealed() && equals(marked(mark));
    }

    public boolean isSealed() {
        return Keyring.isSealed(base64);
    }

    /** Without the key. */
    @Override
    public String toString() {
        return "AccountKey";
    }
}
