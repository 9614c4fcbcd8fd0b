package io.lazuli.samples.teamsite.shares;

import io.lazuli.samples.teamsite.base.Refusal;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.springframework.stereotype.Service;

/** Hashes the passwords of links slowly. A hash has its rounds, its salt and its digest. */
@Service
final class Passwords {

    private static final int ROUNDS = 600_000;
    private static final int SECRET_BYTES = 24;
    private static final int DIGEST_BITS = 256;
    private static final int MAX_AT_ONCE = 2;

    private final SecureRandom random = new SecureRandom();
    private final Semaphore places = new Semaphore(MAX_AT_ONCE);

    /** A text that nobody can guess, for addresses and cookies. */
    String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }

    String hash(String password) {
        return hash(password, ROUNDS, secret());
    }

    boolean matches(String password, String hash) {
        String[] parts = hash.split(":", -1);
        return areEqual(hash(password, Integer.parseInt(parts[0]), parts[1]), hash);
    }

    /** Its time does not tell where they differ. */
    static boolean areEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    /** Keeps outsiders from using up the processors. */
    <T> T withPlace(Supplier<T> work) {
        if (!places.tryAcquire()) {
            throw Refusal.busy("This server checks " + MAX_AT_ONCE + " passwords at a time.");
        }
        try {
            return work.get();
        } finally {
            places.release();
        }
    }

    private static String hash(String password, int rounds, String salt) {
        try {
            return rounds + ":" + salt + ":"
                    + Base64.getEncoder().encodeToString(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(Normalizer.normalize(password, Normalizer.Form.NFC).toCharArray(),
                            salt.getBytes(StandardCharsets.UTF_8), rounds, DIGEST_BITS)).getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
