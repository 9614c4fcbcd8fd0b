package io.lazuli.cli.deployment;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a {@code .env} file. An error names the line and quotes nothing, because any part of the file may be secret. */
final class EnvFile {

    static final int MAX_BYTES = 1 << 20;
    /** Of all values together, after references are replaced. */
    static final int MAX_CHARS = 1 << 20;

    private static final Pattern NOTHING = Pattern.compile("\\h*+(?:#[^\n]*+)?(?:\n|\\z)");
    private static final Pattern KEY = Pattern.compile("\\h*+(?:export\\h++(?!=))?([\\w.-]++)\\h*+=");
    private static final Pattern QUOTE = Pattern.compile("\\h*+([\"'`])");
    private static final Pattern BLANKS = Pattern.compile("\\h++");
    /** Within a line, a comment needs a blank before it. So a {@code #} in a password stays. */
    private static final Pattern UNQUOTED_END = Pattern.compile("(?:\\h++(?:#[^\n]*+)?)?(?:\n|\\z)");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([A-Za-z_]\\w{0,127})(?::-([^}\n]{0,1000}))?}");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([nrt\"\\\\$])");
    /** As a shell writes one. */
    private static final Pattern SINGLE_QUOTE = Pattern.compile("'\\\\''");

    private final String file;
    private final String text;
    private final Matcher matcher;
    private final Map<String, String> values = new LinkedHashMap<>();
    private int position;
    private int entryStart;
    private int chars;

    private EnvFile(String file, String text) {
        this.file = file;
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
        this.matcher = NOTHING.matcher(this.text);
    }

    static Map<String, String> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return parse(file.toString(), in.readNBytes(MAX_BYTES + 1));
        } catch (IOException e) {
            throw new CliException(file + " does not exist or cannot be read");
        }
    }

    /** Of two entries with one key the later one counts. */
    static Map<String, String> parse(String file, byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw new CliException(file + " has more than " + MAX_BYTES + " bytes");
        }
        EnvFile parser = new EnvFile(file, TextEncoding.decode(bytes));
        parser.entryStart = InputText.decode(bytes, TextEncoding.of(bytes)).isPresent()
                ? parser.text.indexOf(0) : Math.max(0, parser.text.indexOf(0xFFFD));
        if (parser.entryStart >= 0) {
            throw parser.error("this is not text in UTF-8 or UTF-16; save the file as UTF-8");
        }
        while (parser.position < parser.text.length()) {
            parser.readEntry();
        }
        return parser.values;
    }

    private void readEntry() {
        entryStart = position;
        if (take(NOTHING)) {
            return;
        }
        if (!take(KEY)) {
            throw error("this is not KEY=VALUE; a value of several lines needs quotes");
        }
        String key = matcher.group(1);
        String value = take(QUOTE) ? quoted(matcher.group(1).charAt(0)) : unquoted();
        chars += value.length();
        values.put(key, value);
    }

    private String unquoted() {
        StringBuilder value = new StringBuilder();
        while (!take(UNQUOTED_END)) {
            if (take(BLANKS)) {
                value.append(value.isEmpty() ? "" : matcher.group());
            } else if (!takeReference(value)) {
                value.append(text.charAt(position++));
            }
        }
        return value.toString();
    }

    private String quoted(char quote) {
        StringBuilder value = new StringBuilder();
        while (true) {
            if (position == text.length()) {
                throw error("the quote that begins here has no end");
            } else if (quote == '\'' && take(SINGLE_QUOTE)) {
                value.append(quote);
            } else if (text.charAt(position) == quote) {
                break;
            } else if (quote == '"' && take(ESCAPE)) {
                value.append(matcher.group(1).equals("$") ? "$" : matcher.group().translateEscapes());
            } else if (quote != '"' || !takeReference(value)) {
                value.append(text.charAt(position++));
            }
        }
        position++;
        if (!take(NOTHING)) {
            throw error("text follows the closing quote, or a closing quote is missing");
        }
        return value.toString();
    }

    /** Only keys of the file count. The environment of the command line would make a deploy depend on its machine. */
    private boolean takeReference(StringBuilder value) {
        if (!take(REFERENCE)) {
            return false;
        }
        String known = values.get(matcher.group(1));
        String fallback = matcher.group(2);
        if (known == null && fallback == null) {
            throw error("${...} names a key that no line above sets; in single quotes it stays as it is");
        }
        value.append(fallback != null && (known == null || known.isEmpty()) ? fallback : known);
        if (chars + value.length() > MAX_CHARS) {
            throw error("the values have more than " + MAX_CHARS + " characters together");
        }
        return true;
    }

    private boolean take(Pattern pattern) {
        boolean found = matcher.usePattern(pattern).region(position, text.length()).lookingAt();
        position = found ? matcher.end() : position;
        return found;
    }

    private CliException error(String cause) {
        long line = 1 + text.substring(0, entryStart).chars().filter(c -> c == '\n').count();
        return new CliException(file + ", line " + line + ": " + cause);
    }
}
