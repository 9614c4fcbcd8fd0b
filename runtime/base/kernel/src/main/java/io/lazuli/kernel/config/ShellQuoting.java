package io.lazuli.kernel.config;

import java.util.regex.Pattern;

/** Makes one word of a POSIX shell of any text without the character NUL. */
public final class ShellQuoting {

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private ShellQuoting() {}

    /** Always in quotes, for scripts. The word is then neither a keyword nor an assignment. */
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** In quotes only where a shell would change or split the text. It suits the arguments of a command that people read. */
    public static String quoteIfNeeded(String text) {
        return PLAIN.matcher(text).matches() ? text : quote(text);
    }
}
