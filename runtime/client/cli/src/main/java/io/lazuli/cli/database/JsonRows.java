package io.lazuli.cli.database;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.lazuli.cli.terminal.Console;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.postgresql.core.Oid;

/** An array of objects for each result. Numbers keep all their digits. */
final class JsonRows implements RowFormat {

    private boolean hadResult;

    @Override
    public String rows(List<Column> columns, List<List<String>> batch, boolean first) {
        hadResult = true;
        List<String> keys = keys(columns);
        return Console.plainJson(batch.stream()
                .map(row -> IntStream.range(0, row.size()).mapToObj(i -> keys.get(i) + ": " + value(columns.get(i), row.get(i)))
                        .collect(Collectors.joining(", ", "\n  {", "}")))
                .collect(Collectors.joining(",", first ? "[" : ",", "")));
    }

    @Override
    public String end(long rowCount) {
        return rowCount == 0 ? "]\n" : "\n]\n";
    }

    @Override
    public String finish() {
        return hadResult ? "" : "[]\n";
    }

    /** A name that comes again gets a number, because readers keep only one value of a key. */
    private static List<String> keys(List<Column> columns) {
        Set<String> taken = columns.stream().map(Column::name).collect(Collectors.toCollection(HashSet::new));
        Set<String> keys = new LinkedHashSet<>();
        for (Column column : columns) {
            if (!keys.add(column.name())) {
                int number = 2;
                while (!taken.add(column.name() + "_" + number)) {
                    number++;
                }
                keys.add(column.name() + "_" + number);
            }
        }
        return keys.stream().map(JsonRows::quoted).toList();
    }

    private static String value(Column column, String text) {
        return text == null ? "null" : switch (column.typeOid()) {
            case Oid.BOOL -> Boolean.toString(text.equals("t"));
            case Oid.JSON, Oid.JSONB -> text.replace('\r', ' ').replace('\n', ' ');
            // JSON has no number for NaN and Infinity.
            default -> column.isNumber() && Character.isDigit(text.charAt(text.length() - 1)) ? text : quoted(text);
        };
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
