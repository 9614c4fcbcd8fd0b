package io.lazuli.kernel.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the name that somebody meant to type. */
public final class Spelling {

    private static final int MAX_EDITS = 3;
    private static final int CHARS_PER_EDIT = 3;
    /** A shorter word begins too many names. */
    private static final int MIN_PREFIX_CHARS = 4;

    private Spelling() {}

    /** The nearest of the known names, if one is near. Letter case, hyphens and underscores do not count. */
    public static Optional<String> nearest(String word, Collection<String> known) {
        String typed = bare(word);
        int allowed = Math.clamp(typed.length() / CHARS_PER_EDIT, 1, MAX_EDITS);
        return known.stream()
                .filter(name -> distance(typed, bare(name)) <= allowed
                        || (typed.length() >= MIN_PREFIX_CHARS && bare(name).startsWith(typed)))
                .min(Comparator.<String>comparingInt(name -> distance(typed, bare(name))).thenComparing(name -> name));
    }

    /** The end of a message: {@code ; did you mean 'NAME'?}, or nothing. */
    public static String hint(Optional<String> meant) {
        return meant.map(name -> "; did you mean '" + name + "'?").orElse("");
    }

    private static String bare(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    /** Optimal string alignment: insertions, deletions, replacements and swaps of neighbours. */
    static int distance(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}
