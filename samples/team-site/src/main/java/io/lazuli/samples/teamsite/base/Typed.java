package io.lazuli.samples.teamsite.base;

import java.text.Normalizer;
import java.util.regex.Pattern;

/** Makes what somebody has typed or uploaded fit for the database. Lengths are in characters. */
public final class Typed {

    /** PostgreSQL stores no NUL, and XML no other control character or half of a surrogate pair. */
    private static final Pattern UNSTORABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}&&[^\\n\\t]]");
    private static final Pattern LINE_END = Pattern.compile("\\R");
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");

    private Typed() {}

    public static String clean(String text) {
        String stored = UNSTORABLE.matcher(LINE_END.matcher(text).replaceAll("\n")).replaceAll("");
        return Normalizer.normalize(stored, Normalizer.Form.NFC).strip();
    }

    public static String oneLine(String text) {
        return SPACES.matcher(clean(text)).replaceAll(" ").strip();
    }

    /** Text of several lines, which may be empty. @throws Refusal if it is too long */
    public static String text(String text, String label, int maxLength) {
        String cleaned = clean(text);
        if (cleaned.codePointCount(0, cleaned.length()) > maxLength) {
            throw Refusal.invalid(label + " can have at most " + Formats.count(maxLength) + " characters.");
        }
        return cleaned;
    }

    /** One line. @throws Refusal if it is empty or too long */
    public static String line(String text, String label, int maxLength) {
        String line = text(oneLine(text), label, maxLength);
        if (line.isEmpty()) {
            throw Refusal.invalid(label + " is required.");
        }
        return line;
    }

    /** Cuts a text that is too long, and marks the cut. */
    public static String shortened(String text, int maxLength) {
        return text.codePointCount(0, text.length()) <= maxLength ? text
                : text.substring(0, text.offsetByCodePoints(0, maxLength - 1)) + "…";
    }
}
