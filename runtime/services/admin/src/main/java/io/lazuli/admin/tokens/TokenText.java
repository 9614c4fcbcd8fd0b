package io.lazuli.admin.tokens;

import io.lazuli.api.access.AccessApi;
import io.lazuli.kernel.files.Sha256;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** What the holder of a named token sends: a prefix and 256 random bits. Nobody can guess those, so a fast hash is enough. */
public final class TokenText {

    private static final int SECRET_BYTES = 32;
    private static final Pattern WHOLE = Pattern.compile(AccessApi.TOKEN_PREFIX + "[0-9a-f]{" + 2 * SECRET_BYTES + "}");
    private static final Pattern PART = Pattern.compile(AccessApi.TOKEN_PREFIX + "[0-9a-f]{8,}|eyJ[\\w-]{16}[\\w.-]*");
    /** How JSON begins in Base64, with or without white space after its brace. */
    private static final Pattern OF_ISSUER = Pattern.compile("(?s)eyJ.*|e[wy][\\w-]++\\.[^.]*+\\..*");
    private static final Pattern SIGNED = Pattern.compile("e[\\w-]++\\.[\\w-]++\\.[\\w-]{64,}+");

    private TokenText() {}

    static String random(RandomGenerator random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return AccessApi.TOKEN_PREFIX + HexFormat.of().formatHex(secret);
    }

    /** Whether the text is meant as a named token. It may be damaged. */
    public static boolean isMeant(String text) {
        return text.startsWith(AccessApi.TOKEN_PREFIX);
    }

    public static boolean isWhole(String text) {
        return WHOLE.matcher(text).matches();
    }

    /** Whether the text is meant as a JWT. It may be damaged. */
    public static boolean isOfIssuer(String text) {
        return OF_ISSUER.matcher(text).matches();
    }

    /** Whether the text has the form of a named token or of a signed JWT. Then it is no guess of a configured token. */
    public static boolean isUnguessable(String text) {
        return isWhole(text) || isOfIssuer(text) && SIGNED.matcher(text).matches();
    }

    /** Replaces all that looks like a named token or a JWT, or like the start of one. */
    public static String masked(String text) {
        return PART.matcher(text).replaceAll("***");
    }

    /** SHA-256, in hex. */
    public static String hash(String text) {
        return Sha256.of(text);
    }
}
