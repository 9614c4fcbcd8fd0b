package io.lazuli.api.database;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads SQL token by token. A token is a word, a whole quotation, or any other single character. */
public final class SqlTokens {

    private static final Pattern GAP = Pattern.compile("(?:\\s++|--[^\\r\\n]*+)*+");
    private static final Pattern COMMENT_MARK = Pattern.compile("/\\*|\\*/");

    /** A quote without an end takes the rest, which the server then refuses. */
    private static final Pattern TOKEN = Pattern.compile("""
              [eE]' (?: [^'\\\\]++ | \\\\. | '' )*+ '?
            | ' [^']*+ '?
            | " [^"]*+ "?
            | ( \\$ (?!\\d) [\\w\\P{ASCII}]*+ \\$ ) .*? (?: \\1 | \\z )
            | [\\w\\P{ASCII}] [\\w$\\P{ASCII}]*+
            | .
            """, Pattern.COMMENTS | Pattern.DOTALL);

    private final String text;
    private final Function<String, RuntimeException> refusal;
    private int at;

    /** @param refusal makes the exception for a fault of the text */
    public SqlTokens(String text, Function<String, RuntimeException> refusal) {
        if (text.indexOf(0) >= 0) {
            throw refusal.apply("SQL cannot have the character NUL");
        }
        this.text = text;
        this.refusal = refusal;
    }

    /** Skips white space and comments. */
    public boolean hasNext() {
        take(GAP);
        while (text.startsWith("/*", at)) {
            Matcher mark = COMMENT_MARK.matcher(text).region(at, text.length());
            int depth = 0;
            do {
                if (!mark.find()) {
                    throw refusal.apply("nothing was run: a comment that begins with /* has no end");
                }
                depth += mark.group().equals("/*") ? 1 : -1;
            } while (depth > 0);
            at = mark.end();
            take(GAP);
        }
        return at < text.length();
    }

    /** It skips nothing, so call {@link #hasNext} first. */
    public String next() {
        return take(TOKEN);
    }

    /** The index of the first character that is not read yet. */
    public int position() {
        return at;
    }

    private String take(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        String taken = matcher.lookingAt() ? matcher.group() : "";
        at += taken.length();
        return taken;
    }
}
