package io.lazuli.database.model;

import java.util.IllformedLocaleException;
import java.util.Locale;
import java.util.stream.Stream;

/** The locales of databases: {@link #C}, {@link #UNICODE}, or the tag of a language, such as {@code de-DE}. */
public final class DatabaseLocale {

    /** It knows only the letters of ASCII, and sorts by code point. */
    public static final String C = "C";
    /** It knows all letters, and sorts by code point. */
    public static final String UNICODE = "C.UTF-8";

    private static final int MAX_CHARS = 64;

    private DatabaseLocale() {}

    /**
     * Gives the normal form. It takes any letter case, and the names of POSIX too, such as {@code de_DE.utf8}.
     *
     * @throws DatabaseException if it names no known language. ICU would take such a tag silently
     */
    public static String parse(String text) {
        String bare = text.strip().replaceFirst("(?i)\\.utf-?8$", "");
        if (bare.equalsIgnoreCase(C) || bare.equalsIgnoreCase("POSIX")) {
            return bare.equals(text.strip()) ? C : UNICODE;
        }
        String problem = "is no known language";
        try {
            Locale locale = new Locale.Builder().setLanguageTag(bare.replace('_', '-')).build();
            if (bare.length() <= MAX_CHARS && isKnown(locale)) {
                return locale.toLanguageTag();
            }
        } catch (IllformedLocaleException e) {
            problem = "is no tag of a language";
        }
        throw new DatabaseException(DatabaseException.Reason.INVALID, "the locale '" + text + "' " + problem
                + "; give one such as de-DE, or " + UNICODE + " or " + C + ". The encoding is always UTF-8");
    }

    private static boolean isKnown(Locale locale) {
        return Stream.of(Locale.getISOLanguages()).anyMatch(locale.getLanguage()::equals) || Locale.availableLocales()
                .anyMatch(known -> !known.getLanguage().isEmpty() && known.getLanguage().equals(locale.getLanguage()));
    }

    /** Whether it sorts as a language does. */
    public static boolean isLanguage(String locale) {
        return !locale.equals(C) && !locale.equals(UNICODE);
    }
}
