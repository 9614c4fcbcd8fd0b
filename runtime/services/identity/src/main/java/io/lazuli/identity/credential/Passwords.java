package io.lazuli.identity.credential;

import com.nulabinc.zxcvbn.Zxcvbn;
import io.lazuli.api.ApiException;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.Randoms;
import java.lang.ref.SoftReference;
import java.text.Normalizer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/** Hashes passwords with Argon2id, a few at a time. A hash names its own costs, in the usual text form. It blocks. */
public final class Passwords {

    /** The least that OWASP advises. */
    private static final int MEMORY_KIB = 19 << 10;
    private static final int PASSES = 2;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final int MAX_WAITING = 32;
    private static final Pattern HASH = Pattern.compile("\\$argon2id\\$v=19\\$m=([0-9]{1,6}),t=([0-9]{1,2}),p=1\\$(.+)\\$(.+)");
    /** Of zxcvbn. It means a million guesses or more. */
    private static final int MIN_SCORE = 2;
    /** The time of an estimate grows faster than the square of the length. */
    private static final int MAX_JUDGED_LENGTH = 64;

    /** Its word lists are large, and new passwords are rare. */
    private static SoftReference<Zxcvbn> estimator = new SoftReference<>(null);

    private final Randoms randoms;
    private final Semaphore admitted = new Semaphore(MAX_WAITING);
    /** Half of the cores stay free for all else. */
    private final Semaphore running = new Semaphore(Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4), true);

    public Passwords(Randoms randoms) {
        this.randoms = randoms;
    }

    /** Why a user must not choose it, as a sentence without its full stop. */
    public static Optional<String> objection(String password, String userName) {
        int length = password.codePointCount(0, password.length());
        if (length < UserApi.MIN_PASSWORD_LENGTH || length > UserApi.MAX_PASSWORD_LENGTH) {
            return Optional.of(
                    "a password has " + UserApi.MIN_PASSWORD_LENGTH + " to " + UserApi.MAX_PASSWORD_LENGTH + " characters");
        }
        return password.equalsIgnoreCase(userName) || password.codePoints().distinct().count() < 3
                || length <= MAX_JUDGED_LENGTH && isCommon(password, userName)
                ? Optional.of("this password is too easy to guess") : Optional.empty();
    }

    private static synchronized boolean isCommon(String password, String userName) {
        Zxcvbn known = estimator.get();
        if (known == null) {
            known = new Zxcvbn();
            estimator = new SoftReference<>(known);
        }
        return known.measure(password, List.of(userName, "lazuli")).getScore() < MIN_SCORE;
    }

    /** @throws ApiException 503 if too many wait */
    public String hash(String password) {
        byte[] salt = randoms.bytes(SALT_BYTES);
        return "$argon2id$v=19$m=" + MEMORY_KIB + ",t=" + PASSES + ",p=1$" + base64(salt) + "$"
                + compute(password, salt, MEMORY_KIB, PASSES);
    }

    /**
     * Without a hash it takes as long as with one, so the time does not tell who has an account.
     *
     * @throws ApiException 503 if too many wait
     */
    public boolean matches(String password, Optional<String> hash) {
        Matcher parts = HASH.matcher(hash.orElse(""));
        if (!parts.matches()) {
            compute(password, new byte[SALT_BYTES], MEMORY_KIB, PASSES);
            return false;
        }
        return Randoms.same(parts.group(4), compute(password, Base64.getDecoder().decode(parts.group(3)),
                Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))));
    }

    private String compute(String password, byte[] salt, int memoryKib, int passes) {
        if (!admitted.tryAcquire()) {
            throw ApiException.busy(MAX_WAITING + " passwords wait for their check");
        }
        running.acquireUninterruptibly();
        try {
            Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
            argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id).withVersion(Argon2Parameters.ARGON2_VERSION_13)
                    .withMemoryAsKB(memoryKib).withIterations(passes).withParallelism(1).withSalt(salt).build());
            byte[] hash = new byte[HASH_BYTES];
            // Keyboards compose the same letter in different ways.
            argon2.generateBytes(FencedRows.bytes(Normalizer.normalize(password, Normalizer.Form.NFKC)), hash);
            return base64(hash);
        } finally {
            running.release();
            admitted.release();
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().withoutPadding().encodeToString(bytes);
    }
}
