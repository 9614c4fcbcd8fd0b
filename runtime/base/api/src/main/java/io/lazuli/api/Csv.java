package io.lazuli.api;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** RFC 4180. A cell that a spreadsheet would run as a formula gets an apostrophe in front. */
public final class Csv {
    /** With the full-width forms, which spreadsheets take for the same in some locales. */
    private static final String SIGN = "[=+@\\-\\uFF1D\\uFF0B\\uFF20\\uFF0D]";
    private static final Pattern FORMULA = Pattern.compile("[\t\r\n]|[\\s\\h]*+" + SIGN);
    /**
     * Where the separator is a semicolon, a cell begins behind it or behind a line break, whatever the quotes say. The lookahead
     * passes no separator, which keeps the time linear.
     */
    private static final Pattern INNER_FORMULA = Pattern.compile("([;\t\r\n])(?=[ \\x0B\f\"]*+" + SIGN + ")");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\t\r\n]");
    /** Alone on a line and without quotes, it ends the data of COPY. */
    private static final String END_MARK = "\\.";

    private Csv() {}

    public static String of(List<List<String>> rows) {
        return rows.stream().map(row -> row.stream().map(Csv::withoutFormulas).map(Csv::quoted)
                .collect(Collectors.joining(",", "", "\r\n"))).collect(Collectors.joining());
    }

    public static String withoutFormulas(String value) {
        return (FORMULA.matcher(value).lookingAt() ? "'" : "") + INNER_FORMULA.matcher(value).replaceAll("$1'");
    }

    /** A value of SQL as PostgreSQL's COPY reads it: NULL is nothing, and an empty text is two quotes. */
    public static String cell(String value) {
        if (value == null) {
            return "";
        }
        return value.isEmpty() || value.equals(END_MARK) ? '"' + value + '"' : quoted(value);
    }

    private static String quoted(String text) {
        return NEEDS_QUOTES.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
