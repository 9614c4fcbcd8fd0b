package io.lazuli.cli.importing;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A statement without its semicolon, or a line for psql.
 *
 * @param words its first words and signs that are outside of parentheses
 */
record DumpStatement(long line, String text, List<Word> words) {

    private static final int MAX_SHOWN_CHARS = 100;

    /** @param shape a word in upper case, a sign, or the first sign of what is in quotes or parentheses */
    record Word(String shape, int start, int end) {}

    /** Such as {@code ALTER TABLE PUBLIC . " OWNER TO APP}. No name or text within it can pass for a keyword. */
    String shape() {
        return words.stream().map(Word::shape).collect(Collectors.joining(" "));
    }

    /** The index may be out of range. */
    boolean has(int index, String shape) {
        return index >= 0 && index < words.size() && words.get(index).shape().equals(shape);
    }

    /** The identifier as PostgreSQL parses it: without its quotes, or else in lower case. */
    String name(int index) {
        String word = text.substring(words.get(index).start(), words.get(index).end());
        String quote = word.substring(0, 1);
        return "\"'".contains(quote) ? word.substring(1, word.length() - 1).replace(quote + quote, quote)
                : word.toLowerCase(Locale.ROOT);
    }

    /** The text with something else in the place of those words, both included. */
    String replacing(int first, int last, String other) {
        return text.substring(0, words.get(first).start()) + other + text.substring(words.get(last).end());
    }

    /** The same with a list. Only the words before it keep their places. */
    DumpStatement with(int first, int last, Collection<String> items) {
        return new DumpStatement(line, replacing(first, last, String.join(", ", items)), words.subList(0, first));
    }

    /** Its beginning, up to the first text in quotes, which may be a password. */
    String shown() {
        int end = words.stream().filter(word -> word.shape().equals("'")).mapToInt(Word::start).findFirst().orElse(text.length());
        String start = text.substring(0, Math.min(end, MAX_SHOWN_CHARS)).lines().findFirst().orElse("");
        return start.length() < text.length() ? start.strip() + " ..." : start;
    }
}
