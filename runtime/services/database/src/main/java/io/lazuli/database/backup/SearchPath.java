package io.lazuli.database.backup;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code search_path} that the functions of a database need. The table of contents at the archive's start is not compressed.
 * A zero byte, which no SQL has, precedes each of its statements as the last byte of their length. Pure.
 */
final class SearchPath {

    private static final String OWN_SCHEMA = "$user";
    private static final int MAX_SCHEMAS = 100;
    private static final String IDENTIFIER = "(?:\\w++|(?:\"[^\"\0]*+\")++)";
    private static final String LITERAL = "(?:'[^'\0]*+')++";
    private static final Pattern OF_EXTENSION =
            Pattern.compile("\0CREATE EXTENSION IF NOT EXISTS " + IDENTIFIER + " WITH SCHEMA (" + IDENTIFIER + ");\n");
    private static final Pattern OF_DATABASE =
            Pattern.compile("[\0\n]ALTER DATABASE " + IDENTIFIER + " SET search_path TO ((?:E?" + LITERAL + "(?:, )?)++);\n");
    private static final Pattern ELEMENT = Pattern.compile("(E?)(" + LITERAL + ")");

    private SearchPath() {}

    /**
     * The database's own path, and then the schemas of its extensions. The catalog is first, as it is in any session.
     *
     * @param owner the role for which {@code $user} stands
     */
    static List<String> of(byte[] start, String owner) {
        String contents = new String(start, StandardCharsets.UTF_8);
        Matcher setting = OF_DATABASE.matcher(contents);
        Stream<String> own = setting.find() ? ELEMENT.matcher(setting.group(1)).results().map(SearchPath::element)
                : Stream.of(OWN_SCHEMA, "public");
        Stream<String> ofExtensions = OF_EXTENSION.matcher(contents).results().map(found -> found.group(1))
                .map(schema -> schema.startsWith("\"") ? unquoted(schema) : schema);
        return Stream.of(Stream.of("pg_catalog"), own.map(schema -> schema.equals(OWN_SCHEMA) ? owner : schema), ofExtensions)
                .flatMap(schemas -> schemas).filter(schema -> !schema.isEmpty()).distinct().limit(MAX_SCHEMAS).toList();
    }

    private static String element(MatchResult literal) {
        String text = unquoted(literal.group(2));
        return literal.group(1).isEmpty() ? text : text.replace("\\\\", "\\");
    }

    private static String unquoted(String quoted) {
        String quote = quoted.substring(0, 1);
        return quoted.substring(1, quoted.length() - 1).replace(quote + quote, quote);
    }
}
