package io.lazuli.packing.dockerfile;

import io.lazuli.packing.PackingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the words of one Dockerfile, and expands their quotes and variables. For one thread. */
final class DockerfileWords {

    /** Of all values together, because each line may double one. */
    private static final int MAX_EXPANDED_CHARS = Dockerfile.MAX_BYTES;
    private static final int MAX_NESTING = 16;
    private static final Pattern NAME = Pattern.compile("\\w*");
    private static final Pattern OPERATOR = Pattern.compile("(:?[-+?]|})?");

    private final char escape;
    private long expandedChars;

    DockerfileWords(char escape) {
        this.escape = escape;
    }

    char escape() {
        return escape;
    }

    /** The words keep their quotes. */
    static List<String> split(String text, char escape) {
        List<String> words = new ArrayList<>();
        int start = 0;
        char quote = 0;
        boolean escaped = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (escaped || (c == escape && quote != '\'')) {
                escaped = !escaped;
            } else if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (Character.isWhitespace(c)) {
                words.add(text.substring(start, i));
                start = i + 1;
            }
        }
        words.add(text.substring(start));
        return words.stream().filter(word -> !word.isEmpty()).toList();
    }

    List<String> of(Instruction instruction) {
        return split(instruction.arguments(), escape);
    }

    /** A word that expands to this text. */
    static String quote(String text) {
        return "'" + text.replace("'", "'\"'\"'") + "'";
    }

    String expand(Instruction in, String word, Map<String, String> variables) throws PackingException {
        return new Expansion(in, word, variables, false).until('\0', 0);
    }

    /** In a here-document, quotes are ordinary characters. */
    String expandDocument(Instruction in, String content, Map<String, String> variables) throws PackingException {
        return new Expansion(in, content, variables, true).until('\0', 0);
    }

    private final class Expansion {

        private final Instruction in;
        private final String text;
        private final Map<String, String> variables;
        private final boolean document;
        private int next;

        Expansion(Instruction in, String text, Map<String, String> variables, boolean document) {
            this.in = in;
            this.text = text;
            this.variables = variables;
            this.document = document;
        }

        /** @param end NUL for the end of the text */
        String until(char end, int depth) throws PackingException {
            StringBuilder result = new StringBuilder();
            while (next < text.length()) {
                char c = text.charAt(next++);
                if (c == end) {
                    return result.toString();
                }
                result.append(end == '\'' ? String.valueOf(c) : meaningOf(c, end, depth));
            }
            if (end != 0) {
                throw in.refusal("a closing " + end + " is missing");
            }
            return result.toString();
        }

        private String meaningOf(char c, char end, int depth) throws PackingException {
            boolean quoted = document || end == '"';
            if (c == escape && next < text.length() && (!quoted || ("$" + escape + end).indexOf(text.charAt(next)) >= 0)) {
                return String.valueOf(text.charAt(next++));
            } else if (c == '$') {
                String value = variable(depth);
                expandedChars += value.length();
                if (expandedChars > MAX_EXPANDED_CHARS) {
                    throw in.refusal("the variables expand to more than " + (MAX_EXPANDED_CHARS >> 10) + " KiB");
                }
                return value;
            }
            return !quoted && (c == '"' || c == '\'') ? until(c, depth) : String.valueOf(c);
        }

        private String variable(int depth) throws PackingException {
            boolean braced = text.startsWith("{", next);
            next += braced ? 1 : 0;
            String name = take(NAME);
            String value = variables.getOrDefault(name, "");
            String operator = braced ? take(OPERATOR) : "}";
            if (operator.equals("}")) {
                return name.isEmpty() ? "$" : value;
            } else if (operator.isEmpty() || depth == MAX_NESTING) {
                throw in.refusal("a variable can be written as $NAME, ${NAME}, or ${NAME:-WORD} with - + or ?");
            }
            String word = until('}', depth + 1);
            boolean set = operator.startsWith(":") ? !value.isEmpty() : variables.containsKey(name);
            if (operator.endsWith("+")) {
                return set ? word : "";
            } else if (operator.endsWith("?") && !set) {
                throw in.refusal(name + " has no value; give one with --build-set " + name + "=VALUE");
            }
            return set ? value : word;
        }

        private String take(Pattern pattern) {
            Matcher matcher = pattern.matcher(text).region(next, text.length());
            String taken = matcher.lookingAt() ? matcher.group() : "";
            next += taken.length();
            return taken;
        }
    }
}
