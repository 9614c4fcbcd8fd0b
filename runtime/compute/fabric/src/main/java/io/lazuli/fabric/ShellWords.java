package io.lazuli.fabric;

import java.util.regex.Pattern;

/** Writes the arguments of the commands that messages suggest. */
final class ShellWords {

    private static final Pattern PLAIN = Pattern.compile("[\\w./=,:-]+");

    private ShellWords() {}

    /** The text as one word of a POSIX shell. */
    static String quote(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
