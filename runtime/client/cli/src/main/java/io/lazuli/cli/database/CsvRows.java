package io.lazuli.cli.database;

import io.lazuli.api.Csv;
import io.lazuli.cli.terminal.Console;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** CSV as PostgreSQL's COPY reads it: NULL is nothing, and an empty text is two quotes. */
final class CsvRows implements RowFormat {

    private final boolean exact;
    private final Console console;
    private boolean warned;

    CsvRows(boolean exact, Console console) {
        this.exact = exact;
        this.console = console;
    }

    @Override
    public String rows(List<Column> columns, List<List<String>> batch, boolean first) {
        StringBuilder text = new StringBuilder(first ? line(columns.stream().map(column -> cell(column.name(), false))) : "");
        for (List<String> row : batch) {
            text.append(line(IntStream.range(0, row.size()).mapToObj(i -> cell(row.get(i), columns.get(i).isNumber()))));
        }
        return console.isTerminal() ? Console.plain(text.toString()) : text.toString();
    }

    private static String line(Stream<String> cells) {
        return cells.collect(Collectors.joining(",", "", "\n"));
    }

    private String cell(String value, boolean number) {
        String text = value == null || exact || number ? value : Csv.withoutFormulas(value);
        if (!warned && !Objects.equals(text, value)) {
            warned = true;
            console.note("lazuli: warning: texts that a spreadsheet would run have got an apostrophe; --exact adds none");
        }
        return Csv.cell(text);
    }
}
