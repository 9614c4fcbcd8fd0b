package io.lazuli.packing.hocon;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a text where the library's tokenizer does. Any text has tokens, also an invalid one. For one thread. */
final class HoconTokens {

    private static final String SPACE = "\\p{javaWhitespace}\\u00A0\\u2007\\u202F\\uFEFF";
    private static final Pattern TOKEN = Pattern.compile("(?s)((?:#|//)[^\\n]*+)|([" + SPACE + "&&[^\\n]]++)"
            + "|(\"{3}.*?(?:\"{3,}+|\\z)|\"(?:[^\"\\\\]++|\\\\.)*+\"?|true|false|null|[-0-9][-+.0-9eE]*+"
            + "|(?:[^" + SPACE + "$\"{}\\[\\]:=,+#`^?!@*&\\\\/]++|/(?!/))++)|\\$\\{\\??|\\+=|.");
    private static final int COMMENT_GROUP = 1;
    private static final int SPACE_GROUP = 2;
    private static final int TEXT_GROUP = 3;

    private final Matcher matcher;
    private String token;

    HoconTokens(String text) {
        this.matcher = TOKEN.matcher(text);
        advance();
    }

    /**
     * Removes the comments, because the library would copy them with each merge. Refuses a text whose brackets or dots would
     * overflow its parser, whether the text is valid or not.
     */
    static String withoutComments(String text, String origin) {
        StringBuilder code = new StringBuilder();
        int braces = 0;
        int brackets = 0;
        for (HoconTokens tokens = new HoconTokens(text); !tokens.atEnd(); ) {
            boolean comment = tokens.matcher.start(COMMENT_GROUP) >= 0;
            String token = tokens.advance();
            // A substitution takes any token but a closing brace, so the two kinds do not cancel out.
            switch (token) {
                case "{", "${", "${?" -> braces++;
                case "}" -> braces = Math.max(0, braces - 1);
                case "[" -> brackets++;
                case "]" -> brackets = Math.max(0, brackets - 1);
                default -> { }
            }
            long dots = comment || token.startsWith("\"") || token.length() <= HoconLimits.MAX_DEPTH ? 0
                    : token.chars().filter(c -> c == '.').count();
            if (Math.max(braces + brackets, dots) > HoconLimits.MAX_DEPTH) {
                throw new HoconLimitException(origin, HoconLimits.TOO_DEEP);
            }
            code.append(comment ? "" : token);
        }
        return code.toString();
    }

    /** The current token; empty at the end. */
    String peek() {
        return token;
    }

    /** Returns the current token, and moves to the next. */
    String advance() {
        String current = token;
        token = matcher.find() ? matcher.group() : "";
        return current;
    }

    boolean take(String wanted) {
        return token.equals(wanted) && !advance().isEmpty();
    }

    boolean atEnd() {
        return token.isEmpty();
    }

    /** Whether the token is a string, a number or a word. */
    boolean atText() {
        return !atEnd() && matcher.start(TEXT_GROUP) >= 0;
    }

    boolean atSpace() {
        return !atEnd() && matcher.start(SPACE_GROUP) >= 0;
    }

    void skipSpaceAndLines() {
        while (atSpace() || token.equals("\n")) {
            advance();
        }
    }
}
