package io.lazuli.packing.compose;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a file of variables by the rules of Compose. Its messages quote nothing, because any part may be secret. */
final class DotEnv {

    private static final int MAX_CHARS = 4 << 20;
    private static final Pattern NOTHING = Pattern.compile("\\h*+(?:#[^\n]*+)?(?:\n|\\z)");
    private static final Pattern KEY = Pattern.compile("\\h*+(?:export\\h++(?!=))?([\\w.\\[\\]-]++)\\h*+");
    private static final Pattern SEPARATOR = Pattern.compile("[=:]");
    private static final Pattern QUOTE = Pattern.compile("\\h*+([\"'])");
    private static final Pattern REST = Pattern.compile("[^\n]*+");

    private final String text;
    private final Matcher matcher;
    private final Map<String, String> outer;
    private final Map<String, String> earlier;
    private final Diagnostics diagnostics;
    private final Map<String, String> values = new LinkedHashMap<>();
    private int position;
    private int chars;

    private DotEnv(String text, Map<String, String> outer, Map<String, String> earlier, Diagnostics diagnostics) {
        this.text = text;
        this.matcher = NOTHING.matcher(text);
        this.outer = outer;
        this.earlier = earlier;
        this.diagnostics = diagnostics;
    }

    /**
     * @param raw whether quotes and dollar signs are ordinary characters
     * @param outer the variables that references see before those of the file
     * @param earlier those of earlier files, which references see last
     */
    static Map<String, String> parse(String file, String text, boolean raw, Map<String, String> outer,
            Map<String, String> earlier, Diagnostics diagnostics, ReadingBudget budget) {
        DotEnv parser = new DotEnv(text, outer, earlier, diagnostics);
        int number = 1;
        while (parser.position < text.length()) {
            int start = parser.position;
            if (!parser.take(NOTHING)) {
                int before = parser.chars;
                try {
                    parser.readEntry(new SourceLine(file, number), raw);
                } finally {
                    budget.charge(parser.chars - before);
                }
            }
            number += (int) text.substring(start, parser.position).chars().filter(c -> c == '\n').count();
        }
        return parser.values;
    }

    private void readEntry(SourceLine line, boolean raw) {
        if (take(KEY)) {
            String key = matcher.group(1);
            String value = take(SEPARATOR) ? value(line, raw) : outer.get(key);
            if (value != null) {
                values.put(key, value);
                chars += value.length();
            }
        }
        if (!take(NOTHING)) {
            throw line.refusal("this is not KEY=VALUE; a value of several lines needs quotes around all of it");
        }
        if (chars > MAX_CHARS) {
            throw line.refusal("the values have more than " + MAX_CHARS + " characters together; mount large ones as files");
        }
    }

    private String value(SourceLine line, boolean raw) {
        if (!raw && take(QUOTE)) {
            char quote = matcher.group(1).charAt(0);
            String value = quoted(quote, line);
            return quote == '"' ? interpolated(value, line) : value;
        }
        take(REST);
        return raw ? matcher.group() : interpolated(matcher.group().stripLeading().split("\\h#", 2)[0].strip(), line);
    }

    private String quoted(char quote, SourceLine line) {
        StringBuilder value = new StringBuilder();
        while (position < text.length()) {
            char next = text.charAt(position++);
            if (next == quote) {
                return value.toString();
            }
            value.append(next == '\\' && position < text.length() ? escaped(text.charAt(position++), quote) : next);
        }
        throw line.refusal("the quote that begins here has no end");
    }

    private static String escaped(char character, char quote) {
        String escape = "\\" + character;
        if (character == quote || (quote == '"' && "nrt\\".indexOf(character) >= 0)) {
            return escape.translateEscapes();
        }
        return quote == '"' && character == '$' ? "$$" : escape;
    }

    private String interpolated(String template, SourceLine line) {
        Interpolation.Result result =
                Interpolation.of(template, name -> outer.getOrDefault(name, values.getOrDefault(name, earlier.get(name))), line);
        if (!result.missing().isEmpty()) {
            diagnostics.warn(line, "a $ names a variable that is not set; in single quotes the value stays as it is");
        }
        return result.text();
    }

    private boolean take(Pattern pattern) {
        boolean found = matcher.usePattern(pattern).region(position, text.length()).lookingAt();
        position = found ? matcher.end() : position;
        return found;
    }
}
