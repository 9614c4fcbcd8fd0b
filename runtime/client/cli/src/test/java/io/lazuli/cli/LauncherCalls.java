package io.lazuli.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the arguments of Lazuli in a line of a shell, as far as examples need that. */
final class LauncherCalls {

    private static final Pattern LAUNCHER =
            Pattern.compile("(?:^(?:\\$ )?|[|&;] )(?:[A-Z_]+=\\S+ |sudo (?:-u \\S+ )?)*(?:\\S*/)?lazuli(?: (?!\\d)|$)");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"(?:[^\"\\\\]|\\\\.)*\"|\\$\\([^)]*\\)|[^\\s'\"])+");
    /** A comment, a pipe, a redirection or the next command. */
    private static final Pattern END = Pattern.compile("(#|\\||&|;|\\d?>|<).*");

    private LauncherCalls() {}

    /** Returns one list for each call of the launcher. */
    static List<List<String>> of(String line) {
        return LAUNCHER.matcher(line).results().map(call -> words(line.substring(call.end()))).toList();
    }

    private static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        for (Matcher word = WORD.matcher(text); word.find() && !END.matcher(word.group()).matches(); ) {
            words.add(word.group().replaceAll("'([^']*)'|\"([^\"]*)\"", "$1$2"));
        }
        return words;
    }
}
