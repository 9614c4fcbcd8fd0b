package io.lazuli.identity.credential;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.Urls;
import java.security.InvalidKeyException;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/** One-time codes by RFC 6238, as authenticator apps make them: six digits for 30 s. A seed is in Base32. Pure. */
public final class Totp {

    private static final int SEED_BYTES = 20;
    private static final TimeBasedOneTimePasswordGenerator GENERATOR = new TimeBasedOneTimePasswordGenerator();
    static final long STEP_MILLIS = GENERATOR.getTimeStep().toMillis();

    private Totp() {}

    public static String newSeed(Randoms randoms) {
        return Base32.toBase32String(randoms.bytes(SEED_BYTES));
    }

    /** What an app reads from a QR code. */
    public static String uri(String seed, String issuer, String userName) {
        return Urls.with("otpauth://totp/" + Urls.encoded(issuer) + ":" + Urls.encoded(userName),
                Map.of("secret", seed, "issuer", issuer));
    }

    public static String code(String seed, long atMillis) {
        try {
            return GENERATOR.generateOneTimePasswordString(new SecretKeySpec(Base32.decode(seed), GENERATOR.getAlgorithm()),
                    Instant.ofEpochMilli(atMillis), Locale.ROOT);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("HMAC takes every key", e);
        }
    }

    /** The number of the step whose code was typed. The steps before and after the present one count too. */
    static Optional<Long> stepOf(String seed, String typed, long nowMillis) {
        String digits = Normalizer.normalize(typed, Normalizer.Form.NFKC).replaceAll("[\\s-]", "");
        return Stream.of(1, 0, -1).map(offset -> nowMillis / STEP_MILLIS + offset)
                .filter(step -> Randoms.same(code(seed, step * STEP_MILLIS), digits)).findFirst();
    }
}
