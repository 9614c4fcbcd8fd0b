package io.lazuli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.TransferJson;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts the secrets of one generation with AES-256-GCM. The key comes from a passphrase. Any thread. */
final class SecretBox {

    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int KEY_BITS = 256;
    private static final String CHECK = "check";
    private static final SecureRandom RANDOM = new SecureRandom();

    /**
     * What a manifest says of the key.
     *
     * @param salt Base64
     * @param check an empty text, encrypted; tells a wrong passphrase
     */
    record Encryption(String cipher, String keyDerivation, int iterations, String salt, String check) {}

    private final SecretKey key;
    private final int iterations;
    private final byte[] salt;

    private SecretBox(String passphrase, int iterations, byte[] salt) {
        if (passphrase.isEmpty()) {
            throw new BackupException(Reason.FAILED, "the passphrase is empty");
        }
        // Systems differ in how they spell letters with accents.
        char[] letters = Normalizer.normalize(passphrase, Normalizer.Form.NFC).toCharArray();
        try {
            this.key = new SecretKeySpec(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(letters, salt, iterations, KEY_BITS)).getEncoded(), "AES");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has PBKDF2", e);
        }
        this.iterations = iterations;
        this.salt = salt;
    }

    static SecretBox create(String passphrase, int iterations) {
        return new SecretBox(passphrase, iterations, random(SALT_BYTES));
    }

    /** Refuses a wrong passphrase. */
    static SecretBox open(String passphrase, Encryption encryption) {
        SecretBox box = new SecretBox(passphrase, encryption.iterations(), Base64.getDecoder().decode(encryption.salt()));
        box.decrypt(encryption.check(), CHECK);
        return box;
    }

    Encryption encryption() {
        return new Encryption(
                "AES-256-GCM", "PBKDF2-HMAC-SHA256", iterations, Base64.getEncoder().encodeToString(salt),
                encrypt(new byte[0], CHECK));
    }

    String encrypt(Item item) {
        return encrypt(TransferJson.bytes(item.secrets()), StoredItem.keyOf(item));
    }

    ObjectNode decrypt(StoredItem stored) {
        return (ObjectNode) TransferJson.parse(decrypt(stored.encryptedSecrets(), StoredItem.keyOf(stored.item())));
    }

    private String encrypt(byte[] plain, String owner) {
        byte[] nonce = random(NONCE_BYTES);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, nonce, owner).doFinal(plain);
            return Base64.getEncoder()
                    .encodeToString(ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    private byte[] decrypt(String text, String owner) {
        byte[] bytes = Base64.getDecoder().decode(text);
        try {
            return cipher(Cipher.DECRYPT_MODE, bytes, owner).doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES);
        } catch (AEADBadTagException e) {
            throw new BackupException(Reason.FAILED, "the passphrase is not the one that this backup was made with");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    private Cipher cipher(int mode, byte[] startsWithNonce, String owner) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, startsWithNonce, 0, NONCE_BYTES));
        cipher.updateAAD(owner.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private static byte[] random(int lengthBytes) {
        byte[] bytes = new byte[lengthBytes];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
