package io.lazuli.identity.device;

import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The form of a device password: five groups of four small letters, which are 90 random bits. Pure. */
final class PasswordText {

    /** Without those that look like digits or like each other. */
    private static final String ALPHABET = "abcdefghjkmnpqrstuvwxyz";
    private static final int LETTERS = 20;
    private static final int GROUP = 4;
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Z}\\p{Pd}]");
    private static final Pattern WHOLE = Pattern.compile("[" + ALPHABET + "]{" + LETTERS + "}");

    private PasswordText() {}

    static String generate(RandomGenerator random) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < LETTERS; i++) {
            text.append(i > 0 && i % GROUP == 0 ? "-" : "").append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return text.toString();
    }

    /** Phones add capitals and spaces, so only the letters count. It is empty for what cannot be a device password. */
    static Optional<String> lettersOf(String typed) {
        return Optional.of(SEPARATORS.matcher(typed).replaceAll("").toLowerCase(Locale.ROOT)).filter(WHOLE.asMatchPredicate());
    }
}
