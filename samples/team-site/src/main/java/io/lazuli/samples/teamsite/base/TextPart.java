package io.lazuli.samples.teamsite.base;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a text must contain. Letter case and accents do not count, and an umlaut may be spelled out. A folded text has lost its
 * umlauts, so the second test takes the text as it was written: "Mueller" is in "Müller", but "true" is not in "truck".
 */
public record TextPart(String typed) {
    private static final Map<Character, String> SPELLINGS =
            Map.of('ä', "ae", 'Ä', "ae", 'ö', "oe", 'Ö', "oe", 'ø', "oe", 'Ø', "oe", 'ü', "ue", 'Ü', "ue", 'ß', "ss");
    private static final Pattern SPELLED_UMLAUT = Pattern.compile("[aou]e");

    /** Decides as {@link #sql} does. */
    public boolean isIn(String text) {
        return Words.fold(text).contains(Words.fold(typed)) || hasUmlaut() && spelledOut(text).contains(spelledOut(typed));
    }

    /**
     * A condition that adds its values to the parameters.
     *
     * @param text an expression for the text as it was written
     * @param folded one for that text after {@link Words#fold}
     */
    public String sql(String text, String folded, List<Object> parameters) {
        parameters.add(Words.fold(typed));
        String plain = "strpos(" + folded + ", ?) > 0";
        if (!hasUmlaut()) {
            return plain;
        }
        parameters.add(spelledOut(typed));
        return "(" + plain + " or strpos(" + "replace(".repeat(SPELLINGS.size()) + "lower(" + text + " collate \"C\")"
                + SPELLINGS.entrySet().stream().map(one -> ", '" + one.getKey() + "', '" + one.getValue() + "')")
                        .collect(Collectors.joining()) + ", ?) > 0)";
    }

    private boolean hasUmlaut() {
        return SPELLED_UMLAUT.matcher(spelledOut(typed)).find();
    }

    /** In the collation C, only the letters of ASCII have a lower case. */
    private static String spelledOut(String text) {
        StringBuilder spelled = new StringBuilder(text.length());
        text.chars().forEachOrdered(letter -> spelled.append(letter < 0x80 ? Character.toString(Character.toLowerCase(letter))
                : SPELLINGS.getOrDefault((char) letter, Character.toString(letter))));
        return spelled.toString();
    }
}
