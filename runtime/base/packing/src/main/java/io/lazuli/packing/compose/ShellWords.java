package io.lazuli.packing.compose;

import java.util.ArrayList;
import java.util.List;

/** Splits a command into words as Compose does. That is much like a shell, but expands nothing. */
final class ShellWords {

    private final String text;
    private final SourceLine line;
    private int position;

    private ShellWords(String text, SourceLine line) {
        this.text = text;
        this.line = line;
    }

    static List<String> split(String text, SourceLine line) {
        ShellWords parser = new ShellWords(text, line);
        List<String> words = new ArrayList<>();
        while (parser.position < text.length()) {
            if (isBlank(text.charAt(parser.position)) || text.startsWith("\\\n", parser.position)) {
                parser.position++;
            } else {
                words.add(parser.word());
            }
        }
        return words;
    }

    private static boolean isBlank(char character) {
        return " \t\r\n".indexOf(character) >= 0;
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        while (position < text.length() && !isBlank(text.charAt(position))) {
            char next = next();
            switch (next) {
                case '"', '\'' -> appendQuoted(word, next);
                case '\\' -> appendEscaped(word);
                case ';', '&', '|', '<', '>' -> throw line.refusal(
                        "no shell runs this command, so '" + next + "' would not work; write sh -c '...', or put it in quotes");
                default -> word.append(next);
            }
        }
        return word.toString();
    }

    private void appendQuoted(StringBuilder word, char quote) {
        for (char next = next(); next != quote; next = next()) {
            if (next == '\\' && quote == '"') {
                appendEscaped(word);
            } else {
                word.append(next);
            }
        }
    }

    private void appendEscaped(StringBuilder word) {
        char next = next();
        switch (next) {
            case '\n' -> { }
            case 'n' -> word.append('\n');
            case 't' -> word.append('\t');
            default -> word.append(next);
        }
    }

    private char next() {
        if (position == text.length()) {
            throw line.refusal("the command ends within quotes or after a backslash; close them, or write it as a list");
        }
        return text.charAt(position++);
    }
}
